package dev.pileus.client.login;

import dev.pileus.base.Retry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Predicate;

/// A login that waits for the user to confirm a code in a browser (RFC 8628).
public final class DeviceFlow {
    /// The default polling interval, and its increase after `slow_down` or a failed request.
    private static final Duration STEP = Duration.ofSeconds(5);

    private static final long DEFAULT_LIFETIME_SECONDS = 600;

    private final ProviderClient provider;
    private final LoginFile file;
    private final LoginChallenge challenge;
    private final InstantSource time;
    private final ProviderClient.Reply metadata;
    private final ProviderClient.Reply codes;
    private final URI address;
    private final Instant expiresAt;

    /// Asks the provider for a code.
    DeviceFlow(
            ProviderClient provider, LoginFile file, LoginChallenge challenge, InstantSource time)
            throws OidcException {
        this.provider = provider;
        this.file = file;
        this.challenge = challenge;
        this.time = time;
        metadata = provider.discover(challenge.issuer());
        var endpoint = metadata.text("device_authorization_endpoint");
        if (endpoint.isEmpty()) {
            throw LoginProblem.DENIED.because(challenge.issuer() + " offers no device flow");
        }
        codes =
                provider.post(
                                endpoint,
                                Map.of(
                                        "client_id",
                                        challenge.clientId(),
                                        "scope",
                                        challenge.scope(),
                                        "audience",
                                        challenge.audience()))
                        .orThrow(LoginProblem.DENIED);
        if (code().isEmpty() || codes.text("device_code").isEmpty()) {
            throw LoginProblem.DENIED.because(challenge.issuer() + " has sent no code");
        }
        var complete = codes.text("verification_uri_complete");
        address =
                ProviderClient.secure(
                                complete.isEmpty() ? codes.text("verification_uri") : complete)
                        .uri();
        expiresAt = time.instant().plus(codes.seconds("expires_in", DEFAULT_LIFETIME_SECONDS));
    }

    public String code() {
        return codes.text("user_code");
    }

    public URI address() {
        return address;
    }

    public Instant expiresAt() {
        return expiresAt;
    }

    /// Polls until the user has confirmed, and stores the login. Outlasts an outage of the
    /// provider.
    public void await() throws IOException, InterruptedException {
        await(Retry::pause);
    }

    /// Polls with another way to pause, which returns false if it is interrupted.
    void await(Predicate<Duration> pause) throws IOException, InterruptedException {
        var interval = codes.seconds("interval", STEP.toSeconds());
        var outage = "";
        while (time.instant().isBefore(expiresAt)) {
            if (!pause.test(interval)) {
                Thread.interrupted();
                throw new InterruptedException();
            }
            try {
                var asked = time.instant();
                var reply =
                        provider.post(
                                metadata.text("token_endpoint"),
                                Map.of(
                                        "grant_type",
                                        "urn:ietf:params:oauth:grant-type:device_code",
                                        "client_id",
                                        challenge.clientId(),
                                        "device_code",
                                        codes.text("device_code")));
                switch (reply.text("error")) {
                    case "authorization_pending" -> outage = "";
                    case "slow_down" -> interval = interval.plus(STEP);
                    case "expired_token" -> throw LoginProblem.CODE_EXPIRED.because("");
                    default -> {
                        requireBearer(reply.orThrow(LoginProblem.DENIED));
                        store(reply.tokens(asked, ""));
                        return;
                    }
                }
            } catch (OidcException failed) {
                if (failed.problem() != LoginProblem.PROVIDER_UNAVAILABLE) {
                    throw failed;
                }
                outage = failed.detail();
                interval = interval.plus(STEP);
            }
        }
        throw (outage.isEmpty() ? LoginProblem.CODE_EXPIRED : LoginProblem.PROVIDER_UNAVAILABLE)
                .because(outage);
    }

    /// Refuses a token of another type (RFC 6749, 7.1). A missing type is taken as `Bearer`.
    private static void requireBearer(ProviderClient.Reply reply) throws OidcException {
        var type = reply.text("token_type");
        if (!type.isEmpty() && !type.equalsIgnoreCase("Bearer")) {
            throw LoginProblem.DENIED.because("not a bearer token: " + type);
        }
    }

    private void store(StoredLogin.Tokens tokens) throws IOException {
        file.locked(() ->
                file.write(
                        new StoredLogin(
                                challenge,
                                metadata.text("token_endpoint"),
                                metadata.text("revocation_endpoint"),
                                tokens,
                                "")));
    }
}
