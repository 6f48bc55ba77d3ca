package dev.pileus.model.health.checks;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.text.Phrase;
import java.util.Locale;

/// Finds members that do not answer although their status is not Offline. Servers never report
/// Offline for a member in maintenance. While the cluster cannot be read, no status counts.
final class MemberSilentCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        boolean current = run.hasCluster();
        for (var member : run.image().members()) {
            var reachability = member.reachability();
            if ((current && member.condition() == MemberStatus.OFFLINE)
                    || OwnWorkFindings.outage(run, member)) {
                continue;
            }
            if (reachability.hasFailed()
                    && (current || reachability.probe() == Reachability.Probe.DIRECT)) {
                report(run, member);
            } else if (current && !member.answers()) {
                Doubt.about(member).map(DoubtTexts::of).ifPresent(run::couldNotCheck);
            } else if (current && !hasAnswered(run, member)) {
                run.couldNotAsk(member.name());
            }
        }
    }

    /// Returns whether a member has answered an API request. Heartbeats do not count, since a
    /// member that waits for an upgrade also answers them.
    private static boolean hasAnswered(CheckRun run, MemberImage member) {
        return member.reachability().probe() == Reachability.Probe.REQUEST
                || member.load().isPresent()
                || run.survey().member(member.name()).flatMap(MemberFacts::version).isPresent();
    }

    private static void report(CheckRun run, MemberImage member) {
        var status =
                Phrase.of("status.member." + member.condition().name().toLowerCase(Locale.ROOT));
        run.found(
                        Severity.ERROR,
                        member.name(),
                        Phrase.of(
                                member.condition().inMaintenance()
                                        ? "health.silent.maintenance"
                                        : "health.silent",
                                member.name()),
                        member.reachability().probe() == Reachability.Probe.DIRECT
                                ? Phrase.of("health.silent.direct")
                                : Phrase.of("health.silent.evidence", status),
                        Remedy.diagnose(Phrase.of("health.silent.advice"), member.name()))
                .onMember(member.name());
    }
}
