package dev.pileus.trust;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// A TLS identity: a certificate, followed by any intermediate ones, and the private key of the
/// first. Immutable; never prints the key.
///
/// Files with such a pair are read by [IdentityFiles].
public record ClientIdentity(List<X509Certificate> chain, PrivateKey key) {
    /// Checks that the private key belongs to the first certificate of the chain.
    ///
    /// @throws IllegalArgumentException if the chain is empty or the key belongs to another
    ///   certificate
    public ClientIdentity {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("A client identity needs a certificate");
        }
        if (!belongTogether(chain.getFirst().getPublicKey(), key)) {
            throw new IllegalArgumentException(
                    "The private key does not belong to the certificate");
        }
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    public Fingerprint fingerprint() {
        return Fingerprint.of(certificate());
    }

    /// Returns a thread-safe key manager that presents this identity to every peer that requests
    /// one.
    public X509ExtendedKeyManager keyManager() {
        return new IdentityKeyManager(this);
    }

    @Override
    public String toString() {
        return "ClientIdentity[" + fingerprint().shortForm() + "]";
    }

    private static boolean belongTogether(PublicKey publicKey, PrivateKey privateKey) {
        var probe = new byte[] {'p', 'i', 'l', 'e', 'u', 's'};
        try {
            var signature = Signature.getInstance(signatureAlgorithm(publicKey));
            signature.initSign(privateKey);
            signature.update(probe);
            var signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(probe);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static String signatureAlgorithm(PublicKey key) {
        return switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        };
    }

    /// Presents one identity, as client or as server, regardless of the issuers that the peer
    /// accepts: clusters identify certificates by fingerprint, and the JDK's key managers withhold
    /// self-signed ones from a server that lists CAs.
    private static final class IdentityKeyManager extends X509ExtendedKeyManager {
        private static final String ALIAS = "identity";

        private final ClientIdentity identity;

        IdentityKeyManager(ClientIdentity identity) {
            this.identity = identity;
        }

        @Override
        public @Nullable String chooseClientAlias(
                String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return aliasFor(keyTypes);
        }

        @Override
        public @Nullable String chooseEngineClientAlias(
                String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
            return aliasFor(keyTypes);
        }

        @Override
        public String @Nullable [] getClientAliases(
                String keyType, Principal @Nullable [] issuers) {
            return Stream.ofNullable(aliasFor(keyType)).toArray(String[]::new);
        }

        @Override
        public String @Nullable [] getServerAliases(
                String keyType, Principal @Nullable [] issuers) {
            return Stream.ofNullable(aliasFor(keyType)).toArray(String[]::new);
        }

        @Override
        public @Nullable String chooseServerAlias(
                String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return aliasFor(keyType);
        }

        @Override
        public @Nullable String chooseEngineServerAlias(
                String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
            return aliasFor(keyType);
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return alias.equals(ALIAS) ? identity.chain().toArray(X509Certificate[]::new) : null;
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return alias.equals(ALIAS) ? identity.key() : null;
        }

        private @Nullable String aliasFor(String... keyTypes) {
            var own = identity.certificate().getPublicKey().getAlgorithm();
            return Arrays.asList(keyTypes).contains(own) ? ALIAS : null;
        }
    }
}
