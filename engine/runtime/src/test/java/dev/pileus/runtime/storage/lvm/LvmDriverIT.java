package dev.pileus.runtime.storage.lvm;

import static dev.pileus.domain.storage.VolumeDriver.CURRENT;
import static dev.pileus.runtime.storage.lvm.Lvm.LVM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.options.Options;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.VolumeDriverContract;
import dev.pileus.runtime.storage.labels.TestDisk;
import dev.pileus.runtime.storage.lvm.GuestKernel.AfterPowerCut;
import dev.pileus.runtime.storage.lvm.Lvm.LogicalVolume;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/// One class, since each class boots a guest. The guest's disk is discarded, with the shared pool.
@ExtendWith(GuestKernel.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LvmDriverIT extends VolumeDriverContract {
    private static final Path STATE = Path.of("/mnt/state");
    private static final LvmDriver DRIVER = new LvmDriver(STATE);
    private static final StorageTool MOUNT = new StorageTool("mount", "mount");
    private static final StorageTool UMOUNT = new StorageTool("umount", "mount");
    private static final Map<String, String> SHARED =
            Map.of("size", "2GiB", "volume.block.mount_options", "discard,noatime");
    private static final Map<String, String> SURVIVOR =
            Map.of("size", "256MiB", "source", STATE + "/disks/survivor.img");
    private static final VolumeName WEB = VolumeName.container("web");

    private static @Nullable VolumeDriver shared;

    @Override
    protected VolumeDriver driver() {
        if (shared == null) {
            if (!Files.exists(PoolDevice.loopFile(STATE, "contract"))) {
                DRIVER.create("contract", SHARED);
            }
            DRIVER.activate("contract", SHARED);
            shared = DRIVER.volumes("contract", SHARED);
        }
        return shared;
    }

    @Test
    void shrinksOnlyAnIdleVolumeWhoseFilesFit() throws Exception {
        var volume = filled("a", "one");
        var files = driver().mount(volume);
        fill(files.resolve("big"), 24);
        assertThat(files.resolve("lost+found")).doesNotExist();
        assertThat(Files.readString(Path.of("/proc/mounts")))
                .containsPattern(files + " ext4 .*noatime");
        var inContainer = Files.createDirectory(STATE.resolve("container"));
        MOUNT.run("--bind", files.toString(), inContainer.toString());
        assertThatThrownBy(() -> driver().resize(volume, 96 * MIB))
                .hasMessageContaining("while it is in use");
        UMOUNT.run(inContainer.toString());
        assertThatThrownBy(() -> driver().resize(volume, 20 * MIB))
                .hasMessageContaining("cannot be shrunk");
        driver().snapshot(volume, "large");

        driver().resize(volume, 96 * MIB);
        assertThat(driver().usage(volume, CURRENT).total()).isBetween(64 * MIB, 96 * MIB);
        driver().clone(volume, "large", volume(Purpose.RESTORED.of(1)));
        driver().replace(volume, volume(Purpose.RESTORED.of(1)));

        assertThat(driver().usage(volume, CURRENT).total()).isBetween(64 * MIB, 96 * MIB);
        assertThat(files.resolve("big")).hasSize(24 * MIB);
        assertThat(Lvm.volumes("contract")).hasSize(3);
    }

    @Test
    void xfsVolumesCloneGrowAndShrink() throws Exception {
        assertThatThrownBy(() -> driver().create(WEB, new VolumeSettings(100 * MIB, "xfs")))
                .hasMessageContaining("at least 300MiB");
        driver().create(WEB, new VolumeSettings(400 * MIB, "xfs"));
        write(WEB, "one");
        var name = "日".repeat(85);
        driver().clone(WEB, CURRENT, volume(name));

        driver().resize(volume(name), 600 * MIB);
        driver().resize(WEB, 300 * MIB);

        assertThat(read(WEB)).isEqualTo(read(volume(name))).isEqualTo("one");
        assertThat(driver().usage(volume(name), CURRENT).total()).isGreaterThan(400 * MIB);
        assertThat(driver().usage(WEB, CURRENT).total()).isLessThan(300 * MIB);
    }

    @Test
    void aDeviceWithDataNeedsSourceWipe() {
        try (var disk = TestDisk.in(STATE.resolve("device"))) {
            disk.format();
            assertThatThrownBy(() -> DRIVER.create("p", Map.of("source", disk.device())))
                    .hasMessageContaining("holds data (ext4)");
            assertThat(disk.signatures()).isEqualTo("ext4");

            var config =
                    Options.present(
                            DRIVER.create(
                                    "p",
                                    Map.of(
                                            "source",
                                            disk.device(),
                                            "source.wipe",
                                            "true",
                                            "size",
                                            "64MiB",
                                            "lvm.metadata_size",
                                            "2MiB",
                                            "lvm.thinpool_metadata_size",
                                            "8MiB")));

            assertThat(config).containsEntry("source", "p").doesNotContainKey("source.wipe");
            config.put("size", "96MiB");
            DRIVER.activate("p", config);
            assertThat(DRIVER.usage("p", config).space().total()).isEqualTo(96 * MIB);
            var metadata = DRIVER.usage("p", config).inodes();
            assertThat(metadata.total()).isEqualTo(2048);
            assertThat(metadata.used()).isBetween(1L, 512L);
            DRIVER.delete("p", config);
            assertThat(disk.signatures()).isEmpty();
        }
    }

    @Test
    void anExistingGroupMustBeEmptyAndOutlivesThePool() {
        try (var disk = TestDisk.in(STATE.resolve("group"))) {
            LVM.run("vgcreate", "theirs", disk.device());
            LVM.run("lvcreate", "--name=data", "--size=4m", "--zero=n", "--activate=n", "theirs");
            assertThatThrownBy(() -> DRIVER.create("theirs", Map.of()))
                    .hasMessageContaining("already exists");
            assertThatThrownBy(() -> DRIVER.create("p", Map.of("source", "theirs")))
                    .hasMessageContaining("is not empty");
            var reuse = Map.of("source", "theirs", "lvm.vg.force_reuse", "true");

            var config = Options.present(DRIVER.create("p", reuse));
            assertThatThrownBy(() -> DRIVER.create("other", reuse))
                    .hasMessageContaining("used by another");
            DRIVER.delete("other", reuse);
            assertThat(Lvm.volumes("theirs")).hasSize(2);
            DRIVER.delete("p", config);
            assertThat(Lvm.volumes("theirs")).map(LogicalVolume::name).containsExactly("data");

            LVM.run("lvremove", "--yes", "theirs/data");
            LVM.run("lvcreate", "--type=thin-pool", "--name=thin", "--size=32m", "theirs");
            DRIVER.delete(
                    "p",
                    Options.present(
                            DRIVER.create(
                                    "p", Map.of("source", "theirs", "lvm.thinpool_name", "thin"))));
            assertThat(Lvm.volumes("theirs")).map(LogicalVolume::name).containsExactly("thin");
            LVM.run("vgremove", "--yes", "theirs");
        }
    }

    /// Leaves the pool that the next test needs.
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aLoopFileGrowsAndComesBackAfterAShutdown() throws Exception {
        var small = Map.of("size", "128MiB");
        assertThat(DRIVER.create("survivor", small)).isEqualTo(DRIVER.create("survivor", small));
        var volumes = DRIVER.volumes("survivor", SURVIVOR);
        volumes.create(WEB, new VolumeSettings(32 * MIB, ""));
        DRIVER.activate("survivor", SURVIVOR);
        assertThat(DRIVER.usage("survivor", SURVIVOR).space().total()).isGreaterThan(200 * MIB);

        DRIVER.deactivate("survivor", SURVIVOR);
        assertThat(Lvm.group("survivor")).isEmpty();
        assertThat(MountPoints.below(STATE)).isEmpty();
        assertThatThrownBy(() -> DRIVER.create("survivor", small))
                .hasMessageContaining("already exists");
        DRIVER.activate("survivor", SURVIVOR);

        Files.writeString(volumes.mount(WEB).resolve("f"), "not flushed");
        volumes.snapshot(WEB, "s");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    @AfterPowerCut
    void aSnapshotSurvivesAPowerCut() {
        assertThat(Lvm.group("survivor")).isEmpty();
        DRIVER.activate("survivor", SURVIVOR);
        var volumes = DRIVER.volumes("survivor", SURVIVOR);

        try (var snapshot = volumes.openSnapshot(WEB, "s")) {
            assertThat(snapshot.path().resolve("f")).hasContent("not flushed");
        }
        assertThat(volumes.mount(WEB).resolve("f")).hasContent("not flushed");

        assertThatThrownBy(() -> DRIVER.delete("survivor", SURVIVOR))
                .hasMessageContaining("still holds volumes");
        volumes.delete(WEB);
        DRIVER.delete("survivor", SURVIVOR);
        assertThat(Lvm.group("survivor")).isEmpty();
        assertThat(PoolDevice.loopFile(STATE, "survivor")).doesNotExist();
    }
}
