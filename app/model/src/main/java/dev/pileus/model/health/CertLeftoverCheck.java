package dev.pileus.model.health;

import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;

/// Finds `server` certificates in the trust store that belong to no member. Each still gives full
/// access.
final class CertLeftoverCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster() || !run.hasAdministrator() || !run.has(Part.CERTIFICATES)) {
            return;
        }
        var match = MemberCertificates.of(run.image());
        var without = match.without().stream().map(MemberImage::name).toList();
        var advice =
                without.isEmpty()
                        ? Phrase.of("health.leftover.advice")
                        : Phrase.of("health.leftover.renamed", CheckRun.names(without));
        for (var entry : match.leftover()) {
            run.found(
                    Severity.WARNING,
                    MemberCertificates.subject(entry),
                    Phrase.of("health.leftover", entry.name()),
                    Phrase.of("health.leftover.evidence"),
                    Remedy.open(advice, Remedy.Page.CERTIFICATES));
        }
    }
}
