package dev.pileus.model.health.checks;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.text.Phrase;

/// Finds members that are Blocked by an unfinished upgrade, and differing daemon versions.
final class VersionSkewCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers()) {
            return;
        }
        var remedy = Remedy.open(Phrase.of("health.version.advice"), Remedy.Page.ROLLING);
        for (var member : run.image().members()) {
            if (member.condition() == MemberStatus.BLOCKED) {
                run.found(
                                Severity.ERROR,
                                member.name(),
                                Phrase.of("health.version.blocked", member.name()),
                                Phrase.of("health.serverSays", member.member().message()),
                                remedy)
                        .onMember(member.name());
            }
        }
        var versions = CheckRun.byValue(run.ofMembers(MemberFacts::version));
        if (versions.size() > 1) {
            run.found(
                    Severity.WARNING,
                    Finding.CLUSTER,
                    versions.size(),
                    Phrase.of("health.version", versions.size()),
                    CheckRun.spread(versions),
                    remedy);
        }
    }
}
