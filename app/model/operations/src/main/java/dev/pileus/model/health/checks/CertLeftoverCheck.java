package dev.pileus.model.health.checks;

import dev.pileus.api.Certificate;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.JoinTimes;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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
            var join =
                    JoinPlacement.in(run.image().server()).stream()
                            .filter(one -> one.certificate(List.of(entry)).isPresent())
                            .findFirst();
            if (join.isPresent()) {
                reportJoin(run, entry, join.get());
                continue;
            }
            run.found(
                    Severity.WARNING,
                    MemberCertificates.subject(entry),
                    Phrase.of("health.leftover", entry.name()),
                    Phrase.of("health.leftover.evidence"),
                    Remedy.open(advice, Remedy.Page.CERTIFICATES));
        }
    }

    /// Reports a join that has begun. A single reading cannot tell its age, so it also counts as
    /// stalled once its token would have expired.
    private static void reportJoin(CheckRun run, Certificate entry, JoinPlacement join) {
        boolean expired =
                join.expiresAt().isAfter(Instant.EPOCH) && join.expiresAt().isBefore(run.now());
        var stalled =
                expired
                        ? Optional.of(join.expiresAt())
                        : JoinTimes.stalledSince(run.image(), join.name(), run.now());
        run.found(
                stalled.isPresent() ? Severity.WARNING : Severity.NOTE,
                MemberCertificates.subject(entry),
                stalled.map(since -> Phrase.of("health.leftover.stalled", join.name(), since))
                        .orElse(Phrase.of("health.leftover.joining", join.name())),
                Phrase.of("health.leftover.evidence"),
                Remedy.propose(
                        Phrase.of("health.leftover.revoke"),
                        Phrase.of("join.revoke"),
                        new RevokeTokenRequest(join.name())));
    }
}
