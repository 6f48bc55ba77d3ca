package dev.pileus.trust;

import dev.pileus.base.LimitedInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The authorities whose client certificates a server trusts, with their revocation lists. Only
/// certificates that one of them signed directly count. Thread-safe.
public final class CertificateAuthority {
    /// The empty set of authorities, for which every client certificate is unknown.
    public static final CertificateAuthority NONE = new CertificateAuthority(List.of(), List.of());

    private static final List<String> CLIENT_USAGES = List.of("1.3.6.1.5.5.7.3.2", "2.5.29.37.0");

    private final List<X509Certificate> issuers;
    private final List<X509CRL> lists;
    private final Optional<String> fault;

    /// Caches the issuer of each verified client certificate, which saves a signature check for
    /// each request. Certificates that no authority has signed are not cached.
    private final Map<X509Certificate, X509Certificate> issuerOf = new ConcurrentHashMap<>();

    private CertificateAuthority(List<X509Certificate> issuers, List<X509CRL> lists) {
        this.issuers = issuers;
        this.lists = lists;
        this.fault =
                lists.stream().allMatch(this::isSigned)
                        ? Optional.empty()
                        : Optional.of("the authority has not signed it");
    }

    private CertificateAuthority(List<X509Certificate> issuers, String fault) {
        this.issuers = issuers;
        this.lists = List.of();
        this.fault = Optional.of(fault);
    }

    /// Reads the authorities' certificates from `certificates`, and their revocation lists from
    /// `revocations` if that file exists. An unusable list revokes every certificate; see
    /// [#revocationFault].
    ///
    /// @throws IOException if `certificates` cannot be read, or holds no authority's certificate
    public static CertificateAuthority read(Path certificates, Path revocations)
            throws IOException {
        var issuers =
                PemCertificates.read(certificates).stream()
                        // Keeps CA certificates, and those before X.509 version 3, which have no
                        // extension that could mark them as a CA.
                        .filter(one -> one.getVersion() < 3 || one.getBasicConstraints() >= 0)
                        .toList();
        if (issuers.isEmpty()) {
            throw new IOException(certificates + " is not the certificate of an authority");
        }
        if (Files.notExists(revocations)) {
            return new CertificateAuthority(issuers, List.of());
        }
        try (var in = new ByteArrayInputStream(LimitedInput.document(revocations))) {
            var lists =
                    CertificateFactory.getInstance("X.509").generateCRLs(in).stream()
                            .map(X509CRL.class::cast)
                            .toList();
            return lists.isEmpty()
                    ? new CertificateAuthority(issuers, "it is empty")
                    : new CertificateAuthority(issuers, lists);
        } catch (IOException | GeneralSecurityException e) {
            return new CertificateAuthority(issuers, "it cannot be read: " + e.getMessage());
        }
    }

    /// Returns why the revocation list is unusable; empty if it is usable or there is none.
    public Optional<String> revocationFault() {
        return fault;
    }

    /// Returns the status of a client's certificate, whose own validity period is not checked.
    public Status status(X509Certificate client, Instant now) {
        var issuer = issuer(client);
        if (issuer.isEmpty()) {
            return Status.UNKNOWN;
        }
        if (fault.isPresent() || lists.stream().anyMatch(list -> list.isRevoked(client))) {
            return Status.REVOKED;
        }
        var current =
                !now.isBefore(issuer.get().getNotBefore().toInstant())
                        && !now.isAfter(issuer.get().getNotAfter().toInstant());
        return current && isForClients(client) ? Status.ISSUED : Status.UNKNOWN;
    }

    private Optional<X509Certificate> issuer(X509Certificate client) {
        var known = issuerOf.get(client);
        if (known != null) {
            return Optional.of(known);
        }
        var found =
                issuers.stream()
                        .filter(one ->
                                one.getSubjectX500Principal()
                                        .equals(client.getIssuerX500Principal()))
                        .filter(one -> passes(() -> client.verify(one.getPublicKey())))
                        .findFirst();
        found.ifPresent(one -> issuerOf.put(client, one));
        return found;
    }

    private boolean isSigned(X509CRL list) {
        return issuers.stream().anyMatch(one -> passes(() -> list.verify(one.getPublicKey())));
    }

    /// Returns false for a certificate that was issued only for other uses, such as a web server.
    private static boolean isForClients(X509Certificate certificate) {
        try {
            var usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.stream().anyMatch(CLIENT_USAGES::contains);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    private static boolean passes(SignatureCheck check) {
        try {
            check.run();
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @FunctionalInterface
    private interface SignatureCheck {
        void run() throws GeneralSecurityException;
    }

    /// Whether a client certificate is issued by a trusted authority, revoked or unknown.
    public enum Status {
        /// No currently valid authority has issued the certificate for client authentication.
        UNKNOWN,
        ISSUED,
        REVOKED
    }
}
