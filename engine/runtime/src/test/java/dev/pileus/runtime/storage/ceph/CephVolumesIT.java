package dev.pileus.runtime.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.VolumeDriverContract;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.RealCeph;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@RealCeph
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CephVolumesIT extends VolumeDriverContract {
    private final CephCluster ceph;
    private final CephMember member;

    CephVolumesIT(CephCluster ceph) {
        this.ceph = ceph;
        this.member =
                CephMember.first(
                                ceph,
                                CephDriver::new,
                                Map.of("source", "volumes", "ceph.osd.pg_num", "4"))
                        .create();
    }

    @Override
    protected VolumeDriver driver() {
        return member.volumes();
    }

    @AfterAll
    void leavesNothingBehind() throws IOException {
        assertThat(member.traces()).isEmpty();
        assertThat(ceph.run("rbd", "ls", "volumes")).isEqualTo("incus_volumes");
        assertThat(ceph.run("rbd", "trash", "ls", "--all", "volumes")).isEmpty();
        member.delete();
        assertThat(ceph.run("rados", "lspools").lines()).doesNotContain("volumes");
    }

    @Test
    void clonesAnImageAndShrinksTheClone() throws Exception {
        var image = new VolumeName(VolumeName.Kind.IMAGE, "abc");
        driver().create(image, VolumeSettings.DEFAULT);
        write(image, "one");
        driver().unmount(image);

        driver().clone(image, VolumeDriver.CURRENT, volume("a"));
        assertThat(ceph.run("rbd", "info", "volumes/container_a"))
                .contains("parent: volumes/image_abc_ext4@readonly");
        assertThatThrownBy(() -> driver().resize(volume("a"), 8 * MIB))
                .hasMessageContaining("does not fit");
        driver().resize(volume("a"), 512 * MIB);

        assertThat(driver().usage(volume("a"), VolumeDriver.CURRENT).total()).isEqualTo(512 * MIB);
        assertThat(read(volume("a"))).isEqualTo("one");
    }

    /// A copy or a restore asks for the size that a volume has. The other tests map through FUSE on
    /// a host without the module `rbd`.
    @Test
    void theKernelsMapperAcceptsAnUnchangedSize() {
        driver().create(volume("a"), new VolumeSettings(32 * MIB, ""));
        var host = new CephHost(ceph.clientEnvironment(), Duration.ofMinutes(1), Clock.systemUTC());
        var images =
                new RbdImages(CephClient.of(host, "ceph", member.config()), "volumes", List.of());

        for (long size : List.of(32 * MIB, 40 * MIB, 40 * MIB)) {
            new KernelMapper(images).resize("container_a", member.stateDir(), size);
            assertThat(images.known("container_a").size()).isEqualTo(size);
        }
    }

    @Test
    void endsAChainOfClonesBeforeTheKernelsLimit() throws Exception {
        driver().unmount(filled("c0", "one"));
        for (int i = 1; i <= 13; i++) {
            driver().clone(volume("c" + (i - 1)), VolumeDriver.CURRENT, volume("c" + i));
            if (i == 6) {
                driver().delete(volume("c5")); // stays an ancestor, in the trash
            }
        }

        assertThat(ceph.run("rbd", "info", "volumes/container_c12")).contains("parent:");
        assertThat(ceph.run("rbd", "info", "volumes/container_c13")).doesNotContain("parent:");
        assertThat(read(volume("c13"))).isEqualTo("one");
    }

    @Test
    void refusesMoreSnapshotsThanTheKernelMaps() throws Exception {
        var volume = filled("a", "one");
        driver().unmount(volume);
        driver().clone(volume, VolumeDriver.CURRENT, volume("b")); // keeps a hidden snapshot
        for (int i = 0; i < 498; i++) {
            ceph.run("rbd", "snap", "create", "--no-progress", "volumes/container_a@snapshot_" + i);
        }
        driver().snapshot(volume, "last");

        assertThatThrownBy(() -> driver().snapshot(volume, "more"))
                .hasMessageContaining("at most 500");
        assertThat(driver().snapshots(volume)).hasSize(499);
        var exported = Purpose.SNAPSHOT.of(7);
        driver().snapshot(volume, exported);
        assertThat(driver().snapshots(volume)).contains(exported);
        driver().deleteSnapshot(volume, exported);
        driver().delete(volume("b"));
        driver().snapshot(volume, "more");
        assertThat(driver().snapshots(volume)).hasSize(500);
    }

    @Test
    void growsForTheFilesThatReplaceItsOwn() throws Exception {
        driver().create(volume("a"), new VolumeSettings(32 * MIB, ""));
        var staged = filled(Purpose.RESTORED.of(7), "one");
        fill(driver().mount(staged).resolve("big"), 40);

        driver().replace(volume("a"), staged);

        assertThat(driver().mount(volume("a")).resolve("big")).hasSize(40 * MIB);
        assertThat(driver().exists(staged)).isFalse();
    }

    @Test
    void keepsItsLoweredSizeIfTheRestoredFilesFit() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "s");
        write(volume, "two");
        driver().resize(volume, 64 * MIB);

        driver().clone(volume, "s", volume(Purpose.RESTORED.of(7)));
        driver().replace(volume, volume(Purpose.RESTORED.of(7)));

        assertThat(read(volume)).isEqualTo("one");
        assertThat(driver().usage(volume, VolumeDriver.CURRENT).total()).isEqualTo(64 * MIB);
    }

    @Test
    void restoresASnapshotThatExceedsTheLoweredSize() throws Exception {
        var volume = filled("a", "one");
        fill(driver().mount(volume).resolve("big"), 80);
        driver().snapshot(volume, "s");
        Files.delete(driver().mount(volume).resolve("big"));
        driver().resize(volume, 48 * MIB);

        driver().clone(volume, "s", volume(Purpose.RESTORED.of(7)));
        driver().replace(volume, volume(Purpose.RESTORED.of(7)));

        assertThat(driver().mount(volume).resolve("big")).hasSize(80 * MIB);
        assertThat(driver().usage(volume, VolumeDriver.CURRENT).total()).isEqualTo(SMALL.size());
        assertThat(driver().list(volume.kind())).containsOnlyKeys("a");
    }

    @Test
    void completesARestoreThatWasInterruptedWhileDeletingItsCopy() throws Exception {
        var volume = filled("a", "one");
        var staged = filled(Purpose.RESTORED.of(7), "one");
        driver().unmount(staged);
        // Enlarges the image, so that its removal takes some seconds.
        ceph.run("rbd", "resize", "--size=40G", "volumes/container_" + staged.name());
        var thread = Thread.ofPlatform().start(new FutureTask<>(() -> driver().delete(staged), 0));
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        !ceph.run("rados", "-p", "volumes", "listomapkeys", "rbd_directory")
                                .contains("restored"));
        thread.interrupt();
        thread.join();
        assertThat(driver().exists(staged)).isTrue();

        // Retries, since Ceph lists the killed client as a watcher for 30 s.
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> driver().replace(volume, staged));

        assertThat(read(volume)).isEqualTo("one");
        assertThat(driver().exists(staged)).isFalse();
    }

    @Test
    void growsXfsBesideItsOrigin() throws Exception {
        driver().create(volume("a"), new VolumeSettings(320 * MIB, "xfs"));
        write(volume("a"), "one");
        driver().clone(volume("a"), VolumeDriver.CURRENT, volume("b"));
        var files = driver().mount(volume("b")).toFile();

        driver().resize(volume("b"), 640 * MIB);

        assertThat(files.getTotalSpace()).isGreaterThan(500 * MIB);
        assertThat(read(volume("b"))).isEqualTo("one");
        assertThatThrownBy(() -> driver().resize(volume("b"), 320 * MIB))
                .hasMessageContaining("cannot be shrunk");
    }

    @Test
    void keepsAVolumeMountedThatWasMountedDuringATransfer() throws IOException {
        var volume = filled("a", "one");
        driver().unmount(volume);

        try (var stream = driver().send(volume, VolumeDriver.CURRENT)) {
            stream.readAllBytes();
            driver().mount(volume);
        }

        assertThat(driver().isMounted(volume)).isTrue();
    }

    @Test
    void undoesAnInterruptedResizeBeforeTheNextUse() throws Exception {
        var volume = filled("a", "one");

        damageAsInAResize(volume);
        assertThat(driver().list(volume.kind())).isEqualTo(Map.of("a", List.of()));
        assertThat(read(volume)).isEqualTo("one");

        damageAsInAResize(volume);
        driver().snapshot(volume, "s");
        assertThat(read(volume, "s")).isEqualTo("one");

        damageAsInAResize(volume);
        driver().resize(volume, 64 * MIB);
        assertThat(read(volume)).isEqualTo("one");
        assertThat(ceph.run("rbd", "snap", "ls", "volumes/container_a")).doesNotContain("resizing");
    }

    @Test
    void anInterruptedResizeDoesNotUndoALaterRestore() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "s");
        write(volume, "two");
        damageAsInAResize(volume);

        driver().clone(volume, "s", volume(Purpose.RESTORED.of(7)));
        driver().replace(volume, volume(Purpose.RESTORED.of(7)));

        assertThat(read(volume)).isEqualTo("one");
    }

    @Test
    void keepsItsFilesIfAShrinkIsInterrupted() throws Exception {
        var volume = filled("a", "one");
        fill(driver().mount(volume).resolve("gap"), 60);
        fill(driver().mount(volume).resolve("big"), 30);
        var content = Files.readAllBytes(driver().mount(volume).resolve("big"));
        Files.delete(driver().mount(volume).resolve("gap"));
        var shrink = new FutureTask<>(() -> driver().resize(volume, 80 * MIB), volume);
        var thread = Thread.ofPlatform().start(shrink);
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(() -> shrink.isDone() || isResizing());
        thread.interrupt();
        thread.join();

        assertThat(ceph.run("rbd", "snap", "ls", "volumes/container_a")).contains("resizing");
        assertThat(Files.readAllBytes(driver().mount(volume).resolve("big"))).isEqualTo(content);
        assertThat(ceph.run("rbd", "snap", "ls", "volumes/container_a")).isEmpty();
    }

    private static boolean isResizing() {
        return ProcessHandle.current()
                .children()
                .anyMatch(child -> child.info().command().orElse("").endsWith("resize2fs"));
    }

    /// Leaves the snapshot that precedes a resize, and overwrites the start of the file system.
    private void damageAsInAResize(VolumeName volume) {
        var image = "volumes/container_" + volume.name();
        driver().unmount(volume);
        ceph.run("rbd", "snap", "create", image + "@resizing");
        ceph.run("rbd", "bench", "--io-type=write", "--io-size=64K", "--io-total=64K", image);
    }
}
