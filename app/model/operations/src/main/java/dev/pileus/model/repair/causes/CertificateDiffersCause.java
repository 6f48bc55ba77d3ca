package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.security.cert.X509Certificate;
import java.util.Optional;

/// The member has another cluster certificate than the others, as after a replacement that it has
/// missed.
final class CertificateDiffersCause implements OutageCause {

    @Override
    public String code() {
        return "CERTIFICATE_DIFFERS";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var expected = cluster.certificate().orElse(null);
        if (expected == null || member.isUp()) {
            return Optional.empty();
        }
        return member.certificate()
                .filter(shown -> !shown.equals(expected))
                // Without the host, the certificate may be that of a proxy or of another program on
                // that port.
                .filter(shown ->
                        member.state().isPresent()
                                || (isOfDaemon(shown) && !isNewer(shown, expected)))
                .map(shown ->
                        found(
                                member,
                                Phrase.of(
                                        "diagnosis.evidence.differs",
                                        Fingerprint.of(shown).shortForm(),
                                        Fingerprint.of(expected).shortForm())));
    }

    /// Returns whether a member presents what a reinstalled host would: a daemon's own certificate,
    /// made after that of the cluster.
    static boolean suggestsReinstallation(MemberReading member, ClusterEvidence cluster) {
        return member.certificate()
                .filter(shown ->
                        isOfDaemon(shown)
                                && cluster.certificate()
                                        .filter(expected -> isNewer(shown, expected))
                                        .isPresent())
                .isPresent();
    }

    private static boolean isNewer(X509Certificate shown, X509Certificate expected) {
        return shown.getNotBefore().toInstant().isAfter(expected.getNotBefore().toInstant());
    }

    private static boolean isOfDaemon(X509Certificate shown) {
        return shown.getSubjectX500Principal().getName().contains("CN=root@");
    }
}
