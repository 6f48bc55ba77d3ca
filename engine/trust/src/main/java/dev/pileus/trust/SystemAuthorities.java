package dev.pileus.trust;

import dev.pileus.base.ProcessVariables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the operating system's certificate authorities from the same locations as the stock
/// clients. A bundled Java runtime does not include those that an administrator has installed.
final class SystemAuthorities {
    /// The paths of the CA certificate bundles of Debian, Fedora, openSUSE, RHEL and Alpine.
    private static final List<String> BUNDLES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem",
                    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "/etc/ssl/cert.pem");

    private static final List<String> KEY_STORES =
            List.of("Windows-ROOT", "KeychainStore-ROOT", "KeychainStore");

    private SystemAuthorities() {}

    /// Returns the authorities of this machine, which are read once.
    static List<X509Certificate> ofThisMachine() {
        return Loaded.CERTIFICATES;
    }

    /// Reads `SSL_CERT_FILE` or else the distribution's bundle, and the files in `SSL_CERT_DIR`.
    /// Skips files that hold no certificate.
    static List<X509Certificate> inFiles(Map<String, String> environment) {
        var bundle =
                Optional.ofNullable(environment.get("SSL_CERT_FILE"))
                        .filter(name -> !name.isEmpty())
                        .map(Path::of)
                        .or(() -> BUNDLES.stream().map(Path::of).filter(Files::exists).findFirst());
        var others =
                Stream.of(
                                environment
                                        .getOrDefault("SSL_CERT_DIR", "")
                                        .split(File.pathSeparator, -1))
                        .filter(name -> !name.isEmpty())
                        .flatMap(name -> filesIn(Path.of(name)).stream());
        return Stream.concat(bundle.stream(), others).flatMap(SystemAuthorities::read).toList();
    }

    private static List<Path> filesIn(Path directory) {
        try (var files = Files.list(directory)) {
            return files.filter(Files::isRegularFile).toList();
        } catch (IOException absent) {
            return List.of();
        }
    }

    private static Stream<X509Certificate> read(Path file) {
        try {
            return PemCertificates.read(file).stream();
        } catch (IdentityException unusable) {
            return Stream.empty();
        }
    }

    private static Stream<X509Certificate> inKeyStore(String type) {
        try {
            var store = KeyStore.getInstance(type);
            store.load(null, null);
            var found = new ArrayList<X509Certificate>();
            for (var alias : Collections.list(store.aliases())) {
                if (store.isCertificateEntry(alias)
                        && store.getCertificate(alias) instanceof X509Certificate certificate) {
                    found.add(certificate);
                }
            }
            return found.stream();
        } catch (GeneralSecurityException | IOException ofAnotherSystem) {
            return Stream.empty();
        }
    }

    /// Holds the system's CA certificates, so that they are read only at first use.
    private static final class Loaded {
        static final List<X509Certificate> CERTIFICATES =
                Stream.concat(
                                inFiles(ProcessVariables.ofThisProcess()).stream(),
                                KEY_STORES.stream().flatMap(SystemAuthorities::inKeyStore))
                        .toList();
    }
}
