package dev.pileus.trust;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// Which certificates of a server a client accepts. Whatever is refused arrives as an
/// [UntrustedCertificateException] with the certificate that was presented.
public sealed interface ServerTrust {
    /// Exactly one certificate, whatever its dates, names and issuer say: the usual way, because
    /// all members of a cluster present the same self-signed certificate.
    record Pinned(Fingerprint fingerprint) implements ServerTrust {
        @Override
        public X509TrustManager trustManager() {
            return new PinnedTrustManager(fingerprint);
        }
    }

    /// Each of several certificates: while a cluster changes its own.
    record PinnedSet(Set<Fingerprint> fingerprints) implements ServerTrust {
        public PinnedSet {
            fingerprints = Set.copyOf(fingerprints);
        }

        @Override
        public X509TrustManager trustManager() {
            return new PinnedSetTrustManager(fingerprints);
        }
    }

    /// Certificates that can be replaced by others while connections are open: a cluster may change
    /// its own under a client that stays.
    final class Renewable implements ServerTrust {
        private final boolean needsAuthority;
        private volatile Set<Fingerprint> expected;

        /// @param first empty: an authority of this machine vouches for the servers
        private Renewable(Optional<Fingerprint> first) {
            this.expected = first.map(Set::of).orElse(Set.of());
            this.needsAuthority = first.isEmpty();
        }

        /// Whether an authority vouched for the servers at the beginning.
        public boolean needsAuthority() {
            return needsAuthority;
        }

        /// Accepts these from the next handshake on, and no others but those that an authority
        /// vouches for if one did at the beginning.
        public void expect(Set<Fingerprint> fingerprints) {
            expected = Set.copyOf(fingerprints);
        }

        @Override
        public boolean isPinned(X509Certificate certificate) {
            return expected.contains(Fingerprint.of(certificate));
        }

        @Override
        public X509TrustManager trustManager() {
            return new ServerCertificateCheck() {
                @Override
                void check(X509Certificate[] chain, String authType)
                        throws UntrustedCertificateException {
                    if (needsAuthority && !isPinned(chain[0])) {
                        // read on first use, and then cached by the JDK
                        AuthorityTrustManager.ofThisMachine().check(chain, authType);
                    } else {
                        new PinnedSetTrustManager(expected).check(chain, authType);
                    }
                }
            };
        }
    }

    /// Certificates that an authority of this machine vouches for. The client must also compare the
    /// host name.
    record Authorities() implements ServerTrust {
        @Override
        public boolean isPinned(X509Certificate certificate) {
            return false;
        }

        @Override
        public X509TrustManager trustManager() {
            return AuthorityTrustManager.ofThisMachine();
        }
    }

    /// None: the handshake always fails, and so tells what a server presents before anything is
    /// sent.
    record Nobody() implements ServerTrust {
        @Override
        public X509TrustManager trustManager() {
            return new NobodyTrustManager();
        }
    }

    static ServerTrust pinned(Fingerprint fingerprint) {
        return new Pinned(fingerprint);
    }

    /// Certificates that can be replaced later.
    ///
    /// @param first empty: an authority of this machine vouches for the servers
    static Renewable renewable(Optional<Fingerprint> first) {
        return new Renewable(first);
    }

    static ServerTrust authorities() {
        return new Authorities();
    }

    static ServerTrust nobody() {
        return new Nobody();
    }

    /// Whether a certificate is accepted for itself, whatever host presents it. The names of others
    /// have to be compared.
    default boolean isPinned(X509Certificate certificate) {
        return true;
    }

    /// A manager that applies this rule. Thread-safe.
    X509TrustManager trustManager();

    /// What makes connections by this rule.
    ///
    /// @param keys with which a client presents itself; none for a stranger
    default SSLSocketFactory socketFactory(KeyManager... keys) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(keys, new TrustManager[] {trustManager()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime has no TLS", e);
        }
    }

    /// Accepts the one certificate with the pinned fingerprint.
    static final class PinnedTrustManager extends ServerCertificateCheck {
        private final Fingerprint pinned;

        PinnedTrustManager(Fingerprint pinned) {
            this.pinned = pinned;
        }

        @Override
        void check(X509Certificate[] chain, String authType) throws UntrustedCertificateException {
            if (!Fingerprint.of(chain[0]).equals(pinned)) {
                throw new UntrustedCertificateException(chain[0], pinned);
            }
        }
    }

    /// Accepts each of several certificates: while a cluster changes its own, members may present
    /// the old one or the new.
    static final class PinnedSetTrustManager extends ServerCertificateCheck {
        private final Set<Fingerprint> pinned;

        PinnedSetTrustManager(Set<Fingerprint> pinned) {
            this.pinned = Set.copyOf(pinned);
        }

        @Override
        void check(X509Certificate[] chain, String authType) throws UntrustedCertificateException {
            if (!pinned.contains(Fingerprint.of(chain[0]))) {
                throw new UntrustedCertificateException(chain[0], pinned.iterator().next());
            }
        }
    }

    /// Accepts nothing; its refusal carries what was presented.
    static final class NobodyTrustManager extends ServerCertificateCheck {
        @Override
        void check(X509Certificate[] chain, String authType) throws UntrustedCertificateException {
            throw new UntrustedCertificateException(chain[0], (Throwable) null);
        }
    }

    /// Accepts what the authorities in a key store vouch for; a refusal carries what was presented.
    final class AuthorityTrustManager extends ServerCertificateCheck {
        private final X509TrustManager authorities;

        private AuthorityTrustManager(X509TrustManager authorities) {
            this.authorities = authorities;
        }

        static AuthorityTrustManager ofThisMachine() {
            return of(null);
        }

        /// @param store null means the authorities that the Java runtime knows
        static AuthorityTrustManager of(@Nullable KeyStore store) {
            try {
                var factory =
                        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                factory.init(store);
                return Arrays.stream(factory.getTrustManagers())
                        .filter(X509TrustManager.class::isInstance)
                        .map(X509TrustManager.class::cast)
                        .findFirst()
                        .map(AuthorityTrustManager::new)
                        .orElseThrow();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("This Java runtime has no trust manager", e);
            }
        }

        @Override
        void check(X509Certificate[] chain, String authType) throws UntrustedCertificateException {
            try {
                authorities.checkServerTrusted(chain, authType);
            } catch (CertificateException e) {
                throw new UntrustedCertificateException(chain[0], e);
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authorities.getAcceptedIssuers();
        }
    }
}
