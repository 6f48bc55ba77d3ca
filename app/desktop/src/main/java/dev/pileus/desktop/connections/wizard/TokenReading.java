package dev.pileus.desktop.connections.wizard;

import dev.pileus.api.InvalidTokenException;
import dev.pileus.api.JoinToken;
import dev.pileus.api.TrustToken;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.FactTable.Fact;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;

/// The result of decoding the text of a token field. Never holds the token's secret.
sealed interface TokenReading {
    /// The field is empty.
    record Nothing() implements TokenReading {}

    /// A join or trust token that was decoded successfully.
    ///
    /// @param name of the new member or client
    /// @param fingerprint of the certificate that the addresses present
    /// @param expiresAt empty if the token never expires
    record Usable(
            Purpose purpose,
            String name,
            List<String> addresses,
            Fingerprint fingerprint,
            Optional<Instant> expiresAt)
            implements TokenReading {
        public Usable {
            addresses = List.copyOf(addresses);
        }
    }

    /// Distinguishes join tokens from trust tokens, which look alike and are often confused.
    enum Purpose {
        /// A join token, for a new cluster member.
        MEMBER,
        /// A trust token, for a client.
        CLIENT
    }

    record Unusable(Phrase why) implements TokenReading {}

    /// Decodes a join token or a trust token, even an expired one.
    static TokenReading of(String text) {
        if (text.isBlank()) {
            return new Nothing();
        }
        try {
            return read(text);
        } catch (InvalidTokenException garbage) {
            return new Unusable(
                    Phrase.of("connect.token.garbage", String.valueOf(garbage.getMessage())));
        } catch (IllegalArgumentException strange) {
            return new Unusable(Phrase.of("connect.token.noFingerprint"));
        }
    }

    /// Decodes a trust token; a join token or an expired token is reported as unusable.
    static TokenReading forClient(String text, Instant now) {
        var reading = of(text);
        if (!(reading instanceof Usable token)) {
            return reading;
        }
        if (token.purpose() == Purpose.MEMBER) {
            return new Unusable(Phrase.of("connect.token.join", token.name()));
        }
        return token.expiresAt()
                .filter(end -> end.isBefore(now))
                .<TokenReading>map(end ->
                        new Unusable(
                                Phrase.of(
                                        "connect.token.expired",
                                        new Phrase.FullMoment(end),
                                        Duration.between(end, now))))
                .orElse(token);
    }

    /// Renders the token's fields as a table, or the reason why it is unusable.
    default Optional<Node> draw(Messages messages) {
        return switch (this) {
            case Nothing _ -> Optional.empty();
            case Unusable(var why) ->
                    Optional.of(Form.remark(messages, new Note(Tone.DANGER, why)));
            case Usable token -> Optional.of(table(token, messages));
        };
    }

    private static Node table(Usable token, Messages messages) {
        var facts = new ArrayList<Fact>();
        if (!token.name().isBlank()) {
            facts.add(new Fact("connect.token.name", Phrase.verbatim(token.name())));
        }
        facts.add(
                new Fact(
                        "connect.token.addresses",
                        Phrase.verbatim(String.join(", ", token.addresses()))));
        facts.add(
                new Fact(
                        "connect.token.expires",
                        token.expiresAt()
                                .map(at -> expiry(at, messages.moments().now()))
                                .orElse(Phrase.of("connect.token.never"))));
        facts.add(
                new Fact(
                        Phrase.of("connect.token.fingerprint"),
                        Phrase.verbatim(Form.grouped(token.fingerprint())),
                        true));
        var table = FactTable.of(messages, facts);
        table.getStyleClass().add("command-box");
        return table;
    }

    private static Phrase expiry(Instant at, Instant now) {
        return at.isBefore(now)
                ? Phrase.of(
                        "connect.token.expiredAgo",
                        new Phrase.FullMoment(at),
                        Duration.between(at, now))
                : Phrase.of(
                        "connect.token.expiresIn",
                        new Phrase.FullMoment(at),
                        Duration.between(now, at));
    }

    private static TokenReading read(String text) throws InvalidTokenException {
        var token = TrustToken.decode(text);
        var member = memberOfJoinToken(text);
        return new Usable(
                member.isPresent() ? Purpose.MEMBER : Purpose.CLIENT,
                member.orElse(token.clientName()),
                token.addresses(),
                Fingerprint.parse(token.fingerprint()),
                Optional.of(token.expiresAt()).filter(at -> !at.equals(TrustToken.NEVER)));
    }

    private static Optional<String> memberOfJoinToken(String text) {
        try {
            return Optional.of(JoinToken.decode(text).serverName());
        } catch (InvalidTokenException notAJoinToken) {
            return Optional.empty();
        }
    }
}
