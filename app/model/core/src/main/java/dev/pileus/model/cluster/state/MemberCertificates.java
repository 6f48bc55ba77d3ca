package dev.pileus.model.cluster.state;

import dev.pileus.api.Certificate;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Matches members and trusted `server` certificates by name, the only link that the API shows.
///
/// @param leftover certificates that are named after no member
/// @param without the members after which no certificate is named
public record MemberCertificates(List<Certificate> leftover, List<MemberImage> without) {
    private static final int SHORT_FINGERPRINT = 12;
    private static final String RENEWED = "Renewed by Pileus";
    private static final Pattern ORIGIN = Pattern.compile(",OU=([0-9a-f]{64}),O=" + RENEWED + "$");

    public static MemberCertificates of(ClusterImage image) {
        var ofServers =
                image.certificates().stream().filter(MemberCertificates::isOfServer).toList();
        var names = ofServers.stream().map(Certificate::name).collect(Collectors.toSet());
        return new MemberCertificates(
                ofServers.stream().filter(one -> image.member(one.name()).isEmpty()).toList(),
                image.members().stream().filter(one -> !names.contains(one.name())).toList());
    }

    public static boolean isOfServer(Certificate entry) {
        return entry.type().equals("server");
    }

    /// Returns the fingerprint of a member's first certificate, which each renewed one names in its
    /// subject. It identifies the member also to a console that has missed the renewals.
    public static String origin(Certificate entry) {
        return parse(entry).flatMap(MemberCertificates::namedOrigin).orElse(entry.fingerprint());
    }

    /// Returns the beginning of the subject of a certificate's successor, as OpenSSL takes it.
    public static String subjectOfRenewal(X509Certificate present) {
        return "/O=%s/OU=%s"
                .formatted(RENEWED, namedOrigin(present).orElse(Fingerprint.of(present).hex()));
    }

    private static Optional<String> namedOrigin(X509Certificate certificate) {
        var origin = ORIGIN.matcher(certificate.getSubjectX500Principal().getName());
        return origin.find() ? Optional.of(origin.group(1)) : Optional.empty();
    }

    /// Returns whether a member has trusted certificates, and all of them have expired.
    public static boolean hasExpired(ClusterImage image, String member, Instant now) {
        return image.certificates().stream()
                .filter(entry -> isOfServer(entry) && entry.name().equals(member))
                .flatMap(entry -> parse(entry).stream())
                .map(certificate -> certificate.getNotAfter().toInstant())
                .max(Comparator.naturalOrder())
                .filter(now::isAfter)
                .isPresent();
    }

    private static Optional<X509Certificate> parse(Certificate entry) {
        try {
            return PemCertificates.parse(entry.certificate()).stream().findFirst();
        } catch (CertificateException unreadable) {
            return Optional.empty();
        }
    }

    /// Returns a finding's subject for a certificate: its name and short fingerprint, since names
    /// are not unique in the trust store.
    public static String subject(Certificate entry) {
        var fingerprint = entry.fingerprint();
        return entry.name()
                + "@"
                + fingerprint.substring(0, Math.min(SHORT_FINGERPRINT, fingerprint.length()));
    }

    /// Returns whether renamed members could explain why members and `server` certificates do not
    /// match: servers keep the certificate under the former name.
    public boolean mayBeRenamed() {
        return !without.isEmpty() && leftover.size() >= without.size();
    }

    /// Returns the members that the others certainly refuse: the whole trust store is known, and
    /// none of its certificates can be theirs. A list that lacks most members is no evidence, since
    /// the database needs a trusted majority.
    public static List<String> untrusted(ClusterImage image) {
        var match = of(image);
        boolean certain =
                image.isCurrent(UnreadPart.Part.CERTIFICATES)
                        && !image.isRestricted()
                        && !IdentityView.in(image).mayMiss("")
                        && match.leftover.isEmpty()
                        && 2 * match.without.size() <= image.members().size();
        return certain ? match.without.stream().map(MemberImage::name).toList() : List.of();
    }
}
