package dev.pileus.client.login;

import java.util.Objects;
import java.util.Optional;
import okhttp3.Headers;

/// The identity provider that a server names in the headers of a refusal.
///
/// @param audience may be empty
/// @param scope separated by spaces
/// @param sessionCookie whether the server may exchange a token for a cookie, as LXD does
public record LoginChallenge(
        String issuer, String clientId, String audience, String scope, boolean sessionCookie) {
    private static final String INCUS = "X-Incus-OIDC-";
    private static final String LXD = "X-LXD-OIDC-";

    /// Reads the headers of Incus or LXD; empty if they name no provider.
    public static Optional<LoginChallenge> in(Headers headers) {
        return read(headers, INCUS, "openid offline_access")
                .or(() ->
                        read(
                                headers,
                                LXD,
                                "openid email offline_access profile "
                                        + value(headers, LXD + "groups-claim")));
    }

    private static Optional<LoginChallenge> read(
            Headers headers, String prefix, String defaultScope) {
        var issuer = value(headers, prefix + "issuer");
        // Incus separates scopes by commas, and LXD sends a JSON array.
        var scope = value(headers, prefix + "scopes").replaceAll("^null$|[\\[\\]\",\\s]+", " ");
        return issuer.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new LoginChallenge(
                                issuer,
                                value(headers, prefix + "clientid"),
                                value(headers, prefix + "audience"),
                                (scope.isBlank() ? defaultScope : scope).strip(),
                                prefix.equals(LXD)));
    }

    private static String value(Headers headers, String name) {
        return Objects.requireNonNullElse(headers.get(name), "");
    }

    /// Returns whether tokens that were issued for the other challenge suit this one.
    boolean acceptsTokensOf(LoginChallenge other) {
        return issuer.equals(other.issuer)
                && clientId.equals(other.clientId)
                && audience.equals(other.audience);
    }
}
