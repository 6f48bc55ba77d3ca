package dev.pileus.model.settings.certificates;

import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The result of one check that a certificate must pass to become the cluster certificate.
public sealed interface CertificateCheck {
    /// The type of a DNS subject alternative name, as numbered by the JDK.
    int DNS_NAME = 2;

    int IP_ADDRESS = 7;

    /// The OID of the extended key usage for TLS server authentication.
    String SERVER = "1.3.6.1.5.5.7.3.1";

    String ANY = "2.5.29.37.0";

    Verdict verdict();

    /// The outcome of a check.
    enum Verdict {
        HOLDS,
        /// The certificate works, but deserves a warning.
        DOUBTFUL,
        /// The certificate must not be installed, e.g. because members or clients could not
        /// connect.
        FAILS
    }

    /// Checks the certificate's validity period. The verdict is `DOUBTFUL` if it ends within 30
    /// days.
    record Dates(Verdict verdict, Instant from, Instant until) implements CertificateCheck {}

    /// Checks the subject alternative names. Members verify each other by any DNS name of the
    /// certificate or, if it has none, by their addresses. Clients use the members' names or
    /// addresses.
    ///
    /// @param missing members whose name and address are both absent from the certificate
    record Names(Verdict verdict, int members, List<String> missing) implements CertificateCheck {
        public Names {
            missing = List.copyOf(missing);
        }
    }

    /// Checks the extended key usage: some certificates are for clients or for signing only.
    record Usage(Verdict verdict) implements CertificateCheck {}

    /// Checks that all members are online, since a member that misses the certificate change
    /// rejects the other members afterwards.
    ///
    /// @param silent the members that are not known to answer, in any status
    record Online(Verdict verdict, List<String> silent) implements CertificateCheck {
        public Online {
            silent = List.copyOf(silent);
        }
    }

    /// Checks the key size: at least 2048 bits for RSA, 256 for EC.
    ///
    /// @param kind algorithm and size in bits, e.g. `EC 384`
    record Strength(Verdict verdict, String kind) implements CertificateCheck {}

    /// Warns of unused trust and join tokens, which clients refuse with a new certificate.
    ///
    /// @param holders the clients and servers for which they were issued
    record Tokens(List<String> holders) implements CertificateCheck {
        private static final int NAMED = 10;

        public Tokens {
            holders = List.copyOf(holders);
        }

        /// Returns the check; empty if no token is affected.
        static Optional<Tokens> of(ClusterImage image) {
            return Optional.of(TokenCertificates.holders(image))
                    .filter(holders -> !holders.isEmpty())
                    .map(Tokens::new);
        }

        @Override
        public Verdict verdict() {
            return Verdict.DOUBTFUL;
        }

        public Remark caution() {
            return new Remark(
                    Tone.CAUTION,
                    Phrase.of(
                            "certificate.plan.tokens",
                            Phrase.firstOf(holders, NAMED, ", "),
                            holders.size()),
                    Phrase.of("certificate.plan.tokens.detail"));
        }
    }

    /// Runs all checks on a certificate.
    static List<CertificateCheck> of(X509Certificate certificate, ClusterImage image, Instant now) {
        var checks =
                new ArrayList<CertificateCheck>(
                        List.of(
                                dates(certificate, now),
                                names(certificate, image),
                                usage(certificate),
                                strength(certificate),
                                online(image)));
        var installed = image.server().environment().certificateFingerprint();
        if (!Fingerprint.of(certificate).hex().equals(installed)) {
            Tokens.of(image).ifPresent(checks::add);
        }
        return List.copyOf(checks);
    }

    private static Dates dates(X509Certificate certificate, Instant now) {
        var from = certificate.getNotBefore().toInstant();
        var until = certificate.getNotAfter().toInstant();
        var verdict = Verdict.HOLDS;
        if (now.isBefore(from) || !now.isBefore(until)) {
            verdict = Verdict.FAILS;
        } else if (now.plus(Duration.ofDays(30)).isAfter(until)) {
            verdict = Verdict.DOUBTFUL;
        }
        return new Dates(verdict, from, until);
    }

    private static Names names(X509Certificate certificate, ClusterImage image) {
        var named = names(certificate);
        var missing =
                image.members().stream()
                        .filter(member ->
                                !named.contains(member.name())
                                        && host(member).filter(named::contains).isEmpty())
                        .map(MemberImage::name)
                        .toList();
        var hasHostName = !names(certificate, Set.of(DNS_NAME)).isEmpty();
        var verdict =
                missing.isEmpty() && !named.isEmpty()
                        ? Verdict.HOLDS
                        : hasHostName ? Verdict.DOUBTFUL : Verdict.FAILS;
        return new Names(verdict, image.members().size(), missing);
    }

    private static Usage usage(X509Certificate certificate) {
        try {
            var purposes = certificate.getExtendedKeyUsage();
            return new Usage(
                    purposes == null || purposes.contains(SERVER) || purposes.contains(ANY)
                            ? Verdict.HOLDS
                            : Verdict.FAILS);
        } catch (CertificateParsingException unreadable) {
            return new Usage(Verdict.FAILS);
        }
    }

    /// Returns the DNS names and IP addresses among the subject alternative names; empty if they
    /// cannot be parsed.
    public static Set<String> names(X509Certificate certificate) {
        return names(certificate, Set.of(DNS_NAME, IP_ADDRESS));
    }

    private static Set<String> names(X509Certificate certificate, Set<Integer> types) {
        try {
            var names = new HashSet<String>();
            var alternatives =
                    Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of());
            for (Collection<?> each : alternatives) {
                var pair = List.copyOf(each);
                if (types.contains(pair.getFirst()) && pair.get(1) instanceof String name) {
                    names.add(canonical(name));
                }
            }
            return names;
        } catch (CertificateParsingException unreadable) {
            return Set.of();
        }
    }

    /// Returns the canonical form of a host name or IP address. Returns a wildcard name unchanged.
    private static String canonical(String host) {
        return HostAddress.tryParse(host).map(HostAddress::host).orElse(host);
    }

    /// Returns the host of a member's URL, an IPv6 address without brackets; empty if the URL is
    /// invalid.
    public static Optional<String> host(MemberImage member) {
        return HostAddress.tryParse(member.member().url()).map(HostAddress::host);
    }

    /// Returns the algorithm and size of the public key, e.g. `EC 384`.
    static String kind(X509Certificate certificate) {
        return strength(certificate).kind();
    }

    private static Strength strength(X509Certificate certificate) {
        var key = certificate.getPublicKey();
        int bits =
                switch (key) {
                    case RSAKey rsa -> rsa.getModulus().bitLength();
                    case ECKey curve -> curve.getParams().getOrder().bitLength();
                    default -> 0;
                };
        boolean weak = key instanceof RSAKey ? bits < 2048 : bits > 0 && bits < 256;
        return new Strength(
                weak ? Verdict.FAILS : Verdict.HOLDS,
                bits == 0 ? key.getAlgorithm() : key.getAlgorithm() + " " + bits);
    }

    /// Checks that all members are online.
    static Online online(ClusterImage image) {
        var silent =
                image.members().stream()
                        .filter(member -> !member.answers())
                        .map(MemberImage::name)
                        .toList();
        var isKnown = Doubt.aboutMemberList(image).isEmpty();
        return new Online(isKnown && silent.isEmpty() ? Verdict.HOLDS : Verdict.FAILS, silent);
    }
}
