package dev.pileus.model.health.checks;

import dev.pileus.api.Certificate;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;

/// Finds members without a trusted `server` certificate, whose requests the others refuse.
final class CertMissingCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster() || !run.hasAdministrator() || !run.has(Part.CERTIFICATES)) {
            return;
        }
        var match = MemberCertificates.of(run.image());
        var leftover = CheckRun.names(match.leftover().stream().map(Certificate::name).toList());
        for (var member : match.without()) {
            boolean renamed = match.mayBeRenamed() && member.answers();
            run.found(
                            renamed ? Severity.WARNING : Severity.ERROR,
                            member.name(),
                            Phrase.of("health.missing", member.name()),
                            renamed
                                    ? Phrase.of("health.missing.renamed", leftover)
                                    : Phrase.of("health.missing.evidence"),
                            Remedy.open(
                                    Phrase.of(
                                            renamed
                                                    ? "health.missing.rename"
                                                    : "health.missing.advice"),
                                    Remedy.Page.CERTIFICATES))
                    .onMember(member.name());
        }
    }
}
