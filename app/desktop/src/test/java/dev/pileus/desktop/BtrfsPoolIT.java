package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.store.Entity;
import dev.pileus.testkit.IncusCluster;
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

    @Test
    void wipingIsShownAndHasToBeAcknowledged(IncusCluster incus) throws Exception {
        try (var window =
                LiveConsole.on(incus, settings, image -> !image.definitions().pools().isEmpty())) {
            window.run("pool.create");
            window.type("#definition-name", POOL.name());
            window.choose("#definition-type", "btrfs");
            window.click("#wizard-next");
            window.type("#source-m1", "/dev/none");
            window.click("#source-wipe-m1");
            window.click("#grid-fill-down");
            assertThat(((CheckBox) window.node("#source-wipe-m3")).isSelected()).isTrue();

            window.click("#wizard-next");
            window.awaitSaid("Erase everything on m1:/dev/none, m2:/dev/none, m3:/dev/none");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();
            window.photograph("pool-wipe");
        }
    }

    @Test
    void finishingAPoolAsksBeforeItErasesDisks(IncusCluster incus) throws Exception {
        for (var member : incus.members()) {
            incus.client(
                    "storage",
                    "create",
                    "wiped",
                    "btrfs",
                    "source=/dev/none",
                    "source.wipe=true",
                    "--target",
                    member.name());
        }
        try (var window =
                LiveConsole.on(incus, settings, image -> !image.definitions().pools().isEmpty())) {
            window.act("definition.finish", new Entity.StoragePool("wiped"));
            window.click("#wizard-next");
            window.awaitClickable("#source-m1");
            window.click("#wizard-next");

            window.awaitSaid("Erase everything on m1:/dev/none, m2:/dev/none, m3:/dev/none");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();
        }
        incus.client("storage", "delete", "wiped");
    }

    @Test
    void eachMemberMakesAFileSystemOfItsSize(IncusCluster incus) throws Exception {
        try (var window =
                LiveConsole.on(incus, settings, image -> !image.definitions().pools().isEmpty())) {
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
            window.awaitImage(
                    "the pool",
                    TIMEOUT,
                    image ->
                            image.definitions().pool(POOL.name()).stream()
                                    .anyMatch(pool -> pool.status().equals("Created")));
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
