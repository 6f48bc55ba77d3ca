package dev.pileus.trust;

import dev.pileus.trust.ServerTrust.AuthorityTrustManager;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The certificate authorities that may vouch for a server.
///
/// @param file holds their certificates, like `client.ca`; empty for those of this machine
/// @param serverName the name that identifies the cluster at any address, since members are usually
///   reached by IP addresses that its certificate does not list; empty if only the host counts
public record Authority(Optional<Path> file, String serverName) {
    /// Trusts this machine's certificate authorities, with no server name other than the host of
    /// the connection.
    public static final Authority SYSTEM = new Authority(Optional.empty(), "");

    /// The key exchange that JSSE reports for TLS 1.3.
    private static final String ANY_KEY_EXCHANGE = "UNKNOWN";

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /// Returns a copy whose server name is taken from a certificate: `host` if the certificate
    /// covers it, else its first DNS name without a wildcard. A self-signed certificate gives no
    /// name.
    public Authority naming(X509Certificate certificate, String host) {
        if (isSelfSigned(certificate)) {
            return new Authority(file, "");
        }
        var plain = names(certificate, DNS_NAME).filter(name -> !name.contains("*"));
        return new Authority(file, covers(certificate, host) ? host : plain.findFirst().orElse(""));
    }

    /// Returns whether the chain is valid now and leads to one of the authorities, and covers the
    /// server name if there is one. Reads files.
    ///
    /// @param chain the server's certificate, followed by those of its issuers
    public boolean vouchesFor(List<X509Certificate> chain) {
        try {
            check(chain.toArray(X509Certificate[]::new), ANY_KEY_EXCHANGE);
            return serverName.isEmpty() || covers(chain.getFirst(), serverName);
        } catch (UntrustedCertificateException unknown) {
            return false;
        }
    }

    /// Validates a certificate chain against the authorities, without checking host names.
    void check(X509Certificate[] chain, String authType) throws UntrustedCertificateException {
        if (file.isEmpty()) {
            AuthorityTrustManager.ofThisMachine().check(chain, authType);
            return;
        }
        try {
            AuthorityTrustManager.trusting(PemCertificates.read(file.get())).check(chain, authType);
        } catch (IdentityException unusable) {
            throw new UntrustedCertificateException(chain[0], unusable);
        }
    }

    private static boolean isSelfSigned(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    }

    private static boolean covers(X509Certificate certificate, String host) {
        try {
            var address = InetAddress.ofLiteral(host);
            return names(certificate, IP_ADDRESS)
                    .map(InetAddress::ofLiteral)
                    .anyMatch(address::equals);
        } catch (IllegalArgumentException notAnAddress) {
            return coversName(certificate, host);
        }
    }

    private static boolean coversName(X509Certificate certificate, String host) {
        var wildcard = host.replaceFirst("^[^.]+\\.", "*.");
        return names(certificate, DNS_NAME)
                .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
    }

    private static Stream<String> names(X509Certificate certificate, int type) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(entries -> entries.stream())
                    .filter(entry -> Objects.equals(entry.getFirst(), type))
                    .map(entry -> String.valueOf(entry.get(1)));
        } catch (CertificateParsingException damaged) {
            return Stream.empty();
        }
    }
}
