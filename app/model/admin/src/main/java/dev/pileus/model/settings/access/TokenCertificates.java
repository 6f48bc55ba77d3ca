package dev.pileus.model.settings.access;

import dev.pileus.api.JoinToken;
import dev.pileus.api.TrustToken;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.NaturalOrder;
import java.util.List;
import java.util.stream.Stream;

/// Relates unused trust and join tokens to the cluster certificate. A token holds the fingerprint
/// of the certificate at its issue, and clients refuse it once the cluster presents another one.
public final class TokenCertificates {
    private TokenCertificates() {}

    /// Returns whether a token with this fingerprint was issued for an earlier certificate.
    public static boolean isOutdated(String fingerprint, ClusterImage image) {
        var current = image.server().environment().certificateFingerprint();
        return !fingerprint.isEmpty() && !current.isEmpty() && !fingerprint.equals(current);
    }

    /// Returns the clients and servers whose unused tokens still work.
    public static List<String> holders(ClusterImage image) {
        var clients =
                OpenToken.in(image).stream()
                        .map(OpenToken::token)
                        .filter(token -> !token.isExpired(image.takenAt()))
                        .filter(token -> !isOutdated(token.fingerprint(), image))
                        .map(TrustToken::clientName);
        var servers =
                JoinTokenCalls.among(image.operations()).stream()
                        .filter(token -> !token.isExpired(image.takenAt()))
                        .filter(token -> !isOutdated(token.fingerprint(), image))
                        .map(JoinToken::serverName);
        return Stream.concat(clients, servers)
                .distinct()
                .sorted(NaturalOrder.IGNORING_CASE)
                .toList();
    }
}
