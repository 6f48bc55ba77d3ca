package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Finds members whose clock is more than five seconds from the leader's: by the server's warning
/// and by the dates of the members' responses. A daemon warns only once, so a deleted warning does
/// not return.
final class ClockSkewCheck implements HealthCheck {
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers()) {
            return;
        }
        var warned = new HashSet<String>();
        if (run.image().capabilities().warnsOfSkewAndAutostart()
                && run.hasViewer()
                && run.has(Part.WARNINGS)) {
            for (var one : run.warnings("Time skew detected between leader and local")) {
                warned.add(one.location());
                report(run, one.location(), 0, Phrase.of("health.serverSays", one.lastMessage()));
            }
        }
        measure(run, warned);
    }

    private static void measure(CheckRun run, Set<String> warned) {
        if (!FewVotersCheck.knowsRoles(run)) {
            return;
        }
        var clocks = run.ofMembers(MemberFacts::clock);
        run.image()
                .leader()
                .map(leader -> clocks.get(leader.name()))
                .ifPresent(reference ->
                        clocks.forEach((member, clock) -> {
                            var distance = clock.distanceTo(reference);
                            if (distance.compareTo(TOLERANCE) > 0 && !warned.contains(member)) {
                                report(
                                        run,
                                        member,
                                        Long.highestOneBit(distance.toSeconds()),
                                        Phrase.of("health.clock.evidence", distance));
                            }
                        }));
    }

    /// Records the warning that a member's clock differs from the leader's.
    ///
    /// @param magnitude grows when the offset doubles; 0 if it was not measured
    private static void report(CheckRun run, String member, long magnitude, Phrase evidence) {
        run.found(
                        Severity.WARNING,
                        member,
                        magnitude,
                        Phrase.of("health.clock", member),
                        evidence,
                        Remedy.show(Phrase.of("health.clock.advice"), new Entity.Member(member)))
                .onMember(member);
    }
}
