package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.settings.certificates.AcmeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The cluster's certificate lacks the domain, so the leader's next check would obtain one.
class AcmeGateTest {
    private final FakeCluster cluster = new FakeCluster(5);

    @Test
    void asksOnceBeforeAMemberGoesDown() {
        var console = start("network_allocations_project");

        assertThat(console.reason()).contains("ACME is due to renew");
        assertThat(cluster.done(Step.EVACUATE)).isEmpty();

        console.answer(Choice.APPROVE);
        console.until(_ -> cluster.done(Step.REBOOT).size() == 2);
        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void doesNotAskOnAServerThatSurvivesTheRenewal() {
        start("acme").until(_ -> cluster.done(Step.REBOOT).size() == 2);

        assertThat(cluster.done(Step.REBOOT)).containsExactly("m4", "m5");
    }

    @Test
    void aRenewalIsDueFromItsTimeOn() {
        var status = new AcmeStatus(List.of("prod.test"), Optional.of(Instant.EPOCH));

        assertThat(status.isDue(Instant.EPOCH.minusSeconds(1))).isFalse();
        assertThat(status.isDue(Instant.EPOCH)).isTrue();
    }

    private FakeConsole start(String extension) {
        cluster.extras =
                scene ->
                        scene.extension(extension)
                                .config("acme.domain", "prod.test")
                                .config("acme.email", "ann@prod.test")
                                .config("acme.agree_tos", "true");
        return new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m4", "m5")));
    }
}
