package dev.pileus.trust;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// A client's policy for accepting server certificates. A rejection is reported as an
/// [UntrustedCertificateException] with the certificate that was presented.
public sealed interface ServerTrust {
    /// Accepts exactly one certificate, ignoring its validity dates, names and issuer. The usual
    /// policy, because all members of a cluster present the same self-signed certificate.
    record Pinned(Fingerprint fingerprint) implements ServerTrust {
        @Override
        public X509TrustManager trustManager() {
            return new PinnedTrustManager(fingerprint);
        }
    }

    /// Accepts any of several pinned certificates, for use while a cluster replaces its
    /// certificate.
    record PinnedSet(Set<Fingerprint> fingerprints) implements ServerTrust {
        public PinnedSet {
            fingerprints = Set.copyOf(fingerprints);
        }

        @Override
        public X509TrustManager trustManager() {
            return new PinnedSetTrustManager(fingerprints);
        }
    }

    /// A set of pinned certificates that can be replaced while connections are open, since a
    /// cluster may change its certificate during a client's lifetime.
    final class Renewable implements ServerTrust {
        private volatile boolean needsAuthority;
        private volatile Optional<Authority> authority;
        private volatile Set<Fingerprint> expected;
        private volatile List<X509Certificate> accepted = List.of();

        private Renewable(Optional<Fingerprint> first, Optional<Authority> authority) {
            this.expected = first.map(Set::of).orElse(Set.of());
            this.needsAuthority = first.isEmpty();
            this.authority = authority;
        }

        /// Returns whether this policy has no pin of its own, and thus validates against CAs.
        public boolean needsAuthority() {
            return needsAuthority;
        }

        /// Returns the server's certificate chain from the latest handshake that passed this
        /// policy; empty before the first.
        public List<X509Certificate> accepted() {
            return accepted;
        }

        @Override
        public Optional<String> serverName() {
            return authority.map(Authority::serverName).filter(name -> !name.isEmpty());
        }

        @Override
        public Optional<Fingerprint> pin() {
            return needsAuthority ? Optional.empty() : expected.stream().findFirst();
        }

        /// Replaces the pinned certificates from the next handshake on. Certificates of the
        /// policy's authority remain accepted.
        public void expect(Set<Fingerprint> fingerprints) {
            expected = Set.copyOf(fingerprints);
        }

        /// Accepts the certificates of this authority too, in place of those of another.
        public void trust(Authority other) {
            authority = Optional.of(other);
        }

        /// Accepts only the pinned certificates from the next handshake on.
        public void dropAuthority() {
            authority = Optional.empty();
            needsAuthority = false;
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
                    if (!isPinned(chain[0])) {
                        checkUnpinned(chain, authType);
                    }
                    accepted = List.of(chain);
                }
            };
        }

        private void checkUnpinned(X509Certificate[] chain, String authType)
                throws UntrustedCertificateException {
            try {
                authority
                        .orElseThrow(
                                () -> new UntrustedCertificateException(chain[0], (Throwable) null))
                        .check(chain, authType);
            } catch (UntrustedCertificateException unknown) {
                throw pin().map(pin -> new UntrustedCertificateException(chain[0], pin))
                        .orElse(unknown);
            }
        }
    }

    /// Accepts certificates signed by a CA that this system trusts. The client must also verify the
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

    /// Rejects every certificate. The failed handshake reveals the server's certificate before any
    /// request is sent.
    record Nobody() implements ServerTrust {
        @Override
        public X509TrustManager trustManager() {
            return new NobodyTrustManager();
        }
    }

    static ServerTrust pinned(Fingerprint fingerprint) {
        return new Pinned(fingerprint);
    }

    /// Returns a policy whose pinned certificates can be replaced later.
    ///
    /// @param first the initial pin; empty to validate against the system's CAs
    static Renewable renewable(Optional<Fingerprint> first) {
        return new Renewable(
                first, first.isEmpty() ? Optional.of(Authority.SYSTEM) : Optional.empty());
    }

    /// Returns the policy of the stock clients: it accepts the pinned certificate, and any other
    /// that the authority vouches for, such as a renewed one.
    static Renewable renewable(Optional<Fingerprint> first, Authority authority) {
        return new Renewable(first, Optional.of(authority));
    }

    static ServerTrust authorities() {
        return new Authorities();
    }

    /// Returns a policy that rejects every certificate.
    static ServerTrust nobody() {
        return new Nobody();
    }

    /// Returns whether a certificate is trusted by fingerprint alone. If not, the host name must be
    /// verified as well.
    default boolean isPinned(X509Certificate certificate) {
        return true;
    }

    /// Returns the server name that an unpinned certificate may carry instead of the connection's
    /// host name.
    default Optional<String> serverName() {
        return Optional.empty();
    }

    /// Returns the pinned fingerprint, to report as the expected one when a certificate is signed
    /// by a trusted CA but issued for another host name.
    default Optional<Fingerprint> pin() {
        return Optional.empty();
    }

    /// Returns a thread-safe trust manager that applies this policy.
    X509TrustManager trustManager();

    /// Returns a TLS socket factory that applies this policy.
    ///
    /// @param keys supply the client certificate; none for an anonymous client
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

    /// Accepts any of several pinned certificates: while a cluster replaces its certificate,
    /// members may present the old or the new one.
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

    /// Rejects every certificate; the exception carries the one presented.
    static final class NobodyTrustManager extends ServerCertificateCheck {
        @Override
        void check(X509Certificate[] chain, String authType) throws UntrustedCertificateException {
            throw new UntrustedCertificateException(chain[0], (Throwable) null);
        }
    }

    /// Accepts certificates signed by a CA in a key store; a rejection carries the one presented.
    final class AuthorityTrustManager extends ServerCertificateCheck {
        private final X509TrustManager authorities;

        private AuthorityTrustManager(X509TrustManager authorities) {
            this.authorities = authorities;
        }

        /// Trusts the authorities of the Java runtime and those of the operating system.
        static AuthorityTrustManager ofThisMachine() {
            var ofJava = Arrays.stream(of(null).getAcceptedIssuers());
            return trusting(
                    Stream.concat(ofJava, SystemAuthorities.ofThisMachine().stream()).toList());
        }

        /// Returns the JDK's standard TLS socket factory, trusting this machine's certificate
        /// authorities. Unlike those of a [ServerTrust], its sockets verify the host name when
        /// their parameters ask for it.
        public static SSLSocketFactory namedHosts() {
            try {
                var context = SSLContext.getInstance("TLS");
                context.init(null, new TrustManager[] {ofThisMachine().authorities}, null);
                return context.getSocketFactory();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("This Java runtime has no TLS", e);
            }
        }

        static AuthorityTrustManager trusting(List<X509Certificate> authorities) {
            try {
                var store = KeyStore.getInstance(KeyStore.getDefaultType());
                store.load(null, null);
                for (var authority : authorities) {
                    store.setCertificateEntry(Integer.toString(store.size()), authority);
                }
                return of(store);
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("This Java runtime has no key store", e);
            }
        }

        /// Returns a trust manager for the certificate authorities in a key store.
        ///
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
