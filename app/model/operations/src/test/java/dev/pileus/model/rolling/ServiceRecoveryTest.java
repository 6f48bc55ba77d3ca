package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.hosts.services.RecordedHosts;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Follows runs past the evacuation and the reboot of a host that a service depends on.
class ServiceRecoveryTest {
    private final FakeCluster cluster = new FakeCluster(5);
    private final RollingRequest request = FakeConsole.request(Job.REBOOT, List.of("m4", "m5"));

    @Test
    void anApprovedGatewayOutageDoesNotDelayTheRebootButMustEnd() {
        cluster.extras =
                scene -> scene.network("n", "ovn").member("m4", "roles", List.of("ovn-chassis"));
        var console = new FakeConsole(cluster, request);
        console.answer(Choice.APPROVE);
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.errors.putAll(RunSurvey.of(cluster.survey().image()).errors());
        cluster.errors.keySet().removeIf(key -> !key.contains("OVN"));

        assertThat(console.reason()).contains("No gateway for n");
        assertThat(console.paused().step()).isEqualTo(Step.SETTLE);
    }

    @Test
    void waitsUntilTheGateCommandPassesOnTheRebootedHost() {
        cluster.statements = new HostStatements(Set.of(), "in-sync", Optional.empty());
        cluster.scripts =
                (host, _) ->
                        new HostReply.Succeeded(
                                RecordedHosts.output(
                                        RecordedHosts.reply(
                                                "gate",
                                                cluster.done(Step.REBOOT).contains(host) ? 1 : 0,
                                                "")));
        var console = new FakeConsole(cluster, request);

        assertThat(console.reason()).contains("not recovered yet", "does not let m4 go down");
        assertThat(console.paused().choices()).contains(Choice.APPROVE);
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");
    }

    @Test
    void waitsForAnOsdThatCephHasMarkedOut() {
        cluster.extras = scene -> scene.pool("remote", "ceph");
        cluster.scripts =
                (host, script) -> {
                    var output = RecordedHosts.ceph(host, script, RecordedHosts.HEALTHY, 0);
                    return new HostReply.Succeeded(
                            cluster.done(Step.REBOOT).contains(host)
                                    ? output.replace("ceph-osd", "")
                                    : output);
                };

        assertThat(new FakeConsole(cluster, request).reason())
                .contains("OSDs running on m4: 0 of 1");
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");
    }
}
