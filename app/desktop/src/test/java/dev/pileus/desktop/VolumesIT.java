package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Volumes are made, used, moved and deleted in the hands of a user.
@RealIncus
@RealLxd
@RealPileus
@ExtendWith(Desktop.class)
class VolumesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;

    @Test
    void volumesOnIncus(IncusCluster incus) throws Exception {
        volumesComeAndGo(incus);
    }

    @Test
    void volumesOnLxd(LxdCluster lxd) throws Exception {
        volumesComeAndGo(lxd);
    }

    @Test
    void volumesOnPileus(PileusCluster pileus) throws Exception {
        volumesComeAndGo(pileus);
    }

    @Test
    void copiesAVolumeOfAProjectOnAStandaloneServer(IncusCluster incus) throws Exception {
        var alone = incus.startNewcomer("alone");
        try (var window = new LiveConsole(settings)) {
            incus.clientAt("alone", "storage", "create", "local", "dir");
            incus.clientAt("alone", "project", "create", "shop");
            incus.clientAt(
                    "alone", "storage", "volume", "create", "local", "data", "--project", "shop");
            incus.clientAt("alone", "config", "set", "core.https_address", alone.hostAndPort());
            window.connect(
                    incus.clientAt("alone", "config", "trust", "add", "console", "-q"), "alone");
            window.awaitImage("the pool", TIMEOUT, image -> !image.definitions().pools().isEmpty());
            Desktop.act(() ->
                    window.console().shell().selection().select(new Entity.StoragePool("local")));
            window.openTab("volumes");
            window.pick("#volume-data", "menu-volume-copy");
            window.click("#wizard-next");

            window.awaitNotice("Copied ");
            assertThat(window.says("none · ")).isFalse();
        } finally {
            incus.dismiss("alone");
        }
    }

    private void volumesComeAndGo(RealCluster cluster) throws Exception {
        cluster.tidy();
        var product = cluster.getClass().getSimpleName();
        try (var window =
                LiveConsole.on(
                        cluster, settings, image -> !image.definitions().pools().isEmpty())) {
            Desktop.act(() ->
                    window.console().shell().selection().select(new Entity.StoragePool("default")));
            window.openTab("volumes");
            window.click("#do-volume-create");
            window.type("#volume-name", "data");
            window.click("#wizard-next");
            window.awaitSaid("m1 · not in use");
            window.photograph("pool-volumes-" + product);
            cluster.client("storage", "volume", "set", "default", "data", "user.note=kept");
            window.pick("#volume-data", "menu-volume-snapshot");
            window.type("#volume-name", "before");
            window.click("#wizard-next");
            window.awaitNotice("Took the snapshot “before” of data.");
            window.dismissNotices();
            window.pick("#volume-data", "menu-volume-revert");
            window.click("#wizard-next");
            window.awaitSaid("All changes since the snapshot will be lost.");
            window.click("#plan-run");
            window.awaitNotice("Restored “data” to the snapshot “before”.");
            assertThat(cluster.client("storage", "volume", "get", "default", "data", "user.note"))
                    .isEqualTo("kept");
            window.dismissNotices();
            if (!(cluster instanceof PileusCluster)) {
                resizesAVolume(window, cluster);
                createsABlockVolume(window, cluster);
            }
            givesAVolumeToAnInstance(window, cluster);
            // LXD 5.0 moves none
            if (!(cluster instanceof LxdCluster)) {
                movesAVolume(window, cluster);
            }
            window.dismissNotices();
            window.pick("#volume-data", "menu-volume-forget");
            window.click("#wizard-next");
            window.click("#plan-run");
            window.awaitNotice("The snapshot “before” of data is deleted.");
            window.dismissNotices();
            window.click("#search");
            window.type("#search", "delete data");
            window.click("#search-hits .list-cell");
            window.click("#plan-run");
            window.awaitSaid("No custom volumes yet.");
            window.click("#nav-storage");
            window.awaitSaid(" % · m");
            await("the use on each member")
                    .atMost(TIMEOUT)
                    .until(() ->
                            window.texts("#pool-usage", ".table-cell").stream()
                                            .filter(text -> String.valueOf(text).contains(" of "))
                                            .count()
                                    == cluster.members().size());
            window.openTab("usage");
            window.photograph("pool-usage-" + product);
        }
    }

    private static void resizesAVolume(LiveConsole window, RealCluster cluster) {
        cluster.client(
                "query",
                "-X",
                "PATCH",
                "-d",
                "{\"description\": \"ledgers\"}",
                "/1.0/storage-pools/default/volumes/custom/data");
        window.pick("#volume-data", "menu-volume-resize");
        window.type("#volume-size", "much");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        window.type("#volume-size", "2GiB");
        window.click("#wizard-next");
        window.awaitNotice("Resized “data” to 2GiB.");
        window.dismissNotices();
        assertThat(cluster.client("storage", "volume", "get", "default", "data", "size"))
                .isEqualTo("2GiB");
        assertThat(cluster.client("storage", "volume", "show", "default", "data"))
                .contains("description: ledgers");
        window.awaitSaid("m1 · not in use · 2GiB");
    }

    private static void givesAVolumeToAnInstance(LiveConsole window, RealCluster cluster) {
        cluster.client("init", "--empty", "holder", "--target", "m1");
        window.awaitImage("the instance", TIMEOUT, image -> !image.instances().isEmpty());
        window.pick("#volume-data", "menu-volume-attach");
        window.click("#wizard-next");
        window.awaitNotice("Attached “data” to default/holder.");
        window.dismissNotices();
        window.awaitSaid("m1 · used by holder");
        window.pick("#volume-data", "menu-volume-detach");
        window.click("#wizard-next");
        window.awaitNotice("Detached “data” from default/holder.");
        window.dismissNotices();
        cluster.client("delete", "holder");
        window.awaitSaid("m1 · not in use");
    }

    /// It is a disk for virtual machines.
    private static void createsABlockVolume(LiveConsole window, RealCluster cluster) {
        window.click("#do-volume-create");
        window.type("#volume-name", "disk");
        window.type("#volume-size", "1GiB");
        window.choose("#volume-content", "block");
        window.photograph("volume-new-" + cluster.getClass().getSimpleName());
        window.click("#wizard-next");
        window.awaitSaid("m1 · not in use · 1GiB · block");
        assertThat(cluster.client("storage", "volume", "list", "default", "-f", "csv", "-c", "nc"))
                .contains("disk,block");
        cluster.client("storage", "volume", "delete", "default", "disk");
    }

    /// At first the server stores a backup of it, and the target has one of the same name.
    private static void movesAVolume(LiveConsole window, RealCluster cluster) {
        var backups = "/1.0/storage-pools/default/volumes/custom/data/backups";
        cluster.client(
                "query", "--wait", "-XPOST", "-d{\"name\":\"kept\"}", backups + "?target=m1");
        window.pick("#volume-data", "menu-volume-move");
        cluster.client("storage", "volume", "set", "default", "data", "user.note=newer");
        cluster.client("storage", "volume", "create", "default", "data", "--target", "m2");
        window.dismissNotices();
        window.click("#wizard-next");
        if (!(cluster instanceof PileusCluster)) {
            window.click("#plan-run");
        }
        window.awaitNotice("Backups stored on the server keep data from moving.");
        assertThat(cluster.client("query", backups + "?target=m1")).contains("kept");
        cluster.client("query", "--wait", "-XDELETE", backups + "/kept?target=m1");
        window.tryTheRestAgain();
        window.awaitNotice("already");
        cluster.client("storage", "volume", "delete", "default", "data", "--target", "m2");
        window.tryTheRestAgain();
        window.awaitNotice("Moved “data” to m2.");
        assertThat(cluster.client("storage", "volume", "get", "default", "data", "user.note"))
                .isEqualTo("newer");
        window.awaitSaid("m2 · not in use");
        assertThat(window.saidIn("#inspector"))
                .anyMatch(text -> text.contains("m2 · not in use"))
                .noneMatch(text -> text.contains("data/before"));
        window.dismissNotices();
        window.pick("#volume-data", "menu-volume-copy");
        window.click("#wizard-next");
        window.awaitNotice("Copied “data” to default/data-copy.");
        assertThat(cluster.client("storage", "volume", "list", "default", "-f", "csv", "-c", "nL"))
                .contains("data-copy,m2");
        cluster.client("storage", "volume", "delete", "default", "data-copy");
    }
}
