package dev.pileus.runtime.storage.lvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.options.Options;
import dev.pileus.runtime.storage.labels.LoopFile;
import dev.pileus.runtime.storage.lvm.LvmSource.Backing;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LvmSourceTest {
    private static LvmSource source(String pool, String source, String group, String thinPool) {
        return LvmSource.of(
                new LoopFile(Path.of("/state"), pool),
                Options.present(
                        Map.of(
                                "source",
                                source,
                                "lvm.vg_name",
                                group,
                                "lvm.thinpool_name",
                                thinPool)));
    }

    @Test
    void readsEachFormOfSource() {
        assertThat(source("local", "", "", ""))
                .isEqualTo(
                        new LvmSource(
                                Backing.LOOP_FILE,
                                Path.of("/state/disks/local.img"),
                                "local",
                                "IncusThinPool"));
        assertThat(source("日本", "/a", "vg", "thin"))
                .isEqualTo(new LvmSource(Backing.DEVICE, Path.of("/a"), "vg", "thin"));
        assertThat(source("local", "vg", "", "").thinPoolPath()).isEqualTo("vg/IncusThinPool");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a:b | ''    | ''    | ''        | Set lvm.vg_name
                    p   | ''    | -f    | ''        | Set lvm.vg_name
                    p   | @tag  | ''    | ''        | Set source
                    p   | vg/lv | ''    | ''        | Set source
                    p   | vg    | other | ''        | Invalid combination
                    p   | vg    | ''    | ..        | Set lvm.thinpool_name
                    p   | vg    | ''    | snapshots | is reserved
                    p   | vg    | ''    | a_tmeta   | is reserved
                    """)
    void refusesWhatLvmWouldMisread(
            String pool, String source, String group, String thinPool, String complaint) {
        assertThatThrownBy(() -> source(pool, source, group, thinPool))
                .hasMessageContaining(complaint);
    }
}
