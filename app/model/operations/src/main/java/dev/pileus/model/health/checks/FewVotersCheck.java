package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;

/// Warns if the cluster database has fewer than three voters.
final class FewVotersCheck implements HealthCheck {
    /// The smallest number of voters with which the database survives the loss of one.
    static final int ENOUGH = 3;

    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster() || !knowsRoles(run)) {
            return;
        }
        var voters = run.image().voters().stream().map(MemberImage::name).toList();
        if (voters.size() < ENOUGH) {
            long members =
                    run.image().members().stream().filter(one -> !OwnWork.isLeftOut(one)).count();
            run.found(
                    Severity.WARNING,
                    Finding.CLUSTER,
                    (long) ENOUGH - voters.size(),
                    Phrase.of("health.fewVoters", voters.size()),
                    Phrase.of("health.fewVoters.evidence", CheckRun.names(voters), voters.size()),
                    members < ENOUGH
                            ? Remedy.open(
                                    Phrase.of("health.fewVoters.add", ENOUGH - members),
                                    Remedy.Page.MAP)
                            : Remedy.open(
                                    Phrase.of("health.fewVoters.promote"), Remedy.Page.MEMBERS));
        }
    }

    /// Returns whether all members agree on one leader; otherwise records that the check cannot
    /// run, since the listed database roles are then unreliable.
    static boolean knowsRoles(CheckRun run) {
        var doubts = Doubt.aboutMemberList(run.image());
        return doubts.isEmpty() || run.couldNotCheck(DoubtTexts.of(doubts));
    }
}
