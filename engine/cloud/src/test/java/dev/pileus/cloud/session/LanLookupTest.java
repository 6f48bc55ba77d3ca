package dev.pileus.cloud.session;

import static dev.pileus.cloud.session.LoopbackSetups.OURS;
import static dev.pileus.cloud.session.LoopbackSetups.THEIRS;
import static dev.pileus.cloud.session.LoopbackSetups.connected;
import static dev.pileus.cloud.session.LoopbackSetups.patiently;
import static dev.pileus.cloud.session.LoopbackSetups.withProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Lookup.Candidate;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.discovery.Announcement;
import dev.pileus.cloud.session.JoinDialer.Admitted;
import dev.pileus.cloud.session.JoinDialer.Duplicate;
import dev.pileus.cloud.session.JoinDialer.Refused;
import dev.pileus.testkit.Slow;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Slow
class LanLookupTest {
    @AutoClose private final LoopbackSetups lan = new LoopbackSetups();

    @Test
    void twoSetUpsOnOneLanGetTheirOwnServers() {
        var ours = lan.agent("ours", OURS);
        var theirs = lan.agent("theirs", THEIRS);
        var ourLookup = lan.lookup(OURS);
        var theirLookup = lan.lookup(THEIRS);

        for (var lookup : List.of(ourLookup, theirLookup, ourLookup, theirLookup)) {
            lookup.receiver().announced(announcement("1", ours.address()));
            lookup.receiver().announced(announcement("2", theirs.address()));
        }

        connected(ourLookup, "ours").daemon().revoke("a");
        connected(theirLookup, "theirs").daemon().forget("b");
        assertThat(withProblem(ourLookup, "session.refused.passphrase").name()).isEqualTo("theirs");
        assertThat(withProblem(theirLookup, "session.refused.passphrase").name()).isEqualTo("ours");
        assertThat(ours.host().callNames()).containsExactly("DaemonSetup.revoke");
        assertThat(theirs.host().callNames()).containsExactly("DaemonSetup.forget");
        assertThat(ours.keys()).containsOnlyOnce("session.agent.passphrase");
    }

    @Test
    void aServerWithAnotherPassphraseCostsOneTryHoweverOftenItIsDialed() throws Exception {
        var server = lan.agent("srv", THEIRS);
        var dialer = dialer(new GuessBudget(2, 2));

        var first = dialer.dial(server.address());

        assertThat(first).isInstanceOf(Refused.class);
        assertThat(dialer.dial(server.address())).isEqualTo(first);
        assertThat(dialer.isExhausted()).isFalse();
        assertThat(server.keys()).containsOnlyOnce("session.agent.passphrase");
    }

    @Test
    void makesOneConnectionToAServer() throws Exception {
        var server = lan.agent("srv", OURS);
        var dialer = dialer(GuessBudget.ofInitiator());

        assertThat(dialer.dial(server.address())).isInstanceOf(Admitted.class);
        assertThat(dialer.dial(server.address())).isInstanceOf(Duplicate.class);
    }

    @Test
    void triesANewAnnouncementAfterAMistypedPassphrase() throws InterruptedException {
        var mistyped = lan.agent("srv", THEIRS);
        var lookup = lan.lookup(OURS);
        lookup.receiver().announced(announcement("1", mistyped.address()));
        withProblem(lookup, "session.refused.passphrase");
        mistyped.agent().close();
        mistyped.agent().await();

        lan.agent("srv", OURS, mistyped.address());
        lookup.receiver().announced(announcement("2", mistyped.address()));

        connected(lookup, "srv");
        assertThat(lookup.candidates()).hasSize(1);
    }

    @Test
    void forgetsAWithdrawnServerUnlessItWasAdmitted() {
        var ours = announcement("1", lan.agent("ours", OURS).address());
        var theirs = announcement("2", lan.agent("theirs", THEIRS).address());
        var lookup = lan.lookup(OURS);
        List.of(ours, theirs).forEach(lookup.receiver()::announced);
        connected(lookup, "ours");

        List.of(ours, theirs).forEach(lookup.receiver()::withdrawn);

        assertThat(lookup.candidates()).extracting(Candidate::name).containsExactly("ours");
    }

    @Test
    void keepsTryingAnAddressAndReconnects() throws InterruptedException {
        var address = LoopbackSetups.freeAddress();
        var lookup = lan.lookup(OURS, address);
        assertThat(withProblem(lookup, "session.lookup.unreachable").name()).isEqualTo("127.0.0.1");
        var first = lan.agent("srv", OURS, address);
        var lost = connected(lookup, "srv");

        first.agent().close();
        first.agent().await();

        assertThat(withProblem(lookup, "session.lookup.lost").host()).isEmpty();
        assertThatThrownBy(lost.host()::clock).hasMessage("The connection to srv was lost.");
        var second = lan.agent("srv", OURS, address);
        connected(lookup, "srv").daemon().revoke("a");
        assertThat(second.host().calls).hasSize(1);
        assertThat(lookup.candidates()).hasSize(1);
    }

    @Test
    void tellsItsListenerOfAConnection() throws InterruptedException {
        var server = lan.agent("srv", OURS);
        var changes = new Semaphore(0);
        var lookup =
                lan.keep(
                        LanLookup.start(
                                LanLookup.Settings.of(OURS).withMulticast(false),
                                changes::release));

        lookup.add(server.address().toString());

        changes.acquire(2);
        connected(lookup, "srv");
        assertThat(lookup.interfaces()).isEmpty();
    }

    @Test
    void stopsAfterTooManyFailedTriesAndKeepsItsServers() {
        var lookup =
                lan.lookup(
                        LanLookup.Settings.of(OURS),
                        new GuessBudget(1, 1),
                        lan.agent("ours", OURS).address());
        var host = connected(lookup, "ours");

        lookup.add(lan.agent("theirs", THEIRS).address().toString());

        patiently().until(lookup::ended, Optional.of(Notice.error("session.lookup.tries"))::equals);
        host.daemon().revoke("a");
    }

    @Test
    void takesNoAddressAfterTheTimeIsUp() {
        var lookup =
                lan.lookup(
                        LanLookup.Settings.of(OURS).withTimeout(Duration.ofMillis(1)),
                        GuessBudget.ofInitiator());

        patiently().until(() -> lookup.ended().isPresent());

        assertThatThrownBy(() -> lookup.add(lan.agent("srv", OURS).address().toString()))
                .isInstanceOf(CloudException.class)
                .hasMessageStartingWith("The time for finding servers is up");
    }

    @Test
    void refusesWhatIsNoAddress() {
        var lookup = lan.lookup(OURS);

        assertThatThrownBy(() -> lookup.add("no address!"))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining("no address!");
        assertThat(lookup.candidates()).isEmpty();
    }

    private static JoinDialer dialer(GuessBudget budget) {
        return new JoinDialer(
                new InitiatorHandshake(
                        OURS, LoopbackSetups.newIdentity(), budget, new SecureRandom()));
    }

    private static Announcement announcement(String id, HostAddress address) {
        return new Announcement(id, "announced", "1", address);
    }
}
