package dev.pileus.cloud.session;

import static dev.pileus.cloud.session.LoopbackSetups.OURS;
import static dev.pileus.cloud.session.LoopbackSetups.THEIRS;
import static dev.pileus.cloud.session.LoopbackSetups.connected;
import static dev.pileus.cloud.session.LoopbackSetups.patiently;
import static dev.pileus.cloud.session.LoopbackSetups.withProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.Notice;
import dev.pileus.cloud.session.JoinMessages.Challenge;
import dev.pileus.cloud.session.JoinMessages.Decision;
import dev.pileus.cloud.session.JoinMessages.Offer;
import dev.pileus.cloud.session.JoinMessages.Refusal;
import dev.pileus.cloud.session.JoinMessages.Response;
import dev.pileus.cloud.session.LoopbackSetups.Waiting;
import dev.pileus.cloud.session.PassphraseProof.InvalidShareException;
import dev.pileus.cloud.session.PassphraseProof.Role;
import dev.pileus.cloud.wire.FrameChannel;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Peers that do not keep to the exchange.
@Timeout(180)
class JoinHandshakeTest {
    private static final ClientIdentity PEER = LoopbackSetups.newIdentity();

    @AutoClose private final LoopbackSetups lan = new LoopbackSetups();

    @Test
    void refusesARecordedExchangeWithAnyCertificate() throws Exception {
        var server = lan.agent("srv", OURS);
        var original = dial(server, PEER);
        var proof = proof(Role.INITIATOR, OURS, original);
        var offer = new Offer(Greeting.PROTOCOL, proof.firstRound());
        var challenge = ask(original, offer, Challenge.class);
        var response =
                new Response(
                        proof.secondRound(challenge.firstRound().orElseThrow()),
                        proof.confirmation(challenge.secondRound().orElseThrow()));
        assertThat(ask(original, response, Decision.class).refusal()).isEmpty();
        original.channel().close();

        var withOtherKey = dial(server, LoopbackSetups.newIdentity());
        assertThat(ask(withOtherKey, offer, Challenge.class))
                .isEqualTo(Challenge.refusing(Refusal.INVALID_EXCHANGE));
        var withSameKey = dial(server, PEER);
        ask(withSameKey, offer, Challenge.class);
        assertThat(ask(withSameKey, response, Decision.class))
                .isEqualTo(Decision.refusing(Refusal.INVALID_EXCHANGE));

        assertThat(server.keys())
                .containsOnlyOnce("session.agent.connected")
                .contains("session.agent.exchange");
    }

    @Test
    void noticesARelayWithItsOwnCertificate() {
        var server = lan.agent("srv", OURS);
        var relay =
                lan.server(
                        PEER,
                        incoming -> {
                            try (var onward =
                                    TlsConnection.connect(server.address(), PEER).channel()) {
                                while (true) {
                                    incoming.channel().write(onward.read(Object.class));
                                    onward.write(incoming.channel().read(Object.class));
                                }
                            }
                        });

        var candidate = withProblem(lan.lookup(OURS, relay), "session.refused.exchange");

        assertThat(candidate.host()).isEmpty();
        assertThat(server.keys())
                .contains("session.agent.exchange")
                .doesNotContain("session.agent.connected");
    }

    @Test
    void refusesItsOwnMessagesReflected() {
        var fingerprint = PEER.fingerprint();
        var proof =
                new PassphraseProof(
                        Role.INITIATOR, OURS, fingerprint, fingerprint, new SecureRandom());
        var own = proof.firstRound();

        assertThatThrownBy(() -> proof.secondRound(own)).isInstanceOf(InvalidShareException.class);
    }

    @Test
    void doesNotTrustAServerThatAdmitsWithoutThePassphrase() {
        var server =
                lan.server(
                        PEER,
                        connection -> {
                            var response = obtainResponse(connection);
                            connection
                                    .channel()
                                    .write(new Decision(Optional.empty(), response.confirmation()));
                            return Optional.empty();
                        });

        assertThat(withProblem(lan.lookup(OURS, server), "session.refused.passphrase").host())
                .isEmpty();
    }

    @Test
    void countsATryThatTheServerAbandonsAfterItCouldCheckItsGuess() {
        var server =
                lan.server(
                        PEER,
                        connection -> {
                            obtainResponse(connection);
                            return Optional.empty();
                        });

        var lookup = lan.lookup(LanLookup.Settings.of(OURS), new GuessBudget(2, 2), server);

        patiently().until(lookup::ended, Optional.of(Notice.error("session.lookup.tries"))::equals);
    }

    @Test
    void countsATryWhoseDecisionTheInitiatorDoesNotAwait() throws Exception {
        var server = lan.agent(settings -> settings, new GuessBudget(1, 1));
        var connection = dial(server, PEER);
        var proof = proof(Role.INITIATOR, THEIRS, connection);
        var challenge =
                ask(connection, new Offer(Greeting.PROTOCOL, proof.firstRound()), Challenge.class);

        connection
                .channel()
                .write(
                        new Response(
                                proof.secondRound(challenge.firstRound().orElseThrow()),
                                proof.confirmation(challenge.secondRound().orElseThrow())));

        assertThat(server.agent().await()).isEqualTo(JoinAgent.Outcome.TOO_MANY_TRIES);
    }

    @Test
    void malformedAndOversizedMessagesCostNoTryAndChangeNothing() throws IOException {
        var server = lan.agent(settings -> settings, new GuessBudget(1, 1));
        var call = Map.of("id", 1, "method", "HostSetup.finish(String)", "arguments", List.of("x"));

        assertThat(ask(dial(server, PEER), call, Challenge.class).refusal())
                .contains(Refusal.OTHER_PROTOCOL);
        assertThat(
                        ask(
                                        dial(server, PEER),
                                        Map.of("protocol", Greeting.PROTOCOL),
                                        Challenge.class)
                                .refusal())
                .contains(Refusal.INVALID_EXCHANGE);
        for (var message :
                List.of("text", Map.of("padding", "x".repeat(FrameChannel.HANDSHAKE_LIMIT)))) {
            var connection = dial(server, PEER);
            assertThatThrownBy(() -> ask(connection, message, Challenge.class))
                    .isInstanceOf(IOException.class);
        }

        connected(lan.lookup(OURS, server.address()), "srv");
        assertThat(server.host().calls).isEmpty();
    }

    @Test
    void namesAnotherProtocolAndPrintsNoControlCharacters() {
        var greeting =
                Map.of("protocol", 2, "service", "join", "name", "a\u001b[2Jb", "version", "9\n");
        var server =
                lan.server(
                        PEER,
                        connection -> {
                            connection.channel().write(greeting);
                            return Optional.empty();
                        });

        var candidate = withProblem(lan.lookup(OURS, server), "session.refused.protocol");

        assertThat(candidate.name()).isEqualTo("a??2Jb");
        assertThat(candidate.version()).isEqualTo("9?");
    }

    /// Plays a server with another passphrase, up to the initiator's confirmation.
    private static Response obtainResponse(TlsConnection connection) throws IOException {
        var offer = ask(connection, Greeting.of(Greeting.JOIN, "srv"), Offer.class);
        var proof = proof(Role.JOINER, THEIRS, connection);
        try {
            var first = Optional.of(proof.firstRound());
            var second = Optional.of(proof.secondRound(offer.firstRound()));
            return ask(connection, new Challenge(Optional.empty(), first, second), Response.class);
        } catch (InvalidShareException e) {
            throw new IOException(e);
        }
    }

    private static PassphraseProof proof(
            Role role, Passphrase passphrase, TlsConnection connection) {
        return role == Role.INITIATOR
                ? new PassphraseProof(
                        role, passphrase, PEER.fingerprint(), connection.peer(), new SecureRandom())
                : new PassphraseProof(
                        role,
                        passphrase,
                        connection.peer(),
                        PEER.fingerprint(),
                        new SecureRandom());
    }

    private TlsConnection dial(Waiting server, ClientIdentity identity) throws IOException {
        var connection = TlsConnection.connect(server.address(), identity);
        lan.keep(connection.channel()).read(Greeting.class);
        return connection;
    }

    private static <T> T ask(TlsConnection connection, Object message, Class<T> answer)
            throws IOException {
        connection.channel().write(message);
        return connection.channel().read(answer);
    }
}
