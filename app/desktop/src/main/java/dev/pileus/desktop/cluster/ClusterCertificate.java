package dev.pileus.desktop.cluster;

import dev.pileus.api.Certificate;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the cluster certificate, which all members present, from the loaded cluster state.
public final class ClusterCertificate {
    /// The type given to the cluster certificate when it is listed with the trusted certificates.
    public static final String TYPE = "cluster";

    private ClusterCertificate() {}

    /// Returns the name of a certificate's type; an unknown one as the server has worded it.
    public static Phrase type(Certificate certificate) {
        return switch (certificate.type()) {
            case "client",
                    "server",
                    "cluster",
                    "metrics",
                    "token",
                    "identity",
                    "pending",
                    "link",
                    "oidc",
                    "bearer" ->
                    Phrase.of("views.certificates.type." + certificate.type());
            default -> Phrase.verbatim(certificate.type());
        };
    }

    /// Returns when the cluster certificate expires; empty if the server does not report it.
    public static Optional<Instant> expiry(ClusterImage image) {
        return expiry(image.server().environment().certificate());
    }

    /// Returns when a certificate expires; empty if it is blank or cannot be parsed.
    ///
    /// @param pem PEM text, of which only the first certificate counts
    public static Optional<Instant> expiry(String pem) {
        if (pem.isBlank()) {
            return Optional.empty();
        }
        try {
            return PemCertificates.parse(pem).stream()
                    .findFirst()
                    .map(X509Certificate::getNotAfter)
                    .map(date -> date.toInstant());
        } catch (CertificateException unreadable) {
            return Optional.empty();
        }
    }

    /// Returns the server's or cluster's own certificate, named after its file, followed by the
    /// trusted certificates of members and clients.
    public static List<Certificate> withTrusted(ClusterImage image) {
        return Stream.concat(own(image).stream(), image.certificates().stream()).toList();
    }

    private static Optional<Certificate> own(ClusterImage image) {
        var environment = image.server().environment();
        return environment.certificate().isBlank()
                ? Optional.empty()
                : Optional.of(
                        new Certificate(
                                environment.serverClustered() ? "cluster.crt" : "server.crt",
                                environment.serverClustered() ? TYPE : "server",
                                false,
                                List.of(),
                                environment.certificate(),
                                "",
                                environment.certificateFingerprint()));
    }
}
