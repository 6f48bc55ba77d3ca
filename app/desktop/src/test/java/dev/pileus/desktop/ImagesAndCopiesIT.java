package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.images.ImageRemotes;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.ImageServer;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Creates an instance from a catalog, and takes it through every action, in the window. Local
/// servers stand in for `images:` and `ubuntu:`.
@ExtendWith(Desktop.class)
class ImagesAndCopiesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Entity.Instance WEB = new Entity.Instance("default", "web");
    private static final String ROW = "#image-catalog .offer-name";

    @TempDir private Path settings;
    @TempDir private Path tree;

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void needsNoOtherTool(IncusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void needsNoOtherTool(LxdCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void needsNoOtherTool(PileusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    private void check(RealCluster cluster) throws Exception {
        cluster.members()
                .forEach(one ->
                        cluster.client("storage", "create", "fast", "dir", "--target", one.name()));
        cluster.client("storage", "create", "fast", "dir");
        cluster.client(
                "project",
                "create",
                "shop",
                "-c",
                "features.images=false",
                "-c",
                "features.profiles=false");
        try (var server = new ImageServer(tree);
                var window =
                        LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
            server.publishCatalog().addUbuntu();
            Map.of("images", "", "ubuntu", "/releases/")
                    .forEach((name, path) ->
                            window.imageRemotes.add(
                                    new ImageRemote(
                                            name,
                                            server.address() + path,
                                            ImageRemote.SIMPLESTREAMS,
                                            server.certificate(),
                                            "")));
            window.imageRemotes.add(
                    new ImageRemote(
                            "peer",
                            cluster.member("m1").address().toString(),
                            "lxd",
                            PemCertificates.text(List.of(cluster.clusterCertificate())),
                            ""));
            window.run("instance.create");
            window.type("#instance-name", "web");
            assertThat(server.requests()).isEmpty();
            browse(window, server);
            create(cluster, window);
            rebuild(cluster, window);
            copyAndMove(window);
            listPublicImages(cluster, window);
        }
    }

    private static void browse(LiveConsole window, ImageServer server) throws IOException {
        try (var _ = server.outage()) {
            window.type("#instance-image", "images:busybox/1");
            window.awaitSaid("You can still type an alias");
            assertThat(window.node("#wizard-next").isDisabled()).isFalse();
        }
        window.pick("#image-browse", "image-remote-images");
        window.awaitSaid("3 images for containers");
        assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        inspect(window, "instance-catalog");
    }

    private static void create(RealCluster cluster, LiveConsole window) {
        window.type("#instance-image", "ubuntu:numbat");
        if (cluster instanceof IncusCluster) {
            window.awaitSaid("its catalog is for another product");
            assertIncusRefusesUbuntu(cluster, window);
            window.type("#instance-image", "images:");
            window.click("#instance-machine");
            window.awaitSaid("4 images for virtual machines");
            window.resize(1100, 700);
            window.photographInAllLooks("instance-catalog-small");
            assertThat(window.dialogFits()).isTrue();
            window.resize(1440, 900);
            window.click("#instance-machine");
            window.type("#instance-image", "images:busy cloud");
        }
        window.awaitSaid("One image for containers");
        window.click(ROW);
        window.click("#wizard-next");
        window.awaitNotice("Created web and started it.");
        assertThat(cluster.client("config", "get", "web", "image.os").strip())
                .isEqualTo(cluster instanceof IncusCluster ? "busybox" : "ubuntu");
    }

    private static void assertIncusRefusesUbuntu(RealCluster cluster, LiveConsole window) {
        var ubuntu = new ImageRemotes(window.imageRemotes).namedIn("ubuntu:").orElseThrow();
        var body = Json.mapper().writeValueAsString(Map.of("source", ubuntu.source("24.04")));
        assertThatThrownBy(() ->
                        cluster.client(
                                "query", "--wait", "-X", "POST", "-d", body, "/1.0/instances"))
                .hasMessageMatching("(?s).*(doesn't exist|couldn't be found).*");
    }

    private static void rebuild(RealCluster cluster, LiveConsole window) {
        if (!cluster.hasExtension("instances_rebuild")) {
            awaitRunning(window);
            assertThat(
                            FxThread.ask(() ->
                                    window.console()
                                            .shell()
                                            .actions()
                                            .hindrance("instance.rebuild", WEB)))
                    .contains(Phrase.of("copies.rebuild.unsupported"));
            return;
        }
        window.act("instance.rebuild", WEB);
        window.type("#instance-image", "images:busybox/1");
        review(window);
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        inspect(window, "instance-rebuild");
        window.click("#plan-acknowledgement");
        run(window, "Rebuilt web from busybox/1.");
        assertThat(cluster.client("file", "pull", "web/etc/build", "-")).contains("default");
    }

    private static void copyAndMove(LiveConsole window) {
        window.act("instance.snapshot", WEB);
        window.type("#wizard-name", "s1");
        window.click("#wizard-next");
        window.awaitNotice("s1");

        Desktop.act(() -> window.console().shell().views().openPage(WEB, ""));
        window.awaitShown("the page", () -> window.shows("#page-more"));
        var menu = (MenuButton) window.node("#page-more");
        assertThat(
                        FxThread.ask(() ->
                                TestWindow.withSubmenus(menu.getItems())
                                        .map(MenuItem::getId)
                                        .toList()))
                .contains(
                        "menu-instance-copySnapshot",
                        "menu-instance-moveToPool",
                        "menu-instance-moveToProject",
                        "menu-instance-rebuild");
        assertThat(
                        FxThread.ask(() ->
                                menu.getItems().stream()
                                        .filter(item -> item.getText() != null)
                                        .count()))
                .isLessThanOrEqualTo(16);
        window.pick("#page-more", "menu-instance-publish");
        window.type("#publish-alias", "base");
        inspect(window, "instance-publish");
        window.choose("#copy-snapshot", "s1");
        review(window);
        run(window, "Published web/s1 as base.");

        window.act("instance.copySnapshot", WEB);
        window.type("#instance-name", "old");
        inspect(window, "instance-from-snapshot");
        review(window);
        run(window, "Created old from web/s1.");

        window.robot().push(KeyCode.CONTROL, KeyCode.K);
        Desktop.settle();
        window.robot().write("another pool");
        Desktop.settle();
        window.robot().push(KeyCode.ENTER);
        review(window);
        inspect(window, "instance-to-pool");
        run(window, "Moved web to pool fast.");

        window.act("instance.moveToProject", new Entity.Instance("default", "old"));
        review(window);
        run(window, "Moved old to project shop.");
    }

    private static void listPublicImages(RealCluster cluster, LiveConsole window) {
        cluster.client("publish", "web/s1", "--public", "--alias", "shared", "--compression=none");
        window.run("instance.create");
        window.type("#instance-image", "peer:");
        window.awaitSaid("One image for containers");
        window.awaitShown("its row", () -> window.shows(ROW));
        assertThat(window.texts("#image-catalog", ".offer-name")).containsOnly("shared");
    }

    private static void inspect(LiveConsole window, String picture) {
        window.photograph(picture);
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> window.console().shell().speak(language));
            window.assertNothingCut(".dialog-card");
        }
    }

    private static void awaitRunning(LiveConsole window) {
        window.awaitImage(
                "web runs",
                TIMEOUT,
                image -> image.instancesOf(WEB).stream().anyMatch(Instance::isRunning));
    }

    private static void review(LiveConsole window) {
        awaitRunning(window);
        window.click("#wizard-next");
        window.awaitShown("the plan", () -> window.shows("#plan-run"));
    }

    private static void run(LiveConsole window, String result) {
        window.click("#plan-run");
        window.awaitNotice(result);
    }
}
