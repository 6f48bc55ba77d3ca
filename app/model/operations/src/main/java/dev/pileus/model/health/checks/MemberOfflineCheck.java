package dev.pileus.model.health.checks;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.state.HeartbeatStall;
import dev.pileus.model.cluster.state.OwnWork;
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
        if (stalled.filter(stall -> !hasSuspect(run, stall)).isPresent()) {
            var leader = stalled.get().leader();
            run.found(
                            Severity.ERROR,
                            Finding.CLUSTER,
                            Phrase.of("health.heartbeats", leader),
                            Phrase.of("health.heartbeats.evidence"),
                            new Remedy(
                                    Phrase.of("health.heartbeats.advice", leader),
                                    Phrase.of("outage.diagnose"),
                                    new Remedy.Step.Diagnose()))
                    .onMember(leader);
            return;
        }
        for (var member : run.image().members()) {
            if (member.condition() == MemberStatus.OFFLINE
                    && !(stalled.isPresent() && HeartbeatStall.covers(member))
                    && !OwnWorkFindings.outage(run, member)) {
                var heard =
                        member.silentSince()
                                .map(since -> Phrase.of("health.offline.since", since))
                                .orElse(Phrase.of("health.offline.never"));
                run.found(
                                Severity.ERROR,
                                member.name(),
                                Phrase.of("health.offline", member.name()),
                                stalled.map(stall ->
                                                Phrase.of(
                                                        "health.offline.stalls",
                                                        heard,
                                                        stall.leader()))
                                        .orElse(heard),
                                Remedy.diagnose(Phrase.of("health.offline.advice"), member.name()))
                        .onMember(member.name());
            }
        }
    }

    /// Returns whether a member that may hold up the leader gets a finding of its own.
    private static boolean hasSuspect(CheckRun run, Doubt.StalledHeartbeats stall) {
        return !stall.silentBefore().stream().allMatch(OwnWork.of(run.image())::expectsOutage);
    }
}
