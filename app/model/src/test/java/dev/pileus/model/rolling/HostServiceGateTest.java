package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.plan.EvacuationMode;
import dev.pileus.model.plan.internal.HostService;
import dev.pileus.model.rolling.Hold.Choice;
import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.rolling.RollingRequest.Job;
import dev.pileus.model.rolling.RollingRequest.Pace;
import dev.pileus.model.store.UnreadPart.Part;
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
        assertThat(console.reason()).contains("can do without m4 now", "Ceph may run");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();

        console.answer(Choice.APPROVE);
        assertThat(console.reason()).contains("can do without m5 now");
        assertThat(cluster.done(Step.EVACUATE)).containsExactly("m4");

        console.answer(Choice.APPROVE);
        console.finish();
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    /// Answers as Ceph 16.2.15 was recorded to, with other host names.
    private void ceph(BooleanSupplier degraded) {
        cluster.extras = scene -> scene.pool("remote", "ceph");
        var nodes =
                """
                {"mon":{"m1":["a"]},"osd":{"m1":[0],"m4":[1],"m5":[2]},"mds":{"m1":["a"]},"mgr":{"m1":["a"]}}\
                """;
        var busy =
                "Error EBUSY: unsafe to stop osd(s) at this time (25 PGs are or would become offline)";
        cluster.scripts =
                (host, script) -> {
                    if (script.contains("node ls")) {
                        return reply(0, host, nodes);
                    }
                    assertThat(script)
                            .containsPattern("osd ok-to-stop '?" + (host.equals("m4") ? 1 : 2));
                    return degraded.getAsBoolean() ? reply(16, host, busy) : reply(0, host, "");
                };
    }

    private static HostRunner.Reply reply(int code, String host, String said) {
        return new HostRunner.Reply.Fine(
                "Welcome\npileus-ceph %d %s.example\n%s\npileus-ceph end"
                        .formatted(code, host, said));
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
        ceph(() -> false);
        cluster.extras = scene -> scene.pool("objects", "cephobject");
        var console = new FakeConsole(cluster, request);
        console.answer(Choice.APPROVE);
        console.until(_ -> !cluster.done(Step.EVACUATE).isEmpty());
        cluster.scripts = (host, _) -> reply(124, host, "");
        assertThat(console.reason()).contains("Ceph could not be asked");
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
                .contains("Ceph may run", "OVN was not asked");
    }

    @Test
    void runsThroughIfTheStorageIsElsewhere() {
        cluster.extras =
                scene -> scene.pool("remote", "ceph", Map.of(HostService.ELSEWHERE, "true"));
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
