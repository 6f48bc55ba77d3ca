package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ComboBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What other saved clusters have is found from the open one, and opened there.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class OtherClustersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;

    @Test
    void copiesAnImageOfAnotherCluster(IncusCluster incus, PileusCluster pileus) throws Exception {
        pileus.client("image", "delete", RealCluster.IMAGE);
        try (var window = open()) {
            window.connect(incus.issueTrustToken("console"), "far");
            window.connect(pileus.socket("m1"), image -> !image.groups().isEmpty());
            importsAFile(window);
            window.run("image.import");
            window.click("#image-elsewhere");
            await("the images of the other cluster")
                    .atMost(TIMEOUT)
                    .until(() ->
                            window.node("#image-theirs").getParent() instanceof ComboBox<?> box
                                    && box.getItems().contains(RealCluster.IMAGE));
            window.type("#image-theirs", "no-such");
            window.click("#wizard-next");
            window.awaitNotice("There is no image “no-such” on far.");
            window.dismissNotices();
            window.run("image.import");
            window.click("#image-elsewhere");
            window.type("#image-theirs", RealCluster.IMAGE);
            window.type("#image-alias", RealCluster.IMAGE);
            window.photograph("image-elsewhere");
            window.click("#wizard-next");
            window.awaitNotice("Imported the image " + RealCluster.IMAGE + ".");
        }
        assertThat(pileus.client("image", "list", "-f", "csv", "-c", "l"))
                .isEqualTo(RealCluster.IMAGE);
    }

    /// What is no image at first.
    private void importsAFile(LiveConsole window) throws IOException {
        var whole = GuestImage.write(settings);
        var file = Files.write(settings.resolve("own.tar"), new byte[1024]);
        window.run("image.import");
        window.click("#image-from-file");
        window.type("#image-file", settings.resolve("none").toString());
        window.awaitSaid("There is no such file.");
        window.type("#image-file", file.toString());
        window.type("#image-alias", "own");
        window.click("#wizard-next");
        window.awaitNotice("The image own.tar was not imported.");
        Files.copy(whole, file, StandardCopyOption.REPLACE_EXISTING);
        window.tryTheRestAgain();
        window.awaitNotice("Imported the image own.tar.");
        window.dismissNotices();
        window.awaitImage("the image", TIMEOUT, image -> !image.definitions().images().isEmpty());
        var image = window.image().definitions().images().getFirst();
        window.act("definition.delete", new Entity.Image("default", image.fingerprint()));
        window.click("#plan-run");
        window.awaitNotice("is deleted.");
        window.dismissNotices();
    }

    @Test
    void importsAnImageInTwoFiles(IncusCluster cluster) throws Exception {
        var whole = GuestImage.write(settings);
        Command.of(
                        "sh",
                        "-c",
                        "cd \"$0\" && mkdir parts && tar -C parts -xf \"$1\""
                                + " && tar -C parts -cf meta.tar metadata.yaml"
                                + " && tar -C parts/rootfs -cf rootfs.tar .",
                        settings.toString(),
                        whole.toString())
                .output();
        try (var window = open()) {
            window.connect(cluster.socket("m1"), image -> !image.definitions().images().isEmpty());
            window.run("image.import");
            window.click("#image-from-file");
            window.type("#image-file", settings.resolve("meta.tar").toString());
            window.type("#image-rootfs", settings.resolve("rootfs.tar").toString());
            window.type("#image-alias", RealCluster.IMAGE);
            window.awaitSaid("The name “" + RealCluster.IMAGE + "” is already in use.");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            window.type("#image-alias", "two");
            window.photograph("image-two-files-" + cluster.getClass().getSimpleName());
            window.click("#wizard-next");
            window.awaitNotice("Imported the image meta.tar.");
        }
        cluster.client("launch", "two", "w2", "-q");
        assertThat(cluster.client("list", "w2", "-f", "csv", "-c", "s")).isEqualTo("RUNNING");
        cluster.client("delete", "-f", "w2");
        cluster.client("image", "delete", "two");
    }

    /// What has arrived of it is gone.
    @Test
    void anUploadCanBeStopped(PileusCluster pileus) throws Exception {
        var before = pileus.client("image", "list", "-f", "csv", "-c", "f");
        var file = settings.resolve("endless.tar");
        try (var content = new RandomAccessFile(file.toFile(), "rw")) {
            content.setLength(1L << 33);
        }
        try (var window = open()) {
            window.connect(pileus.socket("m1"), image -> !image.groups().isEmpty());
            window.run("image.import");
            window.click("#image-from-file");
            window.type("#image-file", file.toString());
            window.click("#wizard-next");
            window.click("#cancel-work");
            window.awaitNotice("You have stopped it.");
        }
        assertThat(pileus.client("image", "list", "-f", "csv", "-c", "f")).isEqualTo(before);
    }

    /// Three instances are deleted one after the other.
    @Test
    void aChangeGoesOnWhileAnotherClusterIsShown(IncusCluster incus, PileusCluster pileus)
            throws Exception {
        pileus.tidy();
        var names = List.of("one", "two", "three");
        names.forEach(name -> pileus.launch(name, "m1"));
        try (var window = open()) {
            window.connect(pileus.socket("m1"), image -> image.instances().size() == 3);
            window.act(
                    "instance.delete",
                    new Entity.Several(
                            names.stream()
                                    .<Entity>map(name -> new Entity.Instance("default", name))
                                    .toList()));
            window.click("#plan-acknowledgement");
            window.click("#plan-run");
            window.connect(incus.socket("m1"), image -> !image.groups().isEmpty());
            window.awaitNotice("3 instances are deleted.");
        }
        assertThat(pileus.client("list", "-f", "csv", "-c", "n")).isEmpty();
    }

    private LiveConsole open() throws IOException {
        return new LiveConsole(Desktop.fresh(settings));
    }

    @Test
    void findsAnInstanceOfAnotherCluster(IncusCluster incus, PileusCluster pileus)
            throws Exception {
        pileus.tidy();
        pileus.launch("needle", "m2");
        incus.client("profile", "create", "thimble");
        incus.client("storage", "volume", "create", "default", "bobbin", "--target", "m1");
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var window = open()) {
            // a cluster that takes connections and says nothing delays nobody
            var hanging = Endpoint.parse("https://127.0.0.1:" + silent.getLocalPort());
            window.services()
                    .book()
                    .save(
                            new SavedConnection(
                                    "dead",
                                    List.of(hanging),
                                    Optional.empty(),
                                    new IdentityChoice.Own(),
                                    ""));
            window.connect(pileus.issueTrustToken("console"), "far");
            window.connect(incus.issueTrustToken("seamstress"), "near");
            window.awaitImage("the cluster", TIMEOUT, image -> !image.groups().isEmpty());
            window.awaitImage("its server", TIMEOUT, image -> image.server().isTrusted());
            assertThat(window.image().server().environment().server()).isEqualTo("incus");
            window.click("#search");
            window.type("#search", "needle");
            await("the hit").atMost(Duration.ofSeconds(20)).until(() -> window.says("far"));
            window.photograph("search-elsewhere");
            window.type("#search", RealCluster.IMAGE);
            assertThat(window.texts("#search-hits", ".quiet-text")).contains("far");
            window.type("#search", "needle");
            window.click("#search-hits .list-cell");
            window.awaitImage(
                    "the other cluster",
                    TIMEOUT,
                    image -> image.server().environment().server().equals("pileus"));
            window.awaitSaid("needle");
            assertThat(FxThread.ask(() -> window.console().shell().selection().entity().get()))
                    .isEqualTo(Optional.of(new Entity.Instance("default", "needle")));

            window.click("#search");
            window.type("#search", "bobbin");
            await("the volume")
                    .atMost(TIMEOUT)
                    .until(() -> window.texts("#search-hits", ".quiet-text").contains("near"));
            window.type("#search", "thimble");
            window.click("#search-hits .list-cell");
            await("the profile")
                    .atMost(TIMEOUT)
                    .until(
                            () ->
                                    FxThread.ask(() ->
                                            window.console().shell().selection().entity().get()),
                            Optional.of(new Entity.Profile("default", "thimble"))::equals);
        }
        incus.client("profile", "delete", "thimble");
        incus.client("storage", "volume", "delete", "default", "bobbin");
        pileus.tidy();
    }
}
