package dev.pileus.model.health.checks;

import dev.pileus.cloud.CephStatus;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.text.NoticeWords;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Set;

/// Reports the health warnings of the Ceph that Pileus has set up, and adds two risks: a forgotten
/// `noout` flag, and that Ceph would not survive the loss of another member.
final class CephHealthCheck implements HealthCheck {
    /// The age beyond which a Ceph status is reported as too old to rely on.
    private static final Duration MAX_AGE = Duration.ofMinutes(3);

    private static final Set<String> MISSING_COPIES = Set.of("PG_DEGRADED", "PG_AVAILABILITY");

    @Override
    public void run(CheckRun run) {
        if (!run.has()) {
            return;
        }
        if (run.image().members().stream().noneMatch(MemberImage::hasManagedCeph)) {
            run.doesNotApply(Phrase.of("health.exempt.noCeph"));
            return;
        }
        if (!run.hasAdministrator()) {
            return;
        }
        switch (run.survey().ceph()) {
            case CephSurvey.Unasked() -> run.couldNotCheck(Phrase.of("health.gap.ceph.unasked"));
            case CephSurvey.Failed(var why) ->
                    run.couldNotCheck(Phrase.of("health.gap.ceph.failed", NoticeWords.of(why)));
            case CephSurvey.Answered(var status, var at) -> {
                if (run.now().isAfter(at.plus(MAX_AGE))) {
                    run.couldNotCheck(Phrase.of("health.gap.ceph.old", at));
                }
                complaints(run, status);
                status.members().forEach(member -> member(run, status, member));
                checkRedundancy(run, status);
            }
        }
    }

    private static void complaints(CheckRun run, CephStatus status) {
        status.checks().forEach(one -> complaint(run, one.code(), one.error(), one.summary()));
        if (status.checks().isEmpty() && !status.health().equals("HEALTH_OK")) {
            complaint(run, status.health(), status.health().equals("HEALTH_ERR"), status.health());
        }
    }

    private static void complaint(CheckRun run, String code, boolean error, String words) {
        run.found(
                error ? Severity.ERROR : Severity.WARNING,
                code,
                Phrase.of("health.ceph", code),
                Phrase.of("health.ceph.evidence", words),
                Remedy.open(Phrase.of("health.ceph.advice"), Remedy.Page.MEMBERS));
    }

    private static void member(CheckRun run, CephStatus status, CephStatus.Member daemons) {
        var name = daemons.name();
        var member = run.image().member(name);
        if (member.isEmpty() && status.hasDaemons(name)) {
            run.found(
                    Severity.WARNING,
                    "unknown@" + name,
                    Phrase.of("health.ceph.unknown", name),
                    Phrase.of("health.ceph.unknown.evidence"),
                    Remedy.open(Phrase.of("health.ceph.unknown.advice"), Remedy.Page.MEMBERS));
        } else if (member.isPresent() && daemons.noout() && daemons.osds() > 0) {
            run.found(
                            member.get().condition().inMaintenance()
                                    ? Severity.NOTE
                                    : Severity.WARNING,
                            "noout@" + name,
                            Phrase.of("health.ceph.noout", name),
                            Phrase.of("health.ceph.noout.evidence"),
                            Remedy.show(
                                    Phrase.of("health.ceph.noout.advice", name),
                                    new Entity.Member(name)))
                    .onMember(name);
        }
    }

    /// Warns if the loss of one more member would leave Ceph too few data copies or no monitor
    /// quorum. Ceph serves data while at least half of its copies are up; OSDs that are down cost a
    /// copy only until it is rebuilt elsewhere.
    private static void checkRedundancy(CheckRun run, CephStatus status) {
        boolean degraded =
                status.checks().stream().anyMatch(one -> MISSING_COPIES.contains(one.code()));
        long down = status.members().stream().filter(one -> one.osdsUp() < one.osds()).count();
        long copies = Math.max(0, status.copies() - (degraded ? Math.max(1, down) : 0));
        if (status.copies() > 0 && 2 * (copies - 1) < status.copies()) {
            var holders =
                    status.members().stream()
                            .filter(one -> one.osdsUp() > 0)
                            .map(CephStatus.Member::name)
                            .toList();
            run.found(
                    Severity.WARNING,
                    "copies",
                    Phrase.of("health.ceph.copies"),
                    Phrase.of("health.ceph.copies.evidence", copies, CheckRun.names(holders)),
                    Remedy.open(Phrase.of("health.ceph.spare.advice"), Remedy.Page.MEMBERS));
        }
        var monitors = status.members().stream().filter(CephStatus.Member::monitor).toList();
        long working = monitors.stream().filter(CephStatus.Member::inQuorum).count();
        if (2 * (working - 1) <= monitors.size()) {
            run.found(
                    Severity.WARNING,
                    "monitors",
                    Phrase.of("health.ceph.monitors"),
                    Phrase.of("health.ceph.monitors.evidence", working, monitors.size()),
                    Remedy.open(Phrase.of("health.ceph.spare.advice"), Remedy.Page.MEMBERS));
        }
    }
}
