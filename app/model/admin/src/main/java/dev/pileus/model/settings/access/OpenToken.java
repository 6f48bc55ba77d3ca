package dev.pileus.model.settings.access;

import dev.pileus.api.Operation;
import dev.pileus.api.TrustToken;
import dev.pileus.client.CertificateCalls;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A trust token that has not been used. Never prints its secret.
///
/// @param operation the id of the operation that holds it on the server
public record OpenToken(String operation, TrustToken token, ClientScope scope) {

    /// Returns the unused trust tokens, sorted by name. Those issued by a member that is down are
    /// not listed, and cannot be used either.
    public static List<OpenToken> in(ClusterImage image) {
        return image.operations().stream()
                .flatMap(operation -> of(operation).stream())
                .sorted(Comparator.comparing(OpenToken::name, NaturalOrder.IGNORING_CASE))
                .toList();
    }

    public static Optional<OpenToken> find(ClusterImage image, String operation) {
        return in(image).stream().filter(one -> one.operation().equals(operation)).findFirst();
    }

    static Optional<OpenToken> of(Operation operation) {
        return CertificateCalls.openToken(operation)
                .map(token -> new OpenToken(operation.id(), token, scope(operation)));
    }

    private static ClientScope scope(Operation operation) {
        var request = operation.metadata().get("request");
        return request == null || !request.path("restricted").asBoolean(false)
                ? ClientScope.FULL
                : ClientScope.only(
                        request.path("projects")
                                .valueStream()
                                .map(name -> name.asString(""))
                                .toList());
    }

    public String name() {
        return token.clientName();
    }

    public boolean isOutdated(ClusterImage image) {
        return TokenCertificates.isOutdated(token.fingerprint(), image);
    }

    public Phrase expiry(Instant now) {
        if (token.expiresAt().equals(TrustToken.NEVER)) {
            return Phrase.of("access.expiry.never");
        }
        return Phrase.of(
                token.isExpired(now) ? "access.expiry.past" : "access.expiry.until",
                token.expiresAt());
    }
}
