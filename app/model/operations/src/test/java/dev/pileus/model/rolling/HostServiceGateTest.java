package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.hosts.services.RecordedHosts;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class HostServiceGateTest {
    private final FakeCluster cluster = new FakeCluster(5);
    private final RollingRequest request = FakeConsole.request(Job.REBOOT, List.of("m4", "m5"));

    @Test
    void asksBeforeEachMemberAlsoWithinAFailureDomain() {
        cluster.extras =
                scene ->
                        scene.pool("remote", "ceph")
                                .member("m4", "failure_domain", "b")
                                .member("m5", "failure_domain", "b");
        var console =
                new FakeConsole(
                        cluster, request.with(Pace.BY_FAILURE_DOMAIN).with(EvacuationMode.STOP));
        assertThat(console.reason()).contains("can do without m4 now", "Ceph could not be asked");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();

        console.answer(Choice.APPROVE);
        assertThat(console.reason()).contains("can do without m5 now");
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");

        console.answer(Choice.APPROVE);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void asksBeforeItEvacuatesAMemberThatMayNotStartAgain() {
        cluster.extras = scene -> scene.bridge("br0", Map.of("ipv4.address", "10.77.0.1/24"));

        var console = new FakeConsole(cluster, request);

        assertThat(console.reason()).contains("whether its daemon starts again");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
    }

    private void ceph(BooleanSupplier degraded) {
        cluster.extras = scene -> scene.pool("remote", "ceph");
        cluster.scripts =
                (host, script) -> {
                    if (script.contains("ok-to-stop")) {
                        assertThat(script)
                                .containsPattern("osd ok-to-stop '?" + (host.equals("m4") ? 1 : 2));
                    }
                    return new HostReply.Succeeded(
                            RecordedHosts.ceph(
                                    host,
                                    script,
                                    RecordedHosts.HEALTHY,
                                    degraded.getAsBoolean() ? 16 : 0));
                };
    }

    @Test
    void waitsForTheRecoveryEvenIfCephCouldSpareTheNextMember() {
        ceph(() -> false);
        cluster.scripts =
                (host, script) ->
                        new HostReply.Succeeded(
                                RecordedHosts.ceph(
                                        host,
                                        script,
                                        cluster.done(Step.REBOOT).isEmpty()
                                                ? RecordedHosts.HEALTHY
                                                : RecordedHosts.file("ceph-osd-down.json"),
                                        0));
        var console = new FakeConsole(cluster, request);
        assertThat(console.reason()).contains("Ceph: not recovered yet", "is down");
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");
        ceph(() -> false);
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void theLastGatewayGoesOnlyWithApproval() {
        cluster.extras =
                scene -> scene.network("n", "ovn").member("m4", "roles", List.of("ovn-chassis"));
        var console = new FakeConsole(cluster, request);
        assertThat(console.reason()).contains("no gateway is left for n");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
        console.answer(Choice.APPROVE);
        assertThat(console.reason()).contains("without m5 now");
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4");
    }

    @Test
    void stopsBeforeTheSecondMemberUntilCephHasRecovered() {
        ceph(() -> !cluster.done(Step.REBOOT).isEmpty());
        var console = new FakeConsole(cluster, request);
        assertThat(console.reason()).contains("Ceph cannot do without m5", "25 PGs");
        assertThat(console.paused().choices()).doesNotContain(Choice.APPROVE);
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");

        ceph(() -> false);
        console.answer(Choice.RESUME);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void asksCephAgainBeforeTheReboot() {
        ceph(() -> !cluster.done(Step.EVACUATE).isEmpty());
        assertThat(new FakeConsole(cluster, request).reason())
                .contains("Ceph cannot do without m4");
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void aConfirmationDoesNotCoverACephThatHangsLater() {
        cluster.extras = scene -> scene.pool("objects", "cephobject");
        var console = new FakeConsole(cluster, request);
        console.answer(Choice.APPROVE);
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.scripts =
                (host, script) ->
                        new HostReply.Succeeded(
                                RecordedHosts.ceph(host, script, RecordedHosts.HEALTHY, 124));
        assertThat(console.reason()).contains("Ceph does not answer");
        assertThat(console.paused().choices()).doesNotContain(Choice.APPROVE);
        assertThat(cluster.done(Step.REBOOT)).isEmpty();
    }

    @Test
    void aHostThatCephDoesNotListIsNoYes() {
        ceph(() -> false);
        assertThat(
                        new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m2")))
                                .reason())
                .contains("no daemon under the host name m2");
    }

    @Test
    void cephDoesNotAnswerForOvnOrAnotherCeph() {
        ceph(() -> false);
        cluster.extras =
                scene ->
                        scene.pool("p", "ceph", Map.of("ceph.cluster_name", "other"))
                                .network("n", "ovn");
        assertThat(new FakeConsole(cluster, request).reason())
                .contains("Ceph could not be asked", "No server of OVN_Northbound");
    }

    @Test
    void runsThroughIfTheStorageIsElsewhere() {
        cluster.extras =
                scene -> scene.pool("remote", "ceph", Map.of(HostStatements.POOL_KEY, "true"));
        new FakeConsole(cluster, request).finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void waitsWhileThePoolsCannotBeRead() {
        cluster.extras = scene -> scene.unread(Part.POOLS, "timeout");
        assertThat(new FakeConsole(cluster, request).paused().choices())
                .doesNotContain(Choice.APPROVE);
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();
    }
}
