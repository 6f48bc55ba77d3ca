package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Product;
import dev.pileus.client.Endpoint;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.history.ClusterRecording;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.RollingRunner;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The views during a rolling reboot and after a repair. A reboot restarts only the daemon.
@RealIncus
@ExtendWith(Desktop.class)
class OwnWorkIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final ClusterOptions THREE =
            ClusterOptions.size(3).offlineThreshold(ClusterOptions.SHORTEST_OFFLINE_THRESHOLD);

    @TempDir private Path directory;

    @Test
    void showsTheRunOfAnotherConsoleAndItsOwn() throws Exception {
        try (var cluster = IncusCluster.start(THREE);
                var hosts = new LoopbackHosts(cluster);
                var window = new LiveConsole(directory);
                var other = connect(cluster)) {
            var own = connect(cluster);
            window.show(own);
            hosts.keepAway("m2");
            try (var runner = reboot(other, hosts, "m2")) {
                window.awaitImage(
                        "m2 is silent",
                        TIMEOUT,
                        image -> image.member("m2").filter(MemberImage::isSilent).isPresent());
                window.clickCard("m2");
                window.awaitSaid("Not during the rolling maintenance: m2 rebooting, 1 of 1.");
                window.photographInAllLooks("own-work-run-map");
                assertThat(window.shows("#rolling-pill")).isTrue();
                assertThat(window.shows("#nav-members .pill")).isFalse();
                window.click("#nav-health");
                window.awaitSaid("m2 is in a rolling maintenance");
                window.photograph("own-work-run-health");

                closeConsole(runner);
                window.awaitSaid("rebooting (paused)");
                window.awaitClickable("#nav-members .pill");
                assertThat(RunProgress.lockIn(window.image()).orElseThrow().description())
                        .isNotEmpty();
                hosts.bringBack("m2");
                runner.resume();
                finish(runner);
            }
            try (var runner = reboot(own, hosts, "m3")) {
                finish(runner);
            }
            window.click("#nav-history");
            window.awaitSaid("Rolling maintenance finished");
            window.photograph("own-work-run-history");
            assertThat(history(window))
                    .containsSubsequence(
                            "Rolling maintenance: m2 rebooting, 1 of 1",
                            "m2 stopped answering",
                            "m2 answers again",
                            "Reboot done: m3")
                    .containsOnlyOnce("Rolling maintenance: m3 rebooting, 1 of 1")
                    .noneMatch(title -> title.contains(RunProgress.PROFILE));
        }
    }

    @Test
    void offersOnlyTheRemovalOfMembersThatARepairLeftOut() throws Exception {
        try (var cluster = IncusCluster.start(THREE);
                var window = new LiveConsole(directory)) {
            cluster.client("cluster", "evacuate", "m3", "--force");
            var connection = connect(cluster);
            window.show(connection);
            window.awaitImage("all is read", TIMEOUT, ClusterRecording::canStart);
            await().atMost(TIMEOUT)
                    .until(() ->
                            !new HistoryFolder(directory).of(window.image()).periods().isEmpty());
            var twice =
                    Planner.plan(
                            new DefinitionChange.CreateProfile("default", "twice", ""),
                            PlanFacts.of(window.image(), ""));
            cluster.client("profile", "create", "twice");
            assertThatThrownBy(() -> PlanRunner.of(connection).runOrThrow(twice, Consent.to(twice)))
                    .hasMessageContaining("exists");

            repairWithoutTheOthers(window, cluster);

            window.awaitImage(
                    "both are left out",
                    TIMEOUT,
                    image ->
                            image.members().stream()
                                            .filter(one -> one.isSilent() && OwnWork.isLeftOut(one))
                                            .count()
                                    == 2);
            window.dismissNotices();
            window.clickCard("m3");
            window.awaitSaid("A repair of the database left m3 out.");
            window.photograph("own-work-repair-map");
            assertThat(window.says("start it first")).isFalse();
            window.click("#nav-health");
            window.awaitSaid("Replace or remove m2");
            window.photograph("own-work-repair-health");
            assertThat(window.says("and bring it back")).isFalse();
            assertThat(window.says("at least three members are online")).isFalse();
            window.click("#nav-history");
            window.awaitSaid("Cluster repair");
            window.photograph("own-work-repair-history");
            assertThat(history(window))
                    .contains("Cluster repair · Go on with the copy of m1")
                    .anyMatch(title -> title.matches("Failed: .*twice"));
            window.click("#nav-health");
            window.awaitSaid("Replace or remove m3");
            window.robot().clickOn("Replace or remove m3");
            window.click("#plan-acknowledgement");
            window.click("#plan-run");
            window.awaitImage("m3 is removed", TIMEOUT, image -> image.member("m3").isEmpty());
        }
    }

    private void repairWithoutTheOthers(LiveConsole window, IncusCluster cluster) {
        cluster.members().forEach(member -> cluster.killDaemon(member.name()));
        var started = directory.resolve("started");
        window.awaitImage(
                "the outage",
                Duration.ofMinutes(2),
                image -> image.link() instanceof Link.Interrupted);
        window.run("cluster.repair");
        window.choose("#repair-member", "m1");
        window.type("#repair-directory", cluster.member("m1").stateDir().toString());
        window.tick("#repair-show-commands");
        window.type("#repair-admin", cluster.clientProgram() + " admin");
        window.type("#repair-stop", "true");
        window.type("#repair-start", "touch " + started);
        window.click("#wizard-next");
        window.click("#repair-survivor");
        window.click("#wizard-next");
        window.click("#plan-acknowledgement");
        window.click("#plan-run");
        await().atMost(TIMEOUT).until(() -> Files.exists(started));
        var open =
                FxThread.ask(() ->
                        window.console().current().orElseThrow().context().shell().activityOpen());
        assertThat(FxThread.<Boolean>ask(open::get)).isTrue();
        Desktop.act(() -> open.set(false));
        window.click("#nav-map");
        window.awaitSaid("Do not start the lost members");
        window.photograph("own-work-repair-running");
        cluster.launchDaemon("m1");
        window.awaitNotice("The database works again");
    }

    private RollingRunner reboot(ClusterConnection connection, LoopbackHosts hosts, String member) {
        var request =
                RollingRequest.of(RollingRequest.Job.REBOOT, List.of(member), Product.INCUS)
                        .with(
                                new HostCommands(
                                        hosts.stateDirectory(),
                                        "",
                                        "",
                                        "",
                                        hosts.reboot(),
                                        hosts.bootId(),
                                        ""))
                        .with(HostAccess.ssh(hosts.destination()))
                        .with(
                                new RollingRequest.Limits(
                                        TIMEOUT,
                                        TIMEOUT,
                                        TIMEOUT,
                                        Duration.ZERO,
                                        Duration.ofSeconds(1)));
        var runner = RollingRunner.of(connection, directory.resolve(member), Clock.systemUTC());
        runner.start(
                await().atMost(TIMEOUT).until(() -> runner.plan(request), RollingPlan::canStart),
                false);
        return runner;
    }

    private static void closeConsole(RollingRunner runner) {
        runner.close();
    }

    private static void finish(RollingRunner runner) {
        await().atMost(TIMEOUT).until(() -> runner.state().orElseThrow(), RunState::hasEnded);
    }

    private ClusterConnection connect(IncusCluster cluster) throws IOException {
        var saved =
                new SavedConnection(
                        "test",
                        List.of(new Endpoint.Unix(cluster.socket("m1"))),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        return ((Opening.Opened)
                        ConnectServices.in(directory, Clock.systemUTC()).connector().open(saved))
                .cluster();
    }

    private List<String> history(LiveConsole window) throws HistoryFault {
        return new HistoryFolder(directory)
                .of(window.image()).find(HistoryQuery.ALL, 500).reversed().stream()
                        .map(entry -> EntryTexts.title(entry).in(ENGLISH))
                        .toList();
    }
}
