package dev.pileus.cloud.session;

import dev.pileus.cloud.Notice;
import dev.pileus.cloud.session.PassphraseProof.FirstRound;
import dev.pileus.cloud.session.PassphraseProof.Share;
import java.util.Optional;

/// The messages of the passphrase handshake that follow the [Greeting] of `cloud join`, in their
/// order.
final class JoinMessages {
    private JoinMessages() {}

    /// The initiator's opening message: its protocol version and its first round of the passphrase
    /// proof.
    record Offer(int protocol, FirstRound firstRound) {}

    /// The joining server's reply to the initiator's opening message: a refusal, or both of its
    /// rounds of the passphrase proof.
    record Challenge(
            Optional<Refusal> refusal,
            Optional<FirstRound> firstRound,
            Optional<Share> secondRound) {
        static Challenge refusing(Refusal refusal) {
            return new Challenge(Optional.of(refusal), Optional.empty(), Optional.empty());
        }
    }

    /// The initiator's reply to the challenge: its second round of the passphrase proof, and its
    /// key confirmation.
    record Response(Share secondRound, String confirmation) {}

    /// The joining server's last handshake message, which admits or refuses the initiator.
    ///
    /// @param confirmation empty unless the initiator has proved the passphrase
    record Decision(Optional<Refusal> refusal, String confirmation) {
        static Decision refusing(Refusal refusal) {
            return new Decision(Optional.of(refusal), "");
        }
    }

    /// Why a joining server does not admit an initiator. Sent as a code, so that an untrusted peer
    /// cannot choose the text that the administrator reads.
    enum Refusal {
        WRONG_PASSPHRASE("session.refused.passphrase", "session.agent.passphrase"),
        INVALID_EXCHANGE("session.refused.exchange", "session.agent.exchange"),
        OTHER_PROTOCOL("session.refused.protocol", "session.agent.protocol"),
        OTHER_INITIATOR("session.refused.initiator", "session.agent.initiator"),
        TOO_MANY_TRIES("session.refused.tries", "session.agent.tries"),
        BUSY("session.refused.busy", "session.agent.busy");

        private final String initiatorKey;
        private final String joinerKey;

        Refusal(String initiatorKey, String joinerKey) {
            this.initiatorKey = initiatorKey;
            this.joinerKey = joinerKey;
        }

        /// Returns whether retrying the handshake is pointless, because the same `cloud join`
        /// process would refuse this initiator again.
        boolean isFinal() {
            return this != BUSY && this != TOO_MANY_TRIES;
        }

        Notice forInitiator(String joiner) {
            return Notice.error(initiatorKey, joiner);
        }

        Notice forJoiner(String initiator) {
            return Notice.warning(joinerKey, initiator);
        }
    }
}
