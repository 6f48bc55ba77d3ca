package dev.pileus.runtime.storage.btrfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.base.DirectoryMounts;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.PartitionedDisk;
import dev.pileus.testkit.RealBtrfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealBtrfs
class BtrfsDriverIT {
    private static final VolumeName VOLUME = VolumeName.custom("default", "v");

    @TempDir Path host;

    private BtrfsDriver driver() {
        return new BtrfsDriver(host.resolve("state"));
    }

    private DirectoryMounts mounts() throws IOException {
        return new DirectoryMounts(host.toRealPath());
    }

    @AfterEach
    void release() throws IOException {
        mounts().release();
    }

    @Test
    void aLoopFileSurvivesARebootGrowsAndLeavesNothing() throws IOException {
        var config = new HashMap<>(driver().create("p", Map.of("size", "256MiB")));
        assertThat(driver().create("p", Map.of("size", "256MiB"))).isEqualTo(config);
        store(config);

        driver().deactivate("p", config);
        assertThat(mounts().mountPoints()).isEmpty();
        config.putAll(Map.of("size", "512MiB", "btrfs.mount_options", "compress=zstd"));
        driver().activate("p", config);
        assertThat(stored(config)).hasContent("kept");
        assertThat(driver().usage("p", config).space().total()).isEqualTo(512L << 20);
        assertThat(mountOptions()).contains("compress=zstd");

        config.putAll(Map.of("size", "1GiB", "btrfs.mount_options", "noatime"));
        driver().activate("p", config);
        assertThat(driver().usage("p", config).space().total()).isEqualTo(1L << 30);
        assertThat(mountOptions()).contains("noatime");

        driver().volumes("p", config).delete(VOLUME);
        driver().delete("p", config);
        driver().delete("p", config);
        assertThat(host.resolve("state/disks")).isEmptyDirectory();
        assertThat(host.resolve("state/storage-pools")).isEmptyDirectory();
        await().atMost(Duration.ofMinutes(1)).until(() -> mounts().loopDevices().isEmpty());
    }

    @Test
    void neitherDeletionNorANewPoolDestroysVolumes() throws IOException {
        var config = driver().create("p", Map.of("size", "256MiB"));
        store(config);
        driver().deactivate("p", config);

        assertThatThrownBy(() -> driver().delete("p", config)).hasMessageContaining("isn't empty");
        assertThatThrownBy(() -> driver().create("p", Map.of("size", "256MiB")))
                .hasMessageContaining("isn't empty");

        driver().activate("p", config);
        assertThat(stored(config)).hasContent("kept");
    }

    @Test
    void deletingAPoolErasesNoFilesBesideItsVolumes() throws IOException {
        for (var keys : List.of(Map.of("size", "256MiB"), Map.of("source", device()))) {
            var config = driver().create("p", keys);
            var file = Files.writeString(host.resolve("state/storage-pools/p/saved"), "kept");

            assertThatThrownBy(() -> driver().delete("p", config))
                    .hasMessageContaining(file.toString());

            assertThat(file).hasContent("kept");
            Files.delete(file);
            driver().delete("p", config);
        }
    }

    @Test
    void aLoopFileWithOtherDataSurvivesAFailedPool() throws IOException {
        var file = Files.createDirectories(host.resolve("state/disks")).resolve("p.img").toString();
        Command.of("truncate", "--size=16M", file).output();
        Command.of("mkswap", file).output();

        assertThatThrownBy(() -> driver().create("p", Map.of("size", "256MiB")))
                .hasMessageContaining("holds other data");
        driver().delete("p", Map.of("size", "256MiB"));

        assertThat(signature(file)).isEqualTo("swap");
    }

    @Test
    void aDeviceWithDataNeedsAWipeAndIsKnownByItsFileSystem() throws IOException {
        var device = device();
        Command.of("mkswap", device).output();
        assertThatThrownBy(() -> driver().create("p", Map.of("source", device)))
                .hasMessageContaining("holds data (swap)");
        driver().delete("p", Map.of("source", device));
        assertThat(signature(device)).isEqualTo("swap");

        var wiping = Map.of("source", device, "source.wipe", "true");
        var config = driver().create("p", wiping);
        assertThat(driver().create("p", wiping)).isEqualTo(config);
        store(config);
        assertThatThrownBy(() -> driver().create("other", wiping)).hasMessageContaining("busy");
        driver().deactivate("p", config);
        driver().activate("p", config);
        assertThat(stored(config)).hasContent("kept");

        driver().volumes("p", config).delete(VOLUME);
        driver().delete("p", config);
        assertThat(mounts().mountPoints()).isEmpty();

        // the device's name now stands for another disk
        Command.of("mkfs.btrfs", "--quiet", "--force", device).output();
        assertThatThrownBy(() -> driver().activate("p", config))
                .hasMessageContaining("No device has");
        driver().delete("p", config);
        assertThat(signature(device)).isEqualTo("btrfs");
    }

    @Test
    void wipesNoDeviceWhosePartitionIsInUse() throws IOException {
        try (var disk = PartitionedDisk.in(host.resolve("disk.img"))) {
            var table = disk.table();
            var wiping = Map.of("source", disk.device(), "source.wipe", "true");
            assertThatThrownBy(() -> driver().create("p", Map.of("source", disk.device())))
                    .hasMessageContaining("ext4");
            try (var _ = disk.mountPrivately()) {
                assertThatThrownBy(() -> driver().create("p", wiping)).hasMessageContaining("busy");
            }
            try (var _ = disk.openForWriting()) {
                assertThatThrownBy(() -> driver().create("p", wiping))
                        .hasMessageContaining("is in use by cat");
            }
            assertThat(disk.table()).isEqualTo(table);
        }
    }

    @Test
    void usesAnEmptySubvolumeOfTheHostAndLeavesItsNeighborsAlone() throws IOException {
        var device = device();
        var outer = Files.createDirectory(host.resolve("outer"));
        var source = Map.of("source", outer + "/pool");
        assertThatThrownBy(() -> driver().create("p", source))
                .hasMessageContaining("nor a directory on btrfs");
        Command.of("mkfs.btrfs", "--quiet", device).output();
        Command.of("mount", device, outer.toString()).output();
        Command.of("btrfs", "subvolume", "create", outer + "/pool").output();
        assertThatThrownBy(() -> driver().create("p", Map.of("source", outer.toString())))
                .hasMessageContaining("isn't empty");

        var config = driver().create("p", source);
        assertThatThrownBy(() -> driver().create("other", source))
                .hasMessageContaining("another storage pool");
        driver().delete("other", source);
        driver().activate("p", config);
        store(config);
        driver().volumes("p", config).delete(VOLUME);
        driver().delete("p", config);

        assertThat(outer.resolve("pool")).isEmptyDirectory();
        assertThatThrownBy(() -> driver().activate("p", config))
                .hasMessageContaining("does not hold the pool");
        driver().create("new", Map.of("source", outer + "/missing"));
        assertThat(Subvolumes.isSubvolume(outer.resolve("missing"))).isTrue();
    }

    @Test
    void refusesBadSettingsWithoutATrace() {
        var options = driver().keys().rule("btrfs.mount_options").orElseThrow();
        assertThat(options.complaint("noatime,compress=zstd:3,discard=async")).isEmpty();
        assertThat(options.complaint("noatime,subvol=x"))
                .contains("Mount option \"subvol=x\" is not supported");
        assertThatThrownBy(() -> driver().create("p", Map.of("size", "10MiB")))
                .hasMessageContaining("at least 128MiB");
        assertThatThrownBy(() -> driver().create("p", Map.of("source", "sdb")))
                .hasMessageContaining("not an absolute path");
        assertThatThrownBy(() ->
                        driver().create(
                                        "p",
                                        Map.of(
                                                "size",
                                                "128MiB",
                                                "btrfs.mount_options",
                                                "nonsense")))
                .hasMessageContaining("mount failed");

        assertThat(host.resolve("state/disks")).isEmptyDirectory();
        assertThat(host.resolve("state/storage-pools")).isEmptyDirectory();
    }

    private String device() {
        var file = host.resolve("disk").toString();
        Command.of("truncate", "--size=256M", file).output();
        return Command.of("losetup", "--find", "--show", file).output();
    }

    private static String signature(String device) {
        return Command.of("blkid", "--probe", "--match-tag", "TYPE", "--output", "value", device)
                .output();
    }

    private String mountOptions() {
        return Command.of(
                        "findmnt",
                        "--noheadings",
                        "--output",
                        "OPTIONS",
                        host + "/state/storage-pools/p")
                .output();
    }

    private void store(Map<String, String> config) throws IOException {
        driver().volumes("p", config).create(VOLUME, VolumeSettings.DEFAULT);
        Files.writeString(stored(config), "kept");
    }

    private Path stored(Map<String, String> config) {
        return driver().volumes("p", config).mount(VOLUME).resolve("f");
    }
}
