package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshProblem;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunMachineTest {
    private final FakeCluster cluster = new FakeCluster(6);

    private FakeConsole start(Job job, String... members) {
        return new FakeConsole(
                cluster,
                FakeConsole.request(job, members.length == 0 ? cluster.names : List.of(members)));
    }

    private void until(FakeConsole console, String action) {
        console.until(_ -> cluster.actions.contains(action));
    }

    @Test
    void updatesAllBeforeItEvacuatesAndRebootsSparesFirstAndTheLeaderLast() {
        var run = start(Job.UPDATE_AND_REBOOT).finish();

        assertThat(cluster.actions.stream().map(one -> one.split(" ", 2)[0]).distinct())
                .containsExactly("BACKUP", "DOWNLOAD", "UPDATE", "EVACUATE", "REBOOT", "RESTORE");
        assertThat(cluster.actions.subList(1, 13)).noneMatch(one -> one.startsWith("EVACUATE"));
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m6", "m4", "m5", "m2", "m3", "m1");
        assertThat(run.versions().oneVersion()).contains("7.0.2");
    }

    @Test
    void anEngineOfAnUnnumberedReleaseIsBehindAndAnotherBuildIsNot() {
        cluster.names.forEach(name -> cluster.versions.put(name, "0.5.0+11111111"));
        cluster.versions.put("m2", "0.1.0-SNAPSHOT+92f43582");
        cluster.versions.put("m3", "0.5.0+99999999");

        var run = start(Job.REBOOT).finish();

        assertThat(VersionReader.read(cluster, run.members()).members(VersionBoard.Standing.BEHIND))
                .containsExactly("m2");
    }

    @Test
    void keepsTheLeaderLastWhenLeadershipMoves() {
        var console = start(Job.REBOOT);
        until(console, "REBOOT m5");

        cluster.leader = "m2";

        assertThat(Names.ofMembers(console.finish().members()))
                .isEqualTo(cluster.done(Step.REBOOT))
                .endsWith("m1", "m3", "m2");
    }

    @Test
    void leavesAMemberEvacuatedThatWasSoBefore() {
        cluster.evacuated.add("m4");

        start(Job.REBOOT, "m4", "m2").finish();

        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m2");
        assertThat(cluster.evacuated).containsExactly("m4");
    }

    @Test
    void doesNotRebootWhenAVoterFailsDuringTheEvacuation() {
        var console = start(Job.REBOOT, "m2");
        until(console, "EVACUATE m2");
        cluster.down.add("m3");

        assertThat(console.reason()).contains("Without m2, only 1 of 3 voters");
        assertThat(console.paused().choices()).doesNotContain(Choice.APPROVE);
        assertThat(FakeConsole.texts(console.run().leftBehind())).contains("Left evacuated", "m2");

        cluster.boot("m3");
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m2");
    }

    @Test
    void doesNotRebootAMemberOnWhichAnInstanceRuns() {
        var console = start(Job.REBOOT, "m4");
        until(console, "EVACUATE m4");
        cluster.extras = scene -> scene.running("m4", "late");

        assertThat(console.reason()).contains("Not stopped on m4: late");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void pausesForANewErrorUntilItIsAccepted() {
        cluster.errors.put("old", Phrase.verbatim("Old trouble"));
        var console = start(Job.REBOOT, "m4");
        until(console, "EVACUATE m4");
        cluster.errors.put("new", Phrase.verbatim("Pool is full"));

        assertThat(console.reason()).contains("Pool is full").doesNotContain("Old trouble");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();

        console.answer(Choice.APPROVE);
        console.finish();
    }

    @Test
    void pausesBeforeAnEvacuationThatWouldDeleteANewInstance() {
        var console = start(Job.REBOOT, "m4");
        cluster.extras = scene -> scene.add(Guest.running("scratch").on("m4").passing());

        assertThat(console.paused().kind()).isEqualTo(Hold.Kind.CAUTION);
        assertThat(console.reason()).contains("scratch");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
    }

    @Test
    void waitsForAMemberThatStaysAwayAndGoesOnWhenItReturns() {
        cluster.staysAway.add("m2");
        var console = start(Job.REBOOT, "m2", "m3");

        assertThat(console.reason()).contains("Not back", "m2");
        console.idle();
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m2");

        cluster.boot("m2");
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m2", "m3");
    }

    @Test
    void takesNoSecondVoterAfterOneWasGivenUp() {
        cluster.staysAway.add("m2");
        var console = start(Job.REBOOT, "m2", "m3");
        console.answer(Choice.SKIP);

        assertThat(console.reason()).contains("Without m3, only 1 of 3 voters");
        assertThat(FakeConsole.texts(console.run().leftBehind()))
                .contains("The reboot of m2 is not proven");
        assertThat(cluster.done(Step.RESTORE)).isEmpty();
    }

    @Test
    void runsAFailedRebootAgainOnlyWhenTold() {
        cluster.exitCodes.put("REBOOT m4", 1);
        var console = start(Job.REBOOT, "m4");
        assertThat(console.reason()).contains("Reboot failed on m4", "Exit code 1. broken");
        console.idle();
        assertThat(cluster.done(Step.REBOOT)).hasSize(1);

        cluster.exitCodes.clear();
        console.answer(Choice.RETRY);
        console.finish();

        assertThat(cluster.done(Step.REBOOT)).hasSize(2);
    }

    @Test
    void retriesNoRebootThatHasHappenedMeanwhile() {
        cluster.exitCodes.put("REBOOT m4", 1);
        var console = start(Job.REBOOT, "m4");
        console.paused();
        cluster.boot("m4");

        console.answer(Choice.RETRY);
        console.finish();

        assertThat(cluster.done(Step.REBOOT)).hasSize(1);
    }

    @Test
    void neverRebootsAfterAFailedEvacuation() {
        cluster.exitCodes.put("EVACUATE m4", 1);
        var console = start(Job.REBOOT, "m4");
        assertThat(console.reason()).contains("Evacuation failed on m4", "disk full");

        console.answer(Choice.SKIP);

        assertThat(console.finish().leftBehind()).isEmpty();
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void startsNothingWhileOneHostCannotBeReached() {
        cluster.withoutSsh.add("m5");

        assertThat(start(Job.UPDATE).reason()).contains("m5", "no route");
        assertThat(cluster.actions).isEmpty();
    }

    @Test
    void repeatsOnlyTheFailedUpdateAndOffersNoWayAroundIt() {
        cluster.exitCodes.put("UPDATE m3", 100);
        var console = start(Job.UPDATE);
        assertThat(console.paused().choices()).doesNotContain(Choice.SKIP);
        assertThat(FakeConsole.texts(console.run().leftBehind())).contains("The update has begun");
        var board = VersionReader.read(cluster, console.run().members());
        assertThat(board.members(VersionBoard.Standing.BEHIND)).containsExactly("m3");
        assertThat(board.members(VersionBoard.Standing.WAITING)).hasSize(5);

        cluster.exitCodes.clear();
        console.answer(Choice.RETRY);
        console.finish();

        assertThat(cluster.done(Step.UPDATE)).hasSize(7).endsWith("m3");
    }

    @Test
    void evaluatesTheGatesAgainWhenAnUpdateHasFailedEverywhere() {
        cluster.names.forEach(name -> cluster.exitCodes.put("UPDATE " + name, 100));
        var console = start(Job.UPDATE);
        console.paused();
        cluster.evacuated.add("m6");

        console.answer(Choice.RETRY);

        assertThat(console.reason()).contains("Restore m6 before the update");
        assertThat(cluster.done(Step.UPDATE)).hasSize(6);
    }

    @Test
    void endsAnUpdateOnlyWhenTheClusterListsEveryMemberAgain() {
        var console = start(Job.UPDATE);
        until(console, "UPDATE m1");
        cluster.extras = scene -> scene.status("Offline", "m5");

        assertThat(console.reason()).contains("not in service: m5");
        assertThat(console.run().versions().oneVersion()).contains("7.0.2");
    }

    @Test
    void doesNotUpdateWhenAMemberWasEvacuatedDuringTheDownload() {
        var console = start(Job.UPDATE);
        until(console, "DOWNLOAD m1");
        cluster.evacuated.add("m6");

        assertThat(console.reason()).contains("Restore m6 before the update");
        assertThat(console.paused().choices()).containsExactly(Choice.RESUME);
        assertThat(cluster.done(Step.UPDATE)).isEmpty();
    }

    @Test
    void finishesTheTurnBeforeARequestedPause() {
        var console = start(Job.REBOOT, "m4", "m2");
        until(console, "EVACUATE m4");
        console.context().journal().save(draft -> draft.pauseRequested(true));

        assertThat(console.paused().kind()).isEqualTo(Hold.Kind.REQUESTED);
        assertThat(cluster.actions).endsWith("RESTORE m4");

        console.answer(Choice.RESUME);
        console.finish();
    }

    @Test
    void appliesAnApprovalOnlyToTheMemberThatItWasGivenFor() {
        var console =
                new FakeConsole(
                        cluster, FakeConsole.request(Job.REBOOT, List.of("m4", "m2")).asking(true));
        var first = console.paused();
        console.answer(Choice.APPROVE);

        assertThat(console.paused().members()).containsExactly("m2");
        assertThat(Decisions.answer(console.context(), first, Choice.APPROVE)).isFalse();
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");
    }

    @Test
    void obeysMarksThatAreSetDuringTheRun() {
        var console = start(Job.REBOOT, "m4");
        until(console, "EVACUATE m4");
        cluster.mark = new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, true);
        assertThat(console.paused().choices()).doesNotContain(Choice.APPROVE);

        cluster.mark = new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false);
        console.answer(Choice.RESUME);
        console.paused();
        assertThat(cluster.done(Step.REBOOT)).isEmpty();

        console.answer(Choice.APPROVE);
        console.finish();
    }

    @Test
    void pausesWhenAnotherConsoleHasTakenTheCluster() {
        var console = start(Job.REBOOT, "m4");
        until(console, "EVACUATE m4");
        cluster.marker = Optional.of(new RunMarker("other", "you@there", Optional.empty()));
        assertThat(console.reason()).contains("you@there");
        assertThat(console.paused().choices()).doesNotContain(Choice.APPROVE);

        cluster.marker = Optional.empty();
        console.answer(Choice.RESUME);
        assertThat(console.reason()).contains("was released");
        console.answer(Choice.APPROVE);
        console.finish();
    }

    @Test
    void withdrawsTheInstructionToRebootWhileAGateIsClosed() {
        var console = byHand("m2");
        assertThat(console.paused().commands()).containsExactly(Map.entry("m2", "restart m2"));
        assertThat(console.paused().choices()).doesNotContain(Choice.CONFIRM);

        cluster.down.add("m3");
        console.idle();
        assertThat(console.reason()).startsWith("Do not reboot m2 now");
        assertThat(console.paused().commands()).isEmpty();

        cluster.boot("m3");
        cluster.reboot("m2");
        console.finish();
        assertThat(cluster.actions).containsExactly("EVACUATE m2", "RESTORE m2");
    }

    @Test
    void asksForAConfirmationWhereNoUptimeProvesTheReboot() {
        cluster.tellsUptime = false;
        var console = byHand("m4");
        assertThat(console.paused().choices()).doesNotContain(Choice.CONFIRM);

        cluster.reboot("m4");
        console.idle();

        assertThat(console.reason()).contains("cannot prove");
        assertThat(cluster.done(Step.RESTORE)).isEmpty();
        console.answer(Choice.CONFIRM);
        console.finish();
    }

    @Test
    void takesABrokenTunnelNeitherForSilenceNorForARestart() {
        cluster.tellsUptime = false;
        var console = byHand("m4");
        console.paused();

        cluster.tunnel =
                Optional.of(
                        new SshProblem(
                                SshProblem.Kind.TUNNEL_BROKEN,
                                SshHost.parse("gate"),
                                "Connection refused"));
        console.until(run -> run.waiting().isPresent());
        assertThat(console.run().waiting().orElseThrow().gates())
                .map(gate -> FakeConsole.ENGLISH.text(gate.text()))
                .singleElement()
                .asString()
                .contains("tunnel through gate is broken", "m4 is unknown");

        cluster.tunnel = Optional.empty();
        console.idle();
        assertThat(console.paused().choices()).doesNotContain(Choice.CONFIRM);
    }

    @Test
    void keepsTheBootIdCommandWhileARebootIsUnproven() {
        cluster.staysAway.add("m4");
        var console = start(Job.REBOOT, "m4");
        console.paused();
        var request = console.run().request();

        assertThatThrownBy(() ->
                        Decisions.amend(
                                console.context(),
                                request.access(),
                                request.commands().withBootId("other")))
                .hasMessageContaining("under way on m4");
        assertThat(
                        Decisions.amend(
                                console.context(),
                                request.access(),
                                request.commands().withReboot("other")))
                .isTrue();
    }

    private FakeConsole byHand(String member) {
        var request = FakeConsole.request(Job.REBOOT, List.of(member));
        return new FakeConsole(
                cluster, request.with(HostAccess.BY_HAND).with(request.commands().withBackup("")));
    }
}
