package dev.pileus.trust;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.Certificate;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/// Recognizes the keys that Incus, LXD and their clients cannot use for TLS. Incus installs some of
/// them, such as P-224, and then fails every handshake.
public final class KeyTypes {
    /// The usable types, for English error messages.
    public static final String USABLE =
            "RSA of up to 8192 bits, EC P-256, P-384 or P-521, or Ed25519";

    /// The largest key that Go accepts from a TLS peer.
    private static final int MAX_RSA_BITS = 8192;

    private static final Set<ASN1ObjectIdentifier> CURVES =
            Set.of(
                    SECObjectIdentifiers.secp256r1,
                    SECObjectIdentifiers.secp384r1,
                    SECObjectIdentifiers.secp521r1);

    private static final Map<ASN1ObjectIdentifier, String> NAMES =
            Map.of(
                    new ASN1ObjectIdentifier("1.3.101.113"),
                    "Ed448",
                    PKCSObjectIdentifiers.id_RSASSA_PSS,
                    "RSA-PSS",
                    X9ObjectIdentifiers.id_dsa,
                    "DSA");

    private static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");

    private KeyTypes() {}

    /// Returns the type of a certificate's key, such as `EC secp256k1`; empty if it is usable.
    public static Optional<String> unusable(X509Certificate certificate) {
        return unusable(SubjectPublicKeyInfo.getInstance(certificate.getPublicKey().getEncoded()));
    }

    /// Returns the unusable key type of a certificate that the JDK refuses to parse, as it does for
    /// unknown curves; empty if the key is usable or the certificate is damaged.
    static Optional<String> unusable(byte[] certificate) {
        try {
            return unusable(Certificate.getInstance(certificate).getSubjectPublicKeyInfo());
        } catch (RuntimeException damaged) {
            // Bouncy Castle answers damaged input with many kinds of unchecked exceptions.
            return Optional.empty();
        }
    }

    private static Optional<String> unusable(SubjectPublicKeyInfo key) {
        var algorithm = key.getAlgorithm().getAlgorithm();
        if (algorithm.equals(PKCSObjectIdentifiers.rsaEncryption)) {
            int bits =
                    RSAPublicKey.getInstance(key.getPublicKeyData().getOctets())
                            .getModulus()
                            .bitLength();
            return bits > MAX_RSA_BITS ? Optional.of("RSA " + bits) : Optional.empty();
        }
        if (algorithm.equals(X9ObjectIdentifiers.id_ecPublicKey)) {
            if (!(key.getAlgorithm().getParameters() instanceof ASN1ObjectIdentifier curve)) {
                return Optional.of("EC (explicit parameters)");
            }
            var name = Optional.ofNullable(ECNamedCurveTable.getName(curve)).orElse(curve.getId());
            return CURVES.contains(curve) ? Optional.empty() : Optional.of("EC " + name);
        }
        return algorithm.equals(ED25519)
                ? Optional.empty()
                : Optional.of(NAMES.getOrDefault(algorithm, algorithm.getId()));
    }

    /// Thrown for a certificate that cannot be parsed because of its key type.
    static final class UnusableException extends CertificateException {
        private static final long serialVersionUID = 1L;

        private final String type;

        UnusableException(String type, Throwable cause) {
            super("Unusable key type " + type, cause);
            this.type = type;
        }

        String type() {
            return type;
        }
    }
}
