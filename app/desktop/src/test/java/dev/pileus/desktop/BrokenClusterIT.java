package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SeparateHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.ListView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Starts a new console on a cluster without a quorum, and follows what its window says.
@ExtendWith(Desktop.class)
class BrokenClusterIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir private Path settings;
    @TempDir private Path backups;

    @Test
    @RealHosts
    @InIsolatedNetwork
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void bringsAVoterBackOnIncus() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.INCUS)) {
            var first = hosts.host("srv-a");
            first.incus("launch", "busybox", "web", "--target=srv-a").output();
            first.incus("init", "busybox", "mail", "--target=srv-b").output();
            first.incus("launch", "busybox", "db", "--target=srv-c").output();
            recordAndBackUp(first.incus("config", "trust", "add", "console").output(), 3);
            hosts.host("srv-c").run("systemctl", "stop", BareDaemon.INCUS.unit());
            hosts.host("srv-b").powerOff();
            await("the leader steps down")
                    .atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThatThrownBy(first.incus("cluster", "list")::output));

            try (var window = reopen()) {
                window.awaitSaid("srv-b, srv-c are down");
                assertThat(window.saidIn("#card-srv-c"))
                        .contains("db")
                        .anyMatch(text -> text.startsWith("was running · backup"));
                showsRecords(window, "srv-b, srv-c");

                window.click("#card-srv-c .card-why");
                window.click("#diagnosis-hosts");
                window.click("#rolling-way-ssh");
                window.type("#rolling-destination", hosts.destination("{address}"));
                window.click("#wizard-next");
                window.awaitSaid("The host access works for 2 of 3 members.");
                window.click("#wizard-cancel");
                window.awaitSaid("Start the daemon on srv-c.");
                window.click("#diagnosis-log-toggle");
                window.photograph("broken-cause");
                window.click("#diagnosis-close");
                assertThat(window.saidIn("#card-srv-b"))
                        .anyMatch(text -> text.startsWith("The host does not answer"));
                assertThat(window.saidIn("#outage-main")).contains("Bring srv-c back…");
                photographForTheGuide(window);

                window.click("#outage-main");
                window.awaitClickable("#plan-cancel");
                window.photograph("broken-plan");
                if (window.shows("#plan-acknowledgement")) {
                    window.click("#plan-acknowledgement");
                }
                window.click("#plan-run");
                window.awaitNotice("Started the daemon of srv-c.");
                awaitLiveMap(window);
                window.awaitCondition("srv-b", MemberStatus.OFFLINE);
                window.click("#card-srv-b .card-why");
                window.awaitSaid("Check that the host of srv-b is on");
            }
        }
    }

    @Test
    @RealPileus
    void opensWithoutAQuorumOnOurEngine(@OwnCluster PileusCluster cluster) throws Exception {
        cluster.client("init", RealCluster.IMAGE, "db", "--target=m2");
        recordAndBackUp(cluster.client("config", "trust", "add", "console"), 1);
        findsTheHostAccessOfASocketUnanswered(cluster.socket("m1"));
        cluster.killDaemon("m2");
        cluster.killDaemon("m3");

        try (var window = reopen()) {
            window.awaitSaid("m2, m3 are down");
            window.awaitSaid("was stopped · backup");
            window.photograph("broken-engine");
            showsRecords(window, "m2, m3");
        }

        cluster.killDaemon("m1");
        try (var window = reopen()) {
            window.awaitSaid("m1, m2, m3 are down");
            window.awaitSaid("was stopped · backup");
            showsRecords(window, "m1, m2, m3");

            cluster.launchDaemon("m1");
            cluster.startDaemon("m2");
            awaitLiveMap(window);
        }
    }

    private void findsTheHostAccessOfASocketUnanswered(Path socket) throws IOException {
        var home = settings.resolve("other");
        var clock = Clock.systemUTC();
        var connector = ConnectServices.in(home, clock).connector();
        var saved =
                new SavedConnection(
                        "socket",
                        List.of(new Endpoint.Unix(socket)),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        try (var answered = ((Opening.Opened) connector.open(saved)).cluster();
                var unanswered = ((Opening.Opened) connector.openUnanswered(saved)).cluster()) {
            var hosts = new SavedHosts(answered, home);
            hosts.save(hosts.settings());

            assertThat(new SavedHosts(unanswered, home).saved()).contains(hosts.settings());
        }
    }

    private LiveConsole open() throws IOException {
        return new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()));
    }

    private LiveConsole reopen() throws IOException {
        Files.writeString(
                settings.resolve("settings.json"), "{\"cluster\": {\"last\": \"saved:lab\"}}");
        var window = open();
        Desktop.act(window.console()::reopen);
        return window;
    }

    private void recordAndBackUp(String printedToken, int instances) throws IOException {
        try (var window = open()) {
            window.connect(printedToken.lines().toList().getLast(), "lab");
            window.awaitImage(
                    "three voters",
                    PATIENCE,
                    image -> image.instances().size() == instances && image.voters().size() == 3);
            window.run("backups.do.run");
            window.type("#backup-folder", backups.toString());
            window.click("#wizard-next");
            window.awaitClickable("#plan-cancel");
            if (window.shows("#plan-acknowledgement")) {
                window.click("#plan-acknowledgement");
            }
            window.click("#plan-run");
            window.awaitNotice("is complete");
        }
    }

    private void showsRecords(LiveConsole window, String voters) {
        window.click("#nav-history");
        window.awaitShown(
                "entries",
                () ->
                        FxThread.ask(() ->
                                !((ListView<?>) window.node("#history-entries"))
                                        .getItems()
                                        .isEmpty()));
        window.click("#nav-backups");
        window.awaitSaid(backups.toString());
        window.awaitSaid("Complete");
        assertThat(window.shows("#backups-begin")).isFalse();
        window.photograph("broken-backups");
        window.click("#nav-health");
        window.awaitSaid(voters + ".");
        window.photograph("broken-health");
        window.click(".finding-NO_SPARE_VOTE .health-remedy");
        window.click("#diagnosis-close");
        window.click("#nav-map");
    }

    private static void photographForTheGuide(LiveConsole window) {
        var shell = window.console().shell();
        Desktop.act(() -> shell.activityOpen().set(false));
        window.resize(1280, 720);
        for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
            Desktop.act(() -> shell.speak(language));
            Desktop.photograph(window.scene(), "no-cluster-" + language.code());
        }
    }

    private static void awaitLiveMap(LiveConsole window) {
        window.awaitImage("the quorum", PATIENCE, image -> Quorum.of(image).holds());
        window.awaitShown(
                "the live map",
                () -> !window.shows("#outage-banner") && !window.shows("#map-date"));
        window.click("#nav-history");
        window.awaitSaid("Recorded on this computer");
        window.click("#nav-map");
    }
}
