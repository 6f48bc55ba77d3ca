package dev.pileus.trust;

import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// An identity as PEM certificate and PEM key, the form in which it is transmitted. Never prints
/// the key.
public record IdentityPem(String certificate, String key) {
    public static IdentityPem of(ClientIdentity identity) {
        return new IdentityPem(
                PemCertificates.text(identity.chain()), PrivateKeyFile.text(identity.key()));
    }

    /// Parses the certificate and the key, and checks that they match.
    ///
    /// @throws IllegalArgumentException if either is malformed or they do not match; the message
    ///   gives the reason but none of their content
    public ClientIdentity identity() {
        return new ClientIdentity(chain(), privateKey());
    }

    /// Parses the private key.
    ///
    /// @throws IllegalArgumentException if it is not an unencrypted PEM private key
    public PrivateKey privateKey() {
        return PrivateKeyFile.parse(key);
    }

    /// Parses the certificate and any intermediate ones.
    ///
    /// @throws IllegalArgumentException if the text is malformed or holds no PEM certificate
    public List<X509Certificate> chain() {
        try {
            return PemCertificates.parse(certificate);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("The certificate is no PEM certificate", e);
        }
    }

    @Override
    public String toString() {
        return "IdentityPem[]";
    }
}
