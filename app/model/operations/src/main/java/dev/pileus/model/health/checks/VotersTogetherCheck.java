package dev.pileus.model.health.checks;

import dev.pileus.api.MemberRole;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Warns if the cluster has several failure domains and the loss of one would leave the database
/// voters without a majority.
final class VotersTogetherCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasCluster() || !FewVotersCheck.knowsRoles(run)) {
            return;
        }
        var members = run.image().members();
        var voters = run.image().voters();
        if (members.stream().map(VotersTogetherCheck::domain).distinct().count() < 2) {
            run.doesNotApply(Phrase.of("health.exempt.oneDomain"));
        } else if (voters.size() < FewVotersCheck.ENOUGH) {
            run.doesNotApply(Phrase.of("health.exempt.fewVoters"));
        } else {
            var votes =
                    voters.stream()
                            .collect(
                                    Collectors.groupingBy(
                                            VotersTogetherCheck::domain,
                                            TreeMap::new,
                                            Collectors.toList()));
            var spare =
                    members.stream()
                            .filter(one -> one.answers() && !votes.containsKey(domain(one)))
                            .filter(one ->
                                    !one.member().roles().contains(MemberRole.DATABASE_CLIENT))
                            .findFirst();
            votes.forEach((domain, held) -> {
                if (!Quorum.counted(voters.size() - held.size(), voters.size()).holds()) {
                    report(run, domain, held, voters.size(), spare);
                }
            });
        }
    }

    private static void report(
            CheckRun run,
            String domain,
            List<MemberImage> held,
            int voters,
            Optional<MemberImage> spare) {
        var giver =
                held.stream()
                        .filter(one -> !one.member().isLeader())
                        .findFirst()
                        .orElse(held.getFirst())
                        .name();
        run.found(
                Severity.WARNING,
                domain,
                held.size(),
                Phrase.of("health.together", domain, held.size(), voters),
                Phrase.of(
                        "health.together.evidence",
                        CheckRun.names(held.stream().map(MemberImage::name).toList())),
                OwnWork.of(run.image()).run().isPresent()
                        ? OwnWorkFindings.waitForRun()
                        : spare.map(one ->
                                        Remedy.restartDaemon(
                                                Phrase.of(
                                                        "health.together.handOver",
                                                        one.name(),
                                                        domain(one),
                                                        giver),
                                                giver))
                                .orElse(
                                        Remedy.open(
                                                Phrase.of("health.together.spread"),
                                                Remedy.Page.MAP)));
    }

    private static String domain(MemberImage member) {
        return member.member().failureDomain();
    }
}
