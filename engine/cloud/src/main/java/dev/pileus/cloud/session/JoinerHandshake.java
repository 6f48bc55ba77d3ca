package dev.pileus.cloud.session;

import dev.pileus.cloud.session.JoinMessages.Challenge;
import dev.pileus.cloud.session.JoinMessages.Decision;
import dev.pileus.cloud.session.JoinMessages.Offer;
import dev.pileus.cloud.session.JoinMessages.Refusal;
import dev.pileus.cloud.session.JoinMessages.Response;
import dev.pileus.cloud.session.PassphraseProof.InvalidShareException;
import dev.pileus.cloud.session.PassphraseProof.Role;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The waiting server's side of the passphrase handshake with an initiator, up to its [Decision].
/// Thread-safe.
///
/// @param own the fingerprint of this server's certificate
/// @param initiators the addresses that may try; empty for all
record JoinerHandshake(
        Greeting greeting,
        Passphrase passphrase,
        Fingerprint own,
        Set<InetAddress> initiators,
        GuessBudget budget,
        SecureRandom random) {

    /// Runs the passphrase handshake with an initiator, and sends any refusal.
    ///
    /// @param refused is called with a refusal before it is sent to the peer
    /// @return this side's confirmation, not yet sent, if the peer has proved the passphrase
    Optional<String> verify(TlsConnection connection, Consumer<Refusal> refused)
            throws IOException {
        var channel = connection.channel();
        channel.write(greeting);
        var offer = channel.read(Offer.class);
        var proof = new PassphraseProof(Role.JOINER, passphrase, connection.peer(), own, random);
        var challenge = challenge(offer, connection.address(), proof);
        challenge.refusal().ifPresent(refused);
        channel.write(challenge);
        if (challenge.refusal().isPresent()) {
            return Optional.empty();
        }
        var decision = decide(channel.read(Response.class), connection.address(), proof);
        if (decision.refusal().isEmpty()) {
            return Optional.of(decision.confirmation());
        }
        refused.accept(decision.refusal().get());
        channel.write(decision);
        return Optional.empty();
    }

    private Challenge challenge(Offer offer, InetAddress peer, PassphraseProof proof) {
        if (offer.protocol() != Greeting.PROTOCOL) {
            return Challenge.refusing(Refusal.OTHER_PROTOCOL);
        }
        if (!initiators.isEmpty() && !initiators.contains(peer)) {
            return Challenge.refusing(Refusal.OTHER_INITIATOR);
        }
        if (!budget.allows(peer)) {
            return Challenge.refusing(Refusal.TOO_MANY_TRIES);
        }
        try {
            var first = proof.firstRound();
            var second = proof.secondRound(offer.firstRound());
            return new Challenge(Optional.empty(), Optional.of(first), Optional.of(second));
        } catch (InvalidShareException e) {
            return Challenge.refusing(Refusal.INVALID_EXCHANGE);
        }
    }

    private Decision decide(Response response, InetAddress peer, PassphraseProof proof) {
        var charged = budget.charge(peer);
        if (charged.isEmpty()) {
            return Decision.refusing(Refusal.TOO_MANY_TRIES);
        }
        try (var attempt = charged.get()) {
            var confirmation = proof.confirmation(response.secondRound());
            if (!proof.isConfirmedBy(response.confirmation())) {
                return Decision.refusing(Refusal.WRONG_PASSPHRASE);
            }
            attempt.succeed();
            return new Decision(Optional.empty(), confirmation);
        } catch (InvalidShareException e) {
            return Decision.refusing(Refusal.INVALID_EXCHANGE);
        }
    }
}
