package dev.pileus.runtime.storage.zfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.runtime.storage.labels.LoopFile;
import dev.pileus.runtime.storage.zfs.ZfsSource.Backing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZfsSourceTest {
    private static ZfsSource source(String pool, String source, String name) {
        return ZfsSource.of(
                new LoopFile(Path.of("/state"), pool),
                Map.of("source", source, "zfs.pool_name", name));
    }

    @Test
    void readsEachFormOfSource() {
        assertThat(source("local", "", ""))
                .isEqualTo(source("local", "/state/disks/local.img", "local"))
                .isEqualTo(
                        new ZfsSource(
                                Backing.LOOP_FILE,
                                "local",
                                List.of(),
                                List.of(Path.of("/state/disks/local.img"))));
        assertThat(source("日本", "mirror=/a,/b", "tank"))
                .isEqualTo(
                        new ZfsSource(
                                Backing.DEVICES,
                                "tank",
                                List.of("mirror"),
                                List.of(Path.of("/a"), Path.of("/b"))));
        assertThat(source("local", "stripe=/a,/b", "")).isEqualTo(source("local", "/a,/b", ""));
        assertThat(source("local", "tank/a.b", "").zpool()).isEqualTo("tank");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1st     | ''              | ''     | does not accept the name "1st"
                    mirror2 | ''              | ''     | does not accept the name
                    log     | /a              | ''     | does not accept the name
                    p       | ''              | -f     | does not accept the name
                    p       | tank@snap       | ''     | does not accept the name
                    p       | tank/..         | ''     | does not accept the name
                    p       | tank/           | ''     | does not accept the name
                    p       | tank            | other  | must match
                    p       | ''              | tank/a | only name a dataset
                    p       | raidz9=/a,/b    | ''     | Unsupported ZFS vdev type
                    p       | mirror=/a       | ''     | at least 2 devices
                    p       | mirror=/a,/a    | ''     | different devices
                    p       | /a,-f           | ''     | absolute paths
                    """)
    void refusesWhatZfsWouldMisread(String pool, String source, String name, String complaint) {
        assertThatThrownBy(() -> source(pool, source, name)).hasMessageContaining(complaint);
    }

    @Test
    void aSnapshotDoesNotInheritTheLabelOfItsFileSystem() {
        var datasets =
                Zfs.parse(
                        "t/a\tpileus:label\tv1/unused\tlocal\nt/a@auto\tpileus:label\tv1/unused\tinherited from t/a\n");

        assertThat(datasets)
                .map(dataset -> dataset.get("pileus:label"))
                .containsExactly("v1/unused", "");
    }
}
