package dev.pileus.cloud.session;

import dev.pileus.cloud.session.JoinMessages.Challenge;
import dev.pileus.cloud.session.JoinMessages.Decision;
import dev.pileus.cloud.session.JoinMessages.Offer;
import dev.pileus.cloud.session.JoinMessages.Refusal;
import dev.pileus.cloud.session.JoinMessages.Response;
import dev.pileus.cloud.session.PassphraseProof.InvalidShareException;
import dev.pileus.cloud.session.PassphraseProof.Role;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;

/// The initiator's side of the passphrase handshake with a joining server, after the [Greeting].
/// Thread-safe.
record InitiatorHandshake(
        Passphrase passphrase, ClientIdentity identity, GuessBudget budget, SecureRandom random) {

    /// Runs the passphrase handshake with a joining server, and returns the reason if it is
    /// refused.
    ///
    /// @return empty only if the server has proved the passphrase and admits this initiator
    Optional<Refusal> prove(TlsConnection connection) throws IOException {
        if (!budget.allows(connection.address())) {
            return Optional.of(Refusal.TOO_MANY_TRIES);
        }
        var proof =
                new PassphraseProof(
                        Role.INITIATOR,
                        passphrase,
                        identity.fingerprint(),
                        connection.peer(),
                        random);
        connection.channel().write(new Offer(Greeting.PROTOCOL, proof.firstRound()));
        var challenge = connection.channel().read(Challenge.class);
        if (challenge.refusal().isPresent()) {
            return challenge.refusal();
        }
        if (challenge.firstRound().isEmpty() || challenge.secondRound().isEmpty()) {
            return Optional.of(Refusal.INVALID_EXCHANGE);
        }
        try {
            var second = proof.secondRound(challenge.firstRound().get());
            var confirmation = proof.confirmation(challenge.secondRound().get());
            return respond(connection, new Response(second, confirmation), proof);
        } catch (InvalidShareException e) {
            return Optional.of(Refusal.INVALID_EXCHANGE);
        }
    }

    /// Sends the initiator's response and reads the server's decision. Counts the attempt against
    /// the limit of passphrase guesses before sending, since a rogue server could use the response
    /// to test a guess and then never reply.
    private Optional<Refusal> respond(
            TlsConnection connection, Response response, PassphraseProof proof) throws IOException {
        var charged = budget.charge(connection.address());
        if (charged.isEmpty()) {
            return Optional.of(Refusal.TOO_MANY_TRIES);
        }
        try (var attempt = charged.get()) {
            connection.channel().write(response);
            var decision = connection.channel().read(Decision.class);
            if (!proof.isConfirmedBy(decision.confirmation())) {
                return decision.refusal().or(() -> Optional.of(Refusal.WRONG_PASSPHRASE));
            }
            attempt.succeed();
            return decision.refusal();
        }
    }
}
