package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PartitionedDisk;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.StreamSupport;
import javafx.scene.control.CheckBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A pool with a file system of its own: each member makes one of the size that it was given.
@RealIncus
@RealBtrfs
@EnabledIf(
        value = "isBtrfsKnown",
        disabledReason = "This computer has no btrfs, or too few loop devices")
@ExtendWith(Desktop.class)
class BtrfsPoolIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Entity POOL = new Entity.StoragePool("fast");

    @TempDir private Path settings;

    /// Each of three members needs a loop device.
    static boolean isBtrfsKnown() throws IOException {
        try (var devices = Files.newDirectoryStream(Path.of("/dev"), "loop[0-9]*")) {
            return Files.readString(Path.of("/proc/filesystems")).contains("btrfs")
                    && StreamSupport.stream(devices.spliterator(), false).count() >= 3;
        }
    }

    /// The console has a shell only on `m1`, whose socket it uses.
    @Test
    void wipesNoDiskWhoseUseItCannotSee(IncusCluster incus) throws Exception {
        try (var disk = PartitionedDisk.in(settings.resolve("disk.img"));
                var window = open(incus)) {
            window.run("pool.create");
            window.type("#definition-name", POOL.name());
            window.choose("#definition-type", "btrfs");
            window.click("#wizard-next");
            window.type("#source-m1", disk.device());
            window.click("#source-wipe-m1");
            window.click("#grid-fill-down");
            assertThat(((CheckBox) window.node("#source-wipe-m3")).isSelected()).isTrue();

            window.click("#wizard-next");
            window.awaitSaid("m3:" + disk.device() + " is not erased");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();
            window.photograph("pool-wipe-unseen");
        }
    }

    @Test
    void erasesADiskOnlyWhenItIsUnusedAndAcknowledged(IncusCluster incus) throws Exception {
        try (var disk = PartitionedDisk.in(settings.resolve("disk.img"))) {
            var name = "m1:" + disk.device();
            var table = disk.table();
            incus.client(
                    "storage",
                    "create",
                    "wiped",
                    "btrfs",
                    "source=" + disk.device(),
                    "source.wipe=true",
                    "--target=m1");
            incus.client("storage", "create", "wiped", "btrfs", "size=200MiB", "--target=m2");
            incus.client("storage", "create", "wiped", "btrfs", "size=200MiB", "--target=m3");
            try (var window = open(incus)) {
                try (var _ = disk.mountPrivately()) {
                    reviewFinishing(window);
                    window.awaitSaid(name + " is in use");
                    assertThat(window.node("#plan-run").isDisabled()).isTrue();
                    window.click("#plan-cancel");
                }

                reviewFinishing(window);
                window.awaitSaid("Erase everything on " + name);
                window.awaitSaid(name + " holds ext4 “photos”");
                assertThat(window.node("#plan-run").isDisabled()).isTrue();
                window.photograph("pool-wipe");
                window.click("#plan-acknowledgement");
                try (var _ = disk.openForWriting()) {
                    window.click("#plan-run");
                    window.awaitSaid("It is used by cat");
                }
                assertThat(disk.table()).isEqualTo(table);

                window.dismissNotices();
                reviewFinishing(window);
                window.click("#plan-acknowledgement");
                window.click("#plan-run");
                awaitCreated(window, "wiped");
                assertThat(Command.of("wipefs", disk.device()).output()).contains("btrfs");
            } finally {
                incus.client("storage", "delete", "wiped");
            }
        }
    }

    private LiveConsole open(IncusCluster incus) throws Exception {
        return LiveConsole.on(incus, settings, image -> !image.definitions().pools().isEmpty());
    }

    private static void reviewFinishing(LiveConsole window) {
        window.act("definition.finish", new Entity.StoragePool("wiped"));
        window.click("#wizard-next");
        window.awaitClickable("#source-m1");
        window.click("#wizard-next");
    }

    private static void awaitCreated(LiveConsole window, String name) {
        window.awaitImage(
                "the pool",
                TIMEOUT,
                image ->
                        image.definitions().pool(name).stream()
                                .anyMatch(pool -> pool.status().equals("Created")));
    }

    @Test
    void eachMemberMakesAFileSystemOfItsSize(IncusCluster incus) throws Exception {
        try (var window = open(incus)) {
            window.click("#nav-storage");
            window.click("#table-add");
            window.type("#definition-name", POOL.name());
            window.choose("#definition-type", "btrfs");
            window.click("#wizard-next");
            for (var member : incus.members()) {
                window.type("#size-" + member.name(), "200MiB");
            }
            window.photograph("pool-btrfs-members");
            window.click("#wizard-next");
            window.click("#plan-run");
            awaitCreated(window, POOL.name());
            assertThat(incus.members())
                    .extracting(PeerMember::stateDir)
                    .allSatisfy(folder ->
                            assertThat(folder.resolve("disks/fast.img")).hasSize(200 << 20));
            window.dismissNotices();
            Desktop.act(() -> window.console().shell().selection().select(POOL));
            window.openTab("usage");
            window.awaitSaid(" of 2");
            window.photograph("pool-btrfs");

            window.act("pool.delete", POOL);
            window.click("#plan-run");
            await("the pool is gone")
                    .atMost(TIMEOUT)
                    .until(() -> window.image().definitions().pool(POOL.name()).isEmpty());
        }
    }
}
