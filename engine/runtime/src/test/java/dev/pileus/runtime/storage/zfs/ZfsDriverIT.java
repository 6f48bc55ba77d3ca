package dev.pileus.runtime.storage.zfs;

import static dev.pileus.runtime.storage.zfs.Zfs.ZFS;
import static dev.pileus.runtime.storage.zfs.Zfs.ZPOOL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.options.Options;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.labels.TestDisk;
import dev.pileus.testkit.RealZfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealZfs
class ZfsDriverIT {
    private static final VolumeName WEB = VolumeName.container("web");
    private static final Map<String, String> SMALL = Map.of("size", "256MiB");

    @TempDir Path state;
    private ZfsDriver zfs;

    @BeforeEach
    void createDriver() {
        zfs = new ZfsDriver(state);
    }

    @AfterEach
    void destroyTheZpoolsOfTheTest() {
        for (var zpool : new String[] {"p", "tank"}) {
            if (Zfs.isImported(zpool)) {
                Zfs.runWhenIdle(ZPOOL, Zfs.PATIENCE, "destroy", "-f", zpool);
            }
        }
    }

    @Test
    void aLoopFileComesBackAfterAShutdownAndGrows() throws IOException {
        var config = create(SMALL);
        assertThat(create(SMALL))
                .isEqualTo(config)
                .containsEntry("source", state + "/disks/p.img")
                .containsEntry("zfs.pool_name", "p");
        zfs.volumes("p", config).create(WEB, VolumeSettings.DEFAULT);
        Files.writeString(zfs.volumes("p", config).mount(WEB).resolve("f"), "kept");
        var before = zfs.usage("p", config).space().total();
        config.put("size", "512MiB");
        zfs.activate("p", config);

        zfs.deactivate("p", config);
        assertThat(Zfs.isImported("p")).isFalse();
        assertThat(MountPoints.below(state)).isEmpty();
        assertThatThrownBy(() -> create(SMALL)).hasMessageContaining("already exists");
        zfs = new ZfsDriver(state);
        zfs.activate("p", config);

        assertThat(zfs.volumes("p", config).mount(WEB).resolve("f")).hasContent("kept");
        assertThat(zfs.usage("p", config).space().total()).isGreaterThan(before + (200 << 20));
        assertThatThrownBy(() -> zfs.delete("p", config))
                .hasMessageContaining("still holds volumes");
        zfs.volumes("p", config).delete(WEB);
        zfs.deactivate("p", config);
        zfs.delete("p", config);
        zfs.delete("p", config);
        assertThat(state.resolve("disks")).isEmptyDirectory();
        assertThat(state.resolve("storage-pools")).isEmptyDirectory();
    }

    @Test
    void devicesWithDataNeedSourceWipe() {
        try (var first = TestDisk.in(state.resolve("a"));
                var second = TestDisk.in(state.resolve("b"))) {
            second.format();
            var source = "mirror=" + first.device() + "," + second.device();
            assertThatThrownBy(() -> create(Map.of("source", source)))
                    .hasMessageContaining("holds data (ext4)");
            assertThatThrownBy(() ->
                            create(
                                    Map.of(
                                            "source",
                                            second.device() + "," + state + "/a",
                                            "source.wipe",
                                            "true")))
                    .hasMessageContaining("not a block device");
            assertThat(second.signatures()).isEqualTo("ext4");

            var config = create(Map.of("source", source, "source.wipe", "true"));

            assertThat(config)
                    .isEqualTo(
                            Map.of(
                                    "source",
                                    "p",
                                    "zfs.pool_name",
                                    "p",
                                    "volatile.initial_source",
                                    source));
            assertThat(ZPOOL.run("status", "p")).contains("mirror");
            zfs.delete("p", config);
            assertThat(Zfs.isImported("p")).isFalse();
        }
    }

    @Test
    void anExistingZpoolMustBeEmptyAndOutlivesThePool() throws IOException {
        var files = createTank();
        var wanted = Map.of("source", "tank");
        assertThatThrownBy(() -> create(Map.of("zfs.pool_name", "tank")))
                .hasMessageContaining("already exists");
        assertThatThrownBy(() -> create(Map.of("source", "absent")))
                .hasMessageContaining("does not exist");
        Files.writeString(files.resolve("f"), "theirs");
        assertThatThrownBy(() -> create(wanted)).hasMessageContaining("isn't empty");
        Files.delete(files.resolve("f"));
        ZFS.run("snapshot", "tank@theirs");
        assertThatThrownBy(() -> create(wanted)).hasMessageContaining("isn't empty");
        ZFS.run("destroy", "tank@theirs");

        var config = create(wanted);
        var other = new ZfsDriver(state.resolve("other"));
        assertThatThrownBy(() -> other.create("p", wanted)).hasMessageContaining("used by another");
        assertThatThrownBy(() -> other.activate("p", config))
                .hasMessageContaining("does not belong");
        other.delete("p", config);
        assertThat(Zfs.exists("tank/volumes")).isTrue();
        zfs.delete("p", config);

        assertThat(Zfs.tree("tank", "pileus:owner"))
                .containsExactly(new Zfs.Dataset("tank", Map.of()));
    }

    @Test
    void destroysOnlyADatasetThatItCreatedAndThatHoldsNothingElse() {
        createTank();
        ZFS.run("create", "-o", "mountpoint=none", "tank/given");
        zfs.delete("p", create(Map.of("source", "tank/given")));
        zfs.delete("p", create(Map.of("source", "tank/made")));
        var config = create(Map.of("source", "tank/shared"));
        ZFS.run("create", "tank/shared/theirs");
        zfs.delete("p", config);

        assertThat(Zfs.tree("tank", "type"))
                .map(Zfs.Dataset::name)
                .containsExactlyInAnyOrder(
                        "tank", "tank/given", "tank/shared", "tank/shared/theirs");
    }

    @Test
    void aFailedCreationLeavesNoFile() {
        assertThatThrownBy(() -> create(Map.of("size", "1MiB")))
                .hasMessageContaining("minimum size");

        assertThat(state.resolve("disks")).isEmptyDirectory();
    }

    private Map<String, String> create(Map<String, String> wanted) {
        var config = Options.present(zfs.create("p", wanted));
        zfs.activate("p", config);
        return config;
    }

    /// Creates a zpool as an administrator would, and returns its mount point.
    private Path createTank() {
        var file = state.resolve("tank.img");
        PoolDevice.provide(file, 256 << 20);
        ZPOOL.run("create", "-o", "cachefile=none", "-m", state + "/tank", "tank", file.toString());
        return state.resolve("tank");
    }

    @Test
    void recoversAnExportedPoolWithItsVolumes() {
        var config = create(SMALL);
        zfs.volumes("p", config).create(WEB, VolumeSettings.DEFAULT);
        zfs.deactivate("p", config);
        zfs = new ZfsDriver(state);

        var found = zfs.recover("p", Map.of());

        assertThat(config).containsAllEntriesOf(found);
        assertThat(zfs.volumes("p", found).exists(WEB)).isTrue();
        assertThatThrownBy(() -> zfs.recover("other", Map.of("source", "p")))
                .hasMessageContaining("does not belong");
    }
}
