package dev.pileus.client.login;

import java.time.Duration;
import java.time.Instant;

/// A login at one provider for one cluster. The endpoints are those found at the login, so that no
/// later answer of a server redirects the refresh token.
///
/// @param revocationEndpoint empty if the provider has none
/// @param cookie LXD's session cookie; may be empty
record StoredLogin(
        LoginChallenge challenge,
        String tokenEndpoint,
        String revocationEndpoint,
        Tokens tokens,
        String cookie) {
    /// The tokens of one response, with times by this computer's clock.
    ///
    /// @param refresh empty if the provider has issued none
    record Tokens(String access, String refresh, Instant issuedAt, Instant expiresAt) {
        private static final Duration MARGIN = Duration.ofSeconds(30);

        /// Returns whether to refresh first: shortly before the expiry, or after half of the
        /// lifetime for a request that cannot be repeated.
        boolean isDue(Instant now, boolean repeatable) {
            var half = Duration.between(issuedAt, expiresAt).dividedBy(2);
            return !now.isBefore(
                    expiresAt.minus(repeatable && MARGIN.compareTo(half) < 0 ? MARGIN : half));
        }

        @Override
        public String toString() {
            return "Tokens[until " + expiresAt + "]";
        }
    }

    /// Returns whether a header may hold a secret. OkHttp quotes other values in its exception.
    static boolean fitsHeader(String secret) {
        return secret.chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    StoredLogin with(Tokens newer) {
        return new StoredLogin(challenge, tokenEndpoint, revocationEndpoint, newer, cookie);
    }

    StoredLogin withCookie(String other) {
        return new StoredLogin(challenge, tokenEndpoint, revocationEndpoint, tokens, other);
    }

    @Override
    public String toString() {
        return "StoredLogin[" + challenge.issuer() + "]";
    }
}
