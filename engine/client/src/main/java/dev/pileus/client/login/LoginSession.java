package dev.pileus.client.login;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// Keeps one cluster's login fresh. The file is read for each request, so that a login, refresh or
/// logout by another process applies at once. Thread-safe.
public final class LoginSession {
    /// The time between refreshes while they fail or the server rejects their result.
    private static final Duration BACKOFF = Duration.ofSeconds(10);

    private final LoginFile file;
    private final ProviderClient provider;
    private final InstantSource time;

    // Both are accessed only under the file's lock.
    private Optional<Outage> outage = Optional.empty();
    private Instant lastRejection = Instant.EPOCH;

    private record Outage(Instant at, OidcException cause) {}

    /// What a logout has achieved. The tokens are deleted in every case.
    public enum Logout {
        NOT_LOGGED_IN,
        REVOKED,
        REVOCATION_NOT_OFFERED,
        REVOCATION_FAILED
    }

    public LoginSession(LoginFile file, ProviderClient provider, InstantSource time) {
        this.file = file;
        this.provider = provider;
        this.time = time;
    }

    /// Begins a login, which replaces the present one only when it is confirmed.
    public DeviceFlow begin(LoginChallenge challenge) throws OidcException {
        return new DeviceFlow(provider, file, challenge, time);
    }

    /// Refreshes the token if it is due, and throws unless a request can be authenticated.
    public void require() throws IOException {
        current(true);
    }

    /// Returns the login for the next request.
    StoredLogin current(boolean repeatable) throws IOException {
        var login = stored();
        if (!login.tokens().isDue(time.instant(), repeatable)
                || login.tokens().refresh().isEmpty()) {
            return login;
        }
        try {
            return unlessReplaced(login, () -> refresh(stored()));
        } catch (OidcException failed) {
            boolean usable =
                    time.instant().isBefore(login.tokens().expiresAt())
                            || !login.cookie().isEmpty();
            if (usable && failed.problem() != LoginProblem.ENDED) {
                return login;
            }
            throw failed;
        }
    }

    /// Returns the login with which to repeat a request that the server has answered with 401.
    StoredLogin afterRejection(StoredLogin rejected, LoginChallenge challenge) throws IOException {
        return unlessReplaced(
                rejected,
                () -> {
                    if (!challenge.acceptsTokensOf(rejected.challenge())) {
                        throw end("the server's OIDC settings have changed");
                    }
                    if (rejected.tokens().refresh().isEmpty()) {
                        if (rejected.tokens().isDue(time.instant(), true)) {
                            throw end("the provider has issued no refresh token");
                        }
                        return stored();
                    }
                    if (isRecent(lastRejection)) {
                        return stored();
                    }
                    var refreshed = refresh(stored());
                    lastRejection = time.instant();
                    return refreshed;
                });
    }

    /// Stores LXD's cookie, unless the login that has earned it was replaced meanwhile.
    void keepCookie(StoredLogin used, String cookie) throws IOException {
        unlessReplaced(used, () -> file.write(used.withCookie(cookie)));
    }

    /// Deletes the tokens, and revokes them at the provider (RFC 7009).
    public Logout logout() throws IOException {
        var removed =
                file.locked(() -> {
                    var login = file.read();
                    file.delete();
                    return login;
                });
        return removed.map(this::revoke).orElse(Logout.NOT_LOGGED_IN);
    }

    private Logout revoke(StoredLogin login) {
        if (login.revocationEndpoint().isEmpty()) {
            return Logout.REVOCATION_NOT_OFFERED;
        }
        var tokens = login.tokens();
        try {
            provider.post(
                            login.revocationEndpoint(),
                            Map.of(
                                    "client_id",
                                    login.challenge().clientId(),
                                    "token",
                                    tokens.refresh().isEmpty()
                                            ? tokens.access()
                                            : tokens.refresh()))
                    .orThrow(LoginProblem.DENIED);
            return Logout.REVOKED;
        } catch (OidcException failed) {
            return Logout.REVOCATION_FAILED;
        }
    }

    /// Runs a change under the lock, unless another thread or process has stored newer tokens.
    private StoredLogin unlessReplaced(StoredLogin seen, LoginFile.Change<StoredLogin> change)
            throws IOException {
        return file.locked(() -> {
            var present = stored();
            return present.tokens().equals(seen.tokens()) ? change.run() : present;
        });
    }

    private StoredLogin refresh(StoredLogin login) throws IOException {
        if (outage.isPresent() && isRecent(outage.get().at())) {
            throw outage.get().cause();
        }
        var token = login.tokens().refresh();
        var asked = time.instant();
        try {
            var reply =
                    provider.post(
                            login.tokenEndpoint(),
                            Map.of(
                                    "grant_type",
                                    "refresh_token",
                                    "client_id",
                                    login.challenge().clientId(),
                                    "refresh_token",
                                    token));
            return file.write(login.with(reply.orThrow(LoginProblem.ENDED).tokens(asked, token)));
        } catch (OidcException failed) {
            if (failed.problem() == LoginProblem.ENDED) {
                file.delete();
            } else {
                outage = Optional.of(new Outage(time.instant(), failed));
            }
            throw failed;
        }
    }

    private boolean isRecent(Instant moment) {
        return Duration.between(moment, time.instant()).abs().compareTo(BACKOFF) < 0;
    }

    private OidcException end(String reason) throws IOException {
        file.delete();
        return LoginProblem.ENDED.because(reason);
    }

    private StoredLogin stored() throws OidcException {
        return file.read().orElseThrow(() -> LoginProblem.ENDED.because(""));
    }
}
