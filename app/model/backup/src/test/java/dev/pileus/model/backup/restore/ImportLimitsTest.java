package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.restore.ImportLimits.Content;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ImportLimitsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final long GIB = 1L << 30;

    private Software software = Software.INCUS_NEWEST;
    private Map<String, String> poolKeys = Map.of();

    @Test
    void warnsThatSnapshotsCountAgainstAZfsQuota() {
        var content = Content.of(GIB, 24 * GIB, 5, false);
        assertThat(check("zfs", false, content)).contains("CAUTION", "20GiB", "zfs.use_refquota");
        assertThat(check("zfs", false, Content.of(GIB, 19 * GIB, 5, false))).isEmpty();
        assertThat(check("lvm", false, content)).isEmpty();

        poolKeys = Map.of("volume.zfs.use_refquota", "true");
        assertThat(check("zfs", false, content)).isEmpty();
    }

    @Test
    void refusesAContainerThatLxdCannotUnpack() {
        var large = Content.of(GIB, 12 * GIB, 0, false);
        assertThat(check("ceph", false, large)).isEmpty();

        software = Software.LXD_5_0;
        assertThat(check("ceph", false, large)).contains("DANGER", "10GiB", "volume.size");
        assertThat(check("lvm", false, Content.of(GIB, 12 * GIB, 1, false))).contains("CAUTION");
        assertThat(check("lvm", false, Content.of(4 * GIB, 0, 0, false))).contains("CAUTION");
        assertThat(check("lvm", true, large) + check("dir", false, large)).isEmpty();

        poolKeys = Map.of("volume.size", "15GiB");
        assertThat(check("ceph", false, large)).isEmpty();
    }

    @Test
    void warnsOfSavedMemory() {
        var stateful = Content.of(GIB, 0, 1, true);
        assertThat(check("lvm", true, stateful)).contains("CAUTION", "500 MiB");
        assertThat(check("dir", true, stateful)).isEmpty();
    }

    private String check(String driver, boolean isVirtualMachine, Content content) {
        var root = Map.of("type", "disk", "path", "/", "size", "20GiB");
        return new ImportLimits(
                        Capabilities.of(Scene.of(software, "m1").image().server()),
                        SampleBackup.pool(driver, poolKeys, Map.of()).definition())
                .ofInstance("db", isVirtualMachine, Map.of("root", root), content).stream()
                        .map(one -> one.tone() + " " + ENGLISH.text(one.sentences()))
                        .collect(Collectors.joining());
    }
}
