package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.UpdateCommands;
import dev.pileus.model.rolling.plan.HostScript;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.text.RefusedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HostUpgradeTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private final RollingRequest request =
            RollingRequest.of(Job.UPDATE_AND_REBOOT, cluster.names, Product.INCUS);

    @Test
    void upgradesEachHostBetweenItsEvacuationAndItsReboot() {
        var run = new FakeConsole(cluster, request).finish();

        assertThat(cluster.actions)
                .containsSequence(
                        "EVACUATE m2", "COMMAND m2", "REBOOT m2", "RESTORE m2", "EVACUATE m3");
        assertThat(cluster.done(Step.COMMAND)).containsExactly("m2", "m3", "m1");
        assertThat(HostScript.of(request, run.members().getLast()).lines())
                .extracting(HostScript.Line::step)
                .containsExactly(Step.DOWNLOAD, Step.UPDATE, Step.COMMAND, Step.REBOOT);
    }

    @ParameterizedTest
    @EnumSource(names = {"UPDATE", "REBOOT"})
    void upgradesNoHostInOtherJobs(Job job) {
        new FakeConsole(cluster, RollingRequest.of(job, cluster.names, Product.INCUS)).finish();

        assertThat(cluster.done(Step.COMMAND)).isEmpty();
    }

    @Test
    void resumesARunWithOneUpdateCommandWithoutAnUpgrade() {
        var console =
                new FakeConsole(
                        cluster,
                        request.with(
                                request.commands()
                                        .withUpdate("mine")
                                        .withCommand("of an earlier run")));
        console.until(_ -> cluster.actions.contains("EVACUATE m2"));
        console.reopen();
        console.finish();

        assertThat(cluster.done(Step.COMMAND)).isEmpty();
        assertThat(cluster.done(Step.REBOOT)).hasSize(3);
    }

    @Test
    void restoresWithoutARebootWhenAFailedUpgradeIsSkipped() {
        cluster.exitCodes.put("COMMAND m2", 100);
        var console = new FakeConsole(cluster, request);
        console.answer(Choice.SKIP);
        console.finish();

        assertThat(cluster.done(Step.REBOOT)).containsExactly("m3", "m1");
        assertThat(cluster.evacuated).isEmpty();
    }

    @Test
    void neitherRebootsNorRestoresWhileASkippedUpgradeMayRun() {
        var console = new FakeConsole(cluster, request);
        console.until(_ -> cluster.actions.contains("COMMAND m2"));
        cluster.withoutSsh.add("m2");
        console.answer(Choice.SKIP);
        cluster.withoutSsh.clear();
        console.idle();

        assertThat(cluster.actions).doesNotContain("REBOOT m2", "RESTORE m2");
    }

    @Test
    void checksTheQuorumAgainAfterTheUpgrade() {
        var console = new FakeConsole(cluster, request);
        console.until(_ -> cluster.actions.contains("COMMAND m2"));
        cluster.down.add("m3");

        assertThat(console.reason()).contains("only 1 of 3 voters");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void letsTheUpgradeBeCorrectedButNotRemoved() {
        var console = new FakeConsole(cluster, request.asking(true));
        console.paused();
        var commands = request.commands();

        assertThatThrownBy(() ->
                        Decisions.amend(
                                console.context(), request.access(), commands.withUpdate("mine")))
                .isInstanceOf(RefusedException.class);
        Decisions.amend(
                console.context(),
                request.access(),
                commands.withUpdate(new UpdateCommands("mine", "one\ntwo").text()));
        assertThat(console.run().request().template(Step.UPDATE)).isEqualTo("mine");
        assertThat(console.run().request().template(Step.COMMAND)).isEqualTo("one\ntwo");
    }
}
