package dev.pileus.model.health.checks;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;

/// Finds members that the cluster lists as Offline.
final class MemberOfflineCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster()) {
            return;
        }
        var stalled = Doubt.aboutHeartbeats(run.image());
        if (stalled.isPresent()) {
            var leader = stalled.get().leader();
            run.found(
                            Severity.ERROR,
                            Finding.CLUSTER,
                            Phrase.of("health.heartbeats", leader),
                            Phrase.of("health.heartbeats.evidence"),
                            Remedy.restartDaemon(
                                    Phrase.of("health.heartbeats.advice", leader), leader))
                    .onMember(leader);
            return;
        }
        for (var member : run.image().members()) {
            if (member.condition() == MemberStatus.OFFLINE
                    && !OwnWorkFindings.outage(run, member)) {
                run.found(
                                Severity.ERROR,
                                member.name(),
                                Phrase.of("health.offline", member.name()),
                                member.silentSince()
                                        .map(since -> Phrase.of("health.offline.since", since))
                                        .orElse(Phrase.of("health.offline.never")),
                                Remedy.diagnose(Phrase.of("health.offline.advice"), member.name()))
                        .onMember(member.name());
            }
        }
    }
}
