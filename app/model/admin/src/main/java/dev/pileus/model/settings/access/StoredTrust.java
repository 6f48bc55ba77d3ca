package dev.pileus.model.settings.access;

import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.text.Phrase;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads trusted certificates and trust tokens for postconditions.
final class StoredTrust {
    private static final int FORBIDDEN = 403;

    private StoredTrust() {}

    static Stored entry(String fingerprint) {
        return new Stored(
                Phrase.of("stored.certificate", TrustedClient.shorten(fingerprint)),
                now ->
                        Optional.of(
                                values(
                                        ClientScope.of(
                                                now.server()
                                                        .certificates()
                                                        .get(fingerprint)
                                                        .value()))));
    }

    static Stored token(String name, Predicate<OpenToken> wanted) {
        return new Stored(
                Phrase.of("stored.token", name),
                now ->
                        now.server().operations().list().stream()
                                .flatMap(operation -> OpenToken.of(operation).stream())
                                .filter(wanted)
                                .findFirst()
                                .map(token -> values(token.scope())));
    }

    static Map<String, String> values(ClientScope scope) {
        return Map.of(
                "restricted",
                String.valueOf(scope.restricted()),
                "projects",
                String.join(",", scope.projects()));
    }

    /// Accepts a refusal as the result of a change by which this console gives up its rights.
    static Postcondition orRefused(Postcondition stated) {
        return Stored.ifUnread(
                stated,
                failure ->
                        Optional.of(ResultFinding.holds(Phrase.of("stored.refused")))
                                .filter(_ ->
                                        failure.isUnauthenticated()
                                                || failure.isRefusal(FORBIDDEN)));
    }
}
