package dev.pileus.domain.certificates;

import dev.pileus.api.ApiException;
import dev.pileus.trust.PemCertificates;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;

/// Parses certificates in the encodings that clients send.
final class CertificateParser {
    private CertificateParser() {}

    /// Parses a certificate given as PEM, or as base64 of the DER form.
    ///
    /// @throws ApiException 400 if it is neither
    static X509Certificate read(String text) {
        try {
            return text.contains("-----BEGIN")
                    ? PemCertificates.parse(text).getFirst()
                    : decode(Base64.getMimeDecoder().decode(validateBase64(text)));
        } catch (CertificateException e) {
            throw new ApiException(400, "Invalid certificate material: it is no certificate");
        }
    }

    static String pem(X509Certificate certificate) {
        return PemCertificates.text(List.of(certificate));
    }

    /// Rejects invalid base64, since the MIME decoder silently skips illegal characters.
    private static String validateBase64(String text) {
        var packed = text.replaceAll("[\\r\\n]", "");
        for (var i = 0; i < packed.length(); i++) {
            if ("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="
                            .indexOf(packed.charAt(i))
                    < 0) {
                throw new ApiException(400, "illegal base64 data at input byte " + i);
            }
        }
        if (packed.length() % 4 != 0) {
            throw new ApiException(400, "illegal base64 data at input byte " + packed.length());
        }
        return packed;
    }

    private static X509Certificate decode(byte[] der) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(der));
    }
}
