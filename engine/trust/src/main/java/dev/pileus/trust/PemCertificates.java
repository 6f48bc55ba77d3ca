package dev.pileus.trust;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemReader;

/// Certificates as PEM text: in files such as `servercerts/NAME.crt` and in the API's documents.
public final class PemCertificates {
    private static final String LABEL = "CERTIFICATE";

    private PemCertificates() {}

    /// Returns all certificates of a PEM file, at least one, or that of a DER file.
    ///
    /// @throws IdentityException if the file cannot be read or holds no certificate
    public static List<X509Certificate> read(Path file) throws IdentityException {
        var content = SmallFile.read(file);
        try {
            return PemText.isDer(content) ? List.of(decode(content)) : parse(PemText.of(content));
        } catch (KeyTypes.UnusableException e) {
            throw new IdentityException.UnusableKey(file, e.type());
        } catch (CertificateException e) {
            throw new IdentityException.Malformed(file, problem(content), e);
        }
    }

    private static String problem(byte[] content) {
        if (PemText.isDer(content)) {
            return "is binary but no DER certificate; convert PKCS#12 or PKCS#7 to PEM";
        }
        var text = PemText.of(content);
        if (text.contains("-----BEGIN " + LABEL + "-----")) {
            return "holds a PEM certificate that is damaged or cut off";
        }
        return text.contains("PRIVATE KEY-----")
                ? "holds no PEM certificate, but a private key"
                : "holds no PEM certificate";
    }

    /// Writes a chain atomically, with mode 0644. The directory must exist.
    public static void write(Path file, List<X509Certificate> chain) throws IOException {
        DurableFiles.write(file, text(chain), "rw-r--r--");
    }

    /// Returns the certificates of a PEM text in their order, skipping other blocks.
    ///
    /// @throws CertificateException if the text is malformed or holds no certificate
    public static List<X509Certificate> parse(String pem) throws CertificateException {
        var certificates = new ArrayList<X509Certificate>();
        try (var reader = new PemReader(new StringReader(PemText.normalize(pem)))) {
            for (var block = reader.readPemObject();
                    block != null;
                    block = reader.readPemObject()) {
                if (block.getType().equals(LABEL)) {
                    certificates.add(decode(block.getContent()));
                }
            }
        } catch (IOException | DecoderException e) {
            throw new CertificateException("Damaged PEM text", e);
        }
        if (certificates.isEmpty()) {
            throw new CertificateException("No certificate in the PEM text");
        }
        return List.copyOf(certificates);
    }

    /// The PEM text of a chain, one block for each certificate.
    public static String text(List<X509Certificate> chain) {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            for (var certificate : chain) {
                writer.writeObject(certificate);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("A certificate without DER form", e);
        }
        return text.toString();
    }

    private static X509Certificate decode(byte[] content) throws CertificateException {
        var der = new ByteArrayInputStream(content);
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(der);
        } catch (CertificateException e) {
            var type = KeyTypes.unusable(content);
            throw type.isPresent() ? new KeyTypes.UnusableException(type.get(), e) : e;
        }
    }

    /// Reads user-supplied text files with a size limit, since a path may name any file.
    static final class SmallFile {

        private SmallFile() {}

        static byte[] read(Path file) throws IdentityException {
            try {
                return LimitedInput.bytes(file, LimitedInput.SMALL);
            } catch (LimitedInput.LimitException e) {
                throw new IdentityException.Malformed(file, "is " + e.getMessage(), null);
            } catch (NoSuchFileException e) {
                throw new IdentityException.Missing(file, e);
            } catch (IOException e) {
                throw new IdentityException.Unreadable(file, e);
            }
        }
    }
}
