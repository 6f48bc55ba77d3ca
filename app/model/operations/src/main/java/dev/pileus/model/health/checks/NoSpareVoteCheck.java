package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Reports a cluster database that has lost its quorum, or whose answering voters are a bare
/// majority. With fewer than three voters that is always so, and [FewVotersCheck] reports it
/// instead.
final class NoSpareVoteCheck implements HealthCheck {
    private static final long LOST = 1;

    @Override
    public void run(CheckRun run) {
        var image = run.image();
        var quorum = Quorum.of(image);
        var diagnosed = OutageFacts.of(image).missingVoters();
        if (image.link() instanceof Link.Interrupted && !diagnosed.isEmpty()) {
            run.found(
                    Severity.ERROR,
                    Finding.CLUSTER,
                    LOST,
                    Phrase.of("health.vote.lost"),
                    Phrase.of("health.vote.missing", CheckRun.names(diagnosed)),
                    diagnose(Phrase.of("health.vote.lost.advice")));
        } else if (quorum.state() == Quorum.State.LOST) {
            report(
                    run,
                    quorum,
                    LOST,
                    Phrase.of("health.vote.lost"),
                    Phrase.of("health.vote.lost.advice"));
        } else if (run.hasCluster()) {
            var doubts = Doubt.aboutQuorum(image);
            if (quorum.state() == Quorum.State.UNKNOWN) {
                run.couldNotCheck(
                        doubts.isEmpty()
                                ? Phrase.of("status.quorum.unknown.hint")
                                : DoubtTexts.of(doubts));
            } else if (quorum.voters() < FewVotersCheck.ENOUGH) {
                run.doesNotApply(Phrase.of("health.exempt.fewVoters"));
            } else if (quorum.state() == Quorum.State.NONE_TO_SPARE) {
                if (Quorum.counted(quorum.voters() - failing(image).size(), quorum.voters())
                                .survives()
                        > 0) {
                    run.couldNotCheck(DoubtTexts.of(doubts));
                } else {
                    report(
                            run,
                            quorum,
                            0,
                            Phrase.of("health.vote"),
                            Phrase.of("health.vote.advice"));
                }
            }
        }
    }

    private static Remedy diagnose(Phrase advice) {
        return new Remedy(advice, Phrase.of("outage.diagnose"), new Remedy.Step.Diagnose());
    }

    private static List<String> failing(ClusterImage image) {
        return image.voters().stream()
                .filter(one -> one.reachability().hasFailed())
                .map(MemberImage::name)
                .toList();
    }

    private static void report(
            CheckRun run, Quorum quorum, long magnitude, Phrase headline, Phrase advice) {
        var failing = failing(run.image());
        boolean planned =
                magnitude != LOST
                        && !failing.isEmpty()
                        && failing.stream().allMatch(OwnWork.of(run.image())::expectsOutage);

        var finding =
                run.found(
                        planned ? Severity.WARNING : Severity.ERROR,
                        Finding.CLUSTER,
                        magnitude,
                        headline,
                        failing.isEmpty()
                                ? Phrase.of("health.vote.leaderless")
                                : Phrase.of(
                                        "health.vote.evidence",
                                        quorum.online(),
                                        quorum.voters(),
                                        CheckRun.names(failing)),
                        planned ? OwnWorkFindings.waitForRun() : diagnose(advice));
        if (magnitude != LOST) {
            failing.forEach(finding::onMember);
        }
    }
}
