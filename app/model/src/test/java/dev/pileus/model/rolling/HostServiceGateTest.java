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
