package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.regex.Pattern;

/// The cluster certificate has expired. Some servers go on regardless, so it is a cause only where
/// an error says so, and otherwise a warning.
final class CertificateExpiredCause implements OutageCause {
    /// Incus 6.0.4 logs only that the other members refuse its certificate.
    private static final Pattern LOGGED =
            Pattern.compile("certificate has expired|remote error: tls: bad certificate");

    @Override
    public String code() {
        return "CERTIFICATE_EXPIRED";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var certificate = member.certificate().filter(cluster::hasExpired);
        if (certificate.isEmpty() || !certificate.equals(cluster.certificate())) {
            return Optional.empty();
        }
        var error =
                cluster.witnesses().stream()
                        .flatMap(other -> logged(other).stream())
                        .findFirst()
                        .or(() ->
                                Optional.of(member.relayed().words())
                                        .filter(LOGGED.asPredicate())
                                        .map(EvidenceTexts::said));
        var finding =
                found(
                                member,
                                Phrase.of(
                                        "diagnosis.evidence.expired",
                                        new Phrase.FullMoment(
                                                certificate.get().getNotAfter().toInstant())))
                        .and(error);
        // The error may also be about the certificate of another server.
        boolean harms =
                error.isPresent()
                        && cluster.members().stream()
                                .anyMatch(other -> !other.isUp() && other.port().answers());
        return Optional.of(
                harms
                        ? finding
                        : finding.withTone(Tone.CAUTION)
                                .withNext(Phrase.of("diagnosis.expired.harmless")));
    }

    private static Optional<Phrase> logged(MemberReading member) {
        return member.state()
                .flatMap(state -> state.log().recent(LOGGED))
                .map(line -> EvidenceTexts.logged(member, line));
    }
}
