package dev.pileus.domain.certificates;

import dev.pileus.api.ApiException;
import dev.pileus.api.Certificate;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.database.TableCache;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.trust.CertificateAuthority;
import dev.pileus.trust.Fingerprint;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Resolves the trust level of a certificate for each request. Entries are cached until they
/// change, so clients stay trusted while the database has no leader. Thread-safe.
public final class TrustStore {
    private static final Set<String> TABLES =
            Set.of("certificates", "certificates_projects", "projects");

    private final InstantSource time;
    private final TableCache<Entries> entries;
    private final Supplier<CertificateAuthority> authority;

    /// The CA-issued certificates that clients have presented, by fingerprint.
    private final Map<String, X509Certificate> issued = new ConcurrentHashMap<>();

    /// Creates a trust store that also fully trusts certificates issued by a certificate authority,
    /// unless they have an entry of their own. A revocation overrides every entry but a member's.
    public TrustStore(
            Database database, InstantSource time, Supplier<CertificateAuthority> authority) {
        this.authority = authority;
        this.time = time;
        this.entries = new TableCache<>(database, TABLES, TrustStore::read);
    }

    /// Returns the certificate's trust level: none if it is unknown or outside its validity period.
    public Trust trust(X509Certificate certificate) {
        try {
            certificate.checkValidity(Date.from(time.instant()));
        } catch (CertificateException e) {
            return new Trust.None();
        }
        var fingerprint = Fingerprint.of(certificate).hex();
        var known = entries.get();
        var entry = known.byFingerprint().get(fingerprint);
        var own = entry == null ? new Trust.None() : trust(entry);
        if (own instanceof Trust.Member) {
            return own;
        }
        return switch (authority.get().status(certificate, time.instant())) {
            case UNKNOWN -> own;
            case REVOKED -> new Trust.None();
            case ISSUED -> {
                if (entry == null && known.contents().contains(content(certificate))) {
                    // Rejects a certificate whose signed content matches an entry with another
                    // fingerprint: a client can rewrite an ECDSA signature without the CA's key,
                    // and must not escape its entry's restrictions that way.
                    yield new Trust.None();
                }
                issued.put(fingerprint, certificate);
                yield entry == null ? new Trust.Full() : own;
            }
        };
    }

    /// Returns the projects whose metrics a valid certificate of the type `metrics` may read, as a
    /// trust level; none for a revoked one and for every other certificate.
    public Trust metricsTrust(X509Certificate certificate) {
        try {
            certificate.checkValidity(Date.from(time.instant()));
        } catch (CertificateException e) {
            return new Trust.None();
        }
        var entry = entries.get().byFingerprint().get(Fingerprint.of(certificate).hex());
        if (entry == null
                || !entry.type().equals(CertificateType.METRICS.title())
                || authority.get().status(certificate, time.instant())
                        == CertificateAuthority.Status.REVOKED) {
            return new Trust.None();
        }
        return entry.restricted()
                ? new Trust.Restricted(Set.copyOf(entry.projects()))
                : new Trust.Full();
    }

    /// Returns whether the caller still has the trust level with which it was authenticated. Always
    /// true for the unix socket, which needs no certificate.
    public boolean isStill(Caller caller) {
        if (caller.protocol().equals("unix")) {
            return true;
        }
        var certificate = issued.get(caller.username());
        if (certificate != null && !(caller.trust() instanceof Trust.Member)) {
            return trust(certificate).equals(caller.trust());
        }
        var entry = entries.get().byFingerprint().get(caller.username());
        return entry != null
                && (trust(entry).equals(caller.trust())
                        // Accepts a member under any name, since it may have been renamed.
                        || (trust(entry) instanceof Trust.Member
                                && caller.trust() instanceof Trust.Member));
    }

    private static Trust trust(Certificate entry) {
        return switch (CertificateType.named(entry.type()).orElseThrow()) {
            case CLIENT ->
                    entry.restricted()
                            ? new Trust.Restricted(Set.copyOf(entry.projects()))
                            : new Trust.Full();
            case SERVER -> new Trust.Member(entry.name());
            case METRICS -> new Trust.None();
        };
    }

    private static Entries read(Reader reader) {
        var all = CertificatesRepository.all(reader);
        return new Entries(
                all.stream()
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        Certificate::fingerprint, Function.identity())),
                all.stream().map(TrustStore::content).collect(Collectors.toUnmodifiableSet()));
    }

    private static String content(Certificate entry) {
        try {
            return content(CertificateParser.read(entry.certificate()));
        } catch (ApiException unreadable) {
            return "";
        }
    }

    /// Returns the part of a certificate that its issuer signs, in hexadecimal.
    private static String content(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(certificate.getTBSCertificate());
        } catch (CertificateException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }

    /// The cached trust store entries by fingerprint, and the signed (TBS) parts of their
    /// certificates.
    private record Entries(Map<String, Certificate> byFingerprint, Set<String> contents) {}
}
