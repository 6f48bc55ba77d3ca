package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Changes of volumes and instances that the user stops, or whose member dies, lose nothing and can
/// be tried again.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class InterruptedChangesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;

    @Test
    void volumesSurviveOnIncus(IncusCluster incus) throws Exception {
        volumesSurvive(incus);
    }

    @Test
    void volumesSurviveOnPileus(PileusCluster pileus) throws Exception {
        volumesSurvive(pileus);
    }

    @Test
    void instancesOfADeadMemberAreTriedAgainOnIncus(IncusCluster incus) throws Exception {
        instancesAreTriedAgain(incus);
    }

    @Test
    void instancesOfADeadMemberAreTriedAgainOnPileus(PileusCluster pileus) throws Exception {
        instancesAreTriedAgain(pileus);
    }

    private void volumesSurvive(RealCluster cluster) throws Exception {
        cluster.tidy();
        var target = follower(cluster);
        cluster.client("storage", "volume", "create", "default", "books", "--target", "m1");
        Files.writeString(ledger(cluster, "m1"), "kept");
        try (var window =
                LiveConsole.on(
                        cluster, settings, image -> !image.definitions().pools().isEmpty())) {
            Desktop.act(() ->
                    window.console().shell().selection().select(new Entity.StoragePool("default")));
            window.openTab("volumes");
            stop("copy", window, cluster, target);
            stop("move", window, cluster, target);

            prepare("move", window, target);
            var run = review(window, cluster);
            cluster.pause(target);
            window.click(run);
            window.awaitClickable("#cancel-work");
            cluster.killDaemon(target);
            window.awaitNotice("“books” was not moved.");
            assertThat(ledger(cluster, "m1")).hasContent("kept");

            window.revive(cluster, target);
            window.tryTheRestAgain();
            window.awaitNotice("Moved “books” to " + target + ".");
            assertThat(volumes(cluster)).containsExactly("books," + target);
            assertThat(ledger(cluster, target)).hasContent("kept");
        }
        cluster.client("storage", "volume", "delete", "default", "books");
    }

    /// Returns the button that runs a move, after opening the plan that warns of rsync on Incus.
    private static String review(LiveConsole window, RealCluster cluster) {
        window.awaitSaid("It will be copied with its snapshots");
        if (cluster instanceof PileusCluster) {
            return "#wizard-next";
        }
        window.click("#wizard-next");
        window.awaitClickable("#plan-run");
        return "#plan-run";
    }

    private static void stop(String change, LiveConsole window, RealCluster cluster, String target)
            throws IOException {
        prepare(change, window, target);
        var run = change.equals("move") ? review(window, cluster) : "#wizard-next";
        try (var _ = cluster.pause(target)) {
            window.click(run);
            assertThat(hindrances(window))
                    .containsOnly(Optional.of(Phrase.of("definitions.volumes.busy")));
            window.click("#cancel-work");
        }
        window.awaitNotice("You have stopped it.");
        assertThat(volumes(cluster)).containsExactly("books,m1");
        assertThat(ledger(cluster, "m1")).hasContent("kept");
        window.dismissNotices();
        await("the list without the copy")
                .atMost(TIMEOUT)
                .until(() -> !window.says(target + " · not in use"));
    }

    /// Returns what keeps each action from the volume.
    private static List<Optional<Phrase>> hindrances(LiveConsole window) {
        var volume = new Entity.Volume("default", "default", "books", "m1");
        var actions = window.console().shell().actions();
        return FxThread.ask(() ->
                actions.offeredFor(volume).stream()
                        .map(action -> action.hindrance(volume))
                        .toList());
    }

    private static void prepare(String change, LiveConsole window, String target) {
        window.pick("#volume-books", "menu-volume-" + change);
        window.choose("#volume-target", target);
    }

    private void instancesAreTriedAgain(RealCluster cluster) throws Exception {
        cluster.tidy();
        var home = follower(cluster);
        cluster.launch("web", home);
        var pid = cluster.client("list", "web", "-f", "csv", "-c", "p");
        try (var window =
                LiveConsole.on(cluster, settings, image -> !image.instances().isEmpty())) {
            window.act("instance.restart", WEB);
            window.awaitClickable("#plan-run");
            cluster.pause(home);
            window.click("#plan-run");
            window.awaitClickable("#cancel-work");
            cluster.killDaemon(home);
            window.awaitNotice("web did not restart.");
            window.revive(cluster, home);
            window.tryTheRestAgain();
            window.awaitNotice("Restarted web.");
            assertThat(cluster.client("list", "web", "-f", "csv", "-c", "p"))
                    .isNotEmpty()
                    .isNotEqualTo(pid);

            window.dismissNotices();
            cluster.client("stop", "--force", "web");
            window.act("instance.copy", WEB);
            window.type("#instance-name", "twin");
            cluster.killDaemon(home);
            // While the member is listed as Online, Incus may hold the request until it times out.
            cluster.awaitStatus(home, MemberStatus.OFFLINE);
            window.click("#wizard-next");
            window.awaitNotice("twin was not created.");
            window.revive(cluster, home);
            window.tryTheRestAgain();
            window.awaitNotice("Created twin");
            assertThat(cluster.client("list", "-f", "csv", "-c", "n").lines())
                    .containsExactly("twin", "web");
        }
    }

    /// A member without which the console and the database go on.
    private static String follower(RealCluster cluster) {
        return cluster.clusterMember("m2").isLeader() ? "m3" : "m2";
    }

    private static List<String> volumes(RealCluster cluster) {
        return cluster.client("storage", "volume", "list", "default", "-f", "csv", "-c", "nL")
                .lines()
                .filter(line -> line.startsWith("books"))
                .toList();
    }

    private static Path ledger(RealCluster cluster, String member) {
        return cluster.member(member)
                .stateDir()
                .resolve("storage-pools/default/custom/default_books/ledger");
    }
}
