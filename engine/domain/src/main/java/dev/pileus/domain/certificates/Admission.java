package dev.pileus.domain.certificates;

import dev.pileus.api.ApiException;
import dev.pileus.api.InvalidTokenException;
import dev.pileus.api.JoinToken;
import dev.pileus.api.TrustToken;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.members.JoinService.Newcomer;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PasswordHash;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Adds untrusted clients and joining members to the trust store if they present a token or the
/// trust password (contract 7.2, 7.3). The certificate is taken from the request body, or else from
/// the TLS handshake. Safe for use by many threads.
public final class Admission {
    private static final String TRUST_PASSWORD = "core.trust_password";

    private final CertificatesService certificates;
    private final ClientTokens clientTokens;
    private final MemberTokens memberTokens;
    private final ConfigValues settings;
    private final PasswordAttempts attempts;

    /// Creates the service.
    ///
    /// @param settings the cluster-wide server configuration
    public Admission(
            CertificatesService certificates,
            MemberTokens memberTokens,
            ConfigValues settings,
            InstantSource time) {
        this.certificates = certificates;
        this.clientTokens = certificates.tokens();
        this.memberTokens = memberTokens;
        this.settings = settings;
        this.attempts = new PasswordAttempts(time);
    }

    /// Verifies the token or password and adds the certificate to the trust store.
    ///
    /// @param shown the client certificate of the TLS handshake
    /// @param address the caller's address; also the name of a client that gives none
    /// @return the URL of the new entry
    /// @throws ApiException 400 if the certificate is malformed, 403 without a certificate or a
    ///   valid token or password, 409 if already trusted, 429 after too many password attempts
    public String admit(
            CertificateRequest request, Optional<X509Certificate> shown, String address) {
        var certificate = certificate(request, shown);
        if (request.type().equals(CertificateType.SERVER.title())) {
            return admitMember(request, certificate, address);
        }
        var token = clientToken(request.proof());
        if (token.isPresent()) {
            return admitByToken(token.get(), certificate);
        }
        requirePassword(address, request.password());
        return certificates.add(
                named(request, address, CertificateType.CLIENT),
                certificate,
                reader -> Batch.empty());
    }

    /// Returns the certificate to trust: the one in the request body, else that of the TLS
    /// handshake. `incus admin init` presents none in its handshake, and sends the server's
    /// certificate in the body.
    private static X509Certificate certificate(
            CertificateRequest request, Optional<X509Certificate> shown) {
        return request.certificate().isEmpty()
                ? shown.orElseThrow(Admission::unauthorized)
                : CertificateParser.read(request.certificate());
    }

    private String admitByToken(TrustToken shown, X509Certificate certificate) {
        var token = clientTokens.find(shown);
        var promised = clientTokens.request(token);
        var url =
                certificates.add(promised, certificate, reader -> clientTokens.use(reader, token));
        clientTokens.publishUsed(token);
        return url;
    }

    private String admitMember(
            CertificateRequest request, X509Certificate certificate, String address) {
        var token = joinToken(request.proof());
        if (token.isEmpty()) {
            requirePassword(address, request.password());
        }
        return certificates.add(
                named(request, request.name(), CertificateType.SERVER),
                certificate,
                reader ->
                        token.map(join ->
                                        memberTokens.redeem(
                                                reader,
                                                new Newcomer(
                                                        request.name(),
                                                        request.address(),
                                                        Fingerprint.of(certificate).hex()),
                                                join.secret()))
                                .orElse(Batch.empty()));
    }

    private void requirePassword(String address, String password) {
        var hash = settings.value(TRUST_PASSWORD);
        var host = Caller.network(address);
        if (password.isEmpty() || hash.isEmpty() || !attempts.attempt(host, password, hash)) {
            throw unauthorized();
        }
    }

    private static CertificateRequest named(
            CertificateRequest request, String fallback, CertificateType type) {
        return new CertificateRequest(
                request.name().isEmpty() ? fallback : request.name(),
                type.title(),
                false,
                List.of(),
                "",
                request.description(),
                "",
                "",
                false,
                "");
    }

    private static Optional<TrustToken> clientToken(String text) {
        try {
            return Optional.of(TrustToken.decode(text));
        } catch (InvalidTokenException none) {
            return Optional.empty();
        }
    }

    private static Optional<JoinToken> joinToken(String text) {
        try {
            return Optional.of(JoinToken.decode(text));
        } catch (InvalidTokenException none) {
            return Optional.empty();
        }
    }

    private static ApiException unauthorized() {
        return new ApiException(403, "not authorized");
    }

    /// Redeems join tokens, which authorize the certificates of joining members.
    @FunctionalInterface
    public interface MemberTokens {
        /// Returns a batch that binds a token to the joining member's certificate. While that
        /// certificate is trusted, no other can use the token.
        ///
        /// @throws dev.pileus.api.ApiException 403 if no valid token matches, 409 if such a member
        ///   exists; the token then stays unused
        Batch redeem(Reader reader, Newcomer newcomer, String secret);
    }

    /// Rate-limits trust password checks. They run one at a time, since hashing is deliberately
    /// slow, and failures per host are limited to prevent guessing. Thread-safe.
    static final class PasswordAttempts {
        private static final int WRONG = 10;
        private static final Duration PAUSE = Duration.ofMinutes(1);
        private static final Duration QUEUE = Duration.ofSeconds(3);
        private static final int REMEMBERED = 10_000;
        private static final int TOO_MANY = 429;

        private final InstantSource time;
        private final ReentrantLock comparing = new ReentrantLock(true);

        /// Failed attempts by host, least recent first.
        private final Map<String, Failures> failures = new LinkedHashMap<>();

        PasswordAttempts(InstantSource time) {
            this.time = time;
        }

        /// Returns whether the password is correct.
        ///
        /// @param host the caller's origin, by which failures are counted
        /// @param hash the stored hash of the trust password
        /// @throws ApiException 429 if there have been too many attempts
        boolean attempt(String host, String password, String hash) {
            if (!enter()) {
                throw new ApiException(TOO_MANY, "Too many passwords are being tried");
            }
            try {
                var before = failures.get(host);
                if (before != null && before.count() >= WRONG && isRecent(before)) {
                    throw new ApiException(
                            TOO_MANY, "Too many wrong passwords, try again in a minute");
                }
                if (PasswordHash.matches(password, hash)) {
                    failures.remove(host);
                    return true;
                }
                remember(host, before);
                return false;
            } finally {
                comparing.unlock();
            }
        }

        private boolean enter() {
            try {
                return comparing.tryLock(QUEUE.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private boolean isRecent(Failures before) {
            return time.instant().isBefore(before.last().plus(PAUSE));
        }

        private void remember(String host, @Nullable Failures before) {
            failures.remove(host);
            if (failures.size() >= REMEMBERED) {
                failures.remove(failures.keySet().iterator().next());
            }
            var count = before != null && isRecent(before) ? before.count() + 1 : 1;
            failures.put(host, new Failures(count, time.instant()));
        }

        private record Failures(int count, Instant last) {}
    }
}
