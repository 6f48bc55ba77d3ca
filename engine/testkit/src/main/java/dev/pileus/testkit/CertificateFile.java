package dev.pileus.testkit;

import dev.pileus.base.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

/// A daemon's certificate file in PEM format.
record CertificateFile(Path file) {
    X509Certificate read() {
        try (var pem = Files.newInputStream(file)) {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(pem);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        } catch (CertificateException e) {
            throw new IllegalStateException("No certificate in " + file, e);
        }
    }

    /// Returns the certificate's SHA-256 fingerprint in hexadecimal.
    String fingerprint() {
        try {
            return Sha256.hex(read().getEncoded());
        } catch (CertificateException e) {
            throw new IllegalStateException("Cannot take the fingerprint of " + file, e);
        }
    }
}
