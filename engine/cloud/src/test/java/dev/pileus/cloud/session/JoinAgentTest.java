package dev.pileus.cloud.session;

import static dev.pileus.cloud.session.LoopbackSetups.OURS;
import static dev.pileus.cloud.session.LoopbackSetups.THEIRS;
import static dev.pileus.cloud.session.LoopbackSetups.connected;
import static dev.pileus.cloud.session.LoopbackSetups.patiently;
import static dev.pileus.cloud.session.LoopbackSetups.withProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ThisProgram;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DaemonSetup.Invitation;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.session.JoinAgent.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class JoinAgentTest {
    @AutoClose private final LoopbackSetups lan = new LoopbackSetups();

    @Test
    void reportsEachChangeAndEndsAfterTheAnswerToFinish() throws InterruptedException {
        var server = lan.agent("srv", OURS);
        server.host().on("HostSetup.claimDisk", () -> "disk-by-id");
        var lookup = lan.lookup(OURS, server.address());
        var host = connected(lookup, "srv");

        host.host().stopListening();
        assertThat(host.host().claimDisk("id", new DiskChoice("some-disk", "x", 1, false)))
                .isEqualTo("disk-by-id");
        host.daemon().join(new Invitation("srv", "secret", "a", "c"), "b", List.of());
        host.host().finish("id");

        assertThat(server.agent().await()).isEqualTo(Outcome.JOINED);
        assertThat(server.heard().stream().skip(1).map(Notice::text))
                .containsExactly(
                        "127.0.0.1 knows the passphrase and is connected. Continue the set-up there.",
                        "Preparing the disk some-disk",
                        "Joining the cluster",
                        "Completing the set-up");
        assertThat(withProblem(lookup, "session.lookup.joined").host()).isEmpty();
    }

    @Test
    void goesOnAfterAFailedFinish() {
        var server = lan.agent("srv", OURS);
        server.host()
                .on(
                        "HostSetup.finish",
                        () -> {
                            throw CloudException.of("host.some");
                        });
        var host = connected(lan.lookup(OURS, server.address()), "srv");

        assertThatThrownBy(() -> host.host().finish("id")).isInstanceOf(CloudException.class);

        host.daemon().revoke("a");
        assertThat(server.keys())
                .endsWith("session.step.finish", "host.some", "session.step.revoke");
    }

    @Test
    void tellsAWrongPassphraseOnlyNameAddressAndVersion() {
        var server = lan.agent("srv", OURS);

        var candidate =
                withProblem(lan.lookup(THEIRS, server.address()), "session.refused.passphrase");

        assertThat(List.of(candidate.name(), candidate.address(), candidate.version()))
                .containsExactly("srv", "127.0.0.1", ThisProgram.VERSION);
        assertThat(candidate.host()).isEmpty();
        assertThat(candidate.problem().orElseThrow().text())
                .contains("has another passphrase: mistyped, or it belongs to another set-up");
        assertThat(server.heard())
                .contains(Notice.warning("session.agent.passphrase", "127.0.0.1"));
        assertThat(server.host().calls).isEmpty();
    }

    @Test
    void admitsOneInitiatorAtATime() {
        var server = lan.agent("srv", OURS);
        var first = lan.lookup(OURS, server.address());
        connected(first, "srv");
        var second = lan.lookup(OURS, server.address());
        withProblem(second, "session.refused.busy");

        first.close();

        connected(second, "srv").daemon().revoke("a");
        patiently()
                .untilAsserted(() ->
                        assertThat(server.keys())
                                .contains("session.agent.busy", "session.agent.disconnected"));
        assertThat(server.host().callNames()).containsExactly("DaemonSetup.revoke");
    }

    @Test
    void admitsOnlyTheInitiatorAddress() {
        var closed =
                lan.agent(
                        settings -> settings.withInitiatorAddress("127.0.0.2"),
                        GuessBudget.ofJoiner());
        var open =
                lan.agent(
                        settings -> settings.withInitiatorAddress("127.0.0.1"),
                        GuessBudget.ofJoiner());

        var lookup = lan.lookup(OURS, closed.address(), open.address());

        withProblem(lookup, "session.refused.initiator");
        connected(lookup, "srv");
        assertThat(closed.keys()).endsWith("session.agent.initiator");
        assertThat(open.keys()).endsWith("session.agent.connected");
    }

    @Test
    void endsWhenTheTimeIsUp() throws InterruptedException {
        var server =
                lan.agent(
                        settings -> settings.withTimeout(Duration.ofMillis(1)),
                        GuessBudget.ofJoiner());

        assertThat(server.agent().await()).isEqualTo(Outcome.TIMED_OUT);
    }

    @Test
    void theTimeLimitDoesNotCutOffABuild() throws InterruptedException {
        var server = lan.agent("srv", OURS);
        var lookup = lan.lookup(OURS, server.address());
        var host = connected(lookup, "srv");

        server.agent().stopWaiting(Outcome.TIMED_OUT);
        lookup.stopSearching(Notice.warning("session.lookup.time"));

        host.daemon().revoke("a");
        host.host().finish("id");
        assertThat(server.agent().await()).isEqualTo(Outcome.JOINED);
    }

    @Test
    void doesNotWaitAgainAfterTheTimeLimit() throws InterruptedException {
        var server = lan.agent("srv", OURS);
        var lookup = lan.lookup(OURS, server.address());
        connected(lookup, "srv");
        server.agent().stopWaiting(Outcome.TIMED_OUT);

        lookup.close();

        assertThat(server.agent().await()).isEqualTo(Outcome.TIMED_OUT);
    }

    @Test
    void endsAfterTooManyWrongPassphrases() throws InterruptedException {
        var server = lan.agent(settings -> settings, new GuessBudget(2, 2));

        withProblem(lan.lookup(THEIRS, server.address()), "session.refused.passphrase");
        lan.lookup(THEIRS, server.address());

        assertThat(server.agent().await()).isEqualTo(Outcome.TOO_MANY_TRIES);
    }

    @Test
    void refusesEvenTheRightPassphraseFromAnAddressWithoutTries() {
        var server = lan.agent(settings -> settings, new GuessBudget(5, 1));
        withProblem(lan.lookup(THEIRS, server.address()), "session.refused.passphrase");

        withProblem(lan.lookup(OURS, server.address()), "session.refused.tries");

        assertThat(server.keys()).endsWith("session.agent.tries");
    }
}
