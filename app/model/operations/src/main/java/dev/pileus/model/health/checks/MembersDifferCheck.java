package dev.pileus.model.health.checks;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.compare.Comparison;
import dev.pileus.model.compare.ComparisonRow;
import dev.pileus.model.compare.HostReadings;
import dev.pileus.model.compare.Trait;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.networks.BridgeFault;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the differences between members that harm instances. It reports only warnings, which never
/// hold up a rolling maintenance. ID ranges count only where the hosts have been read.
final class MembersDifferCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers(Part.POOLS, Part.NETWORKS) || !run.hasAdministrator()) {
            return;
        }
        var traits = run.ofMembers(MemberFacts::traits);
        traits.forEach((member, own) -> {
            if (own.partial()) {
                run.couldNotAsk(member);
            }
        });
        var comparison =
                Comparison.of(run.image(), traits, HostReadings.in(run.image()), List.of());
        for (var row : comparison.rows(ComparisonRow.Weight.MATTERS)) {
            var reported = reportedElsewhere(run, row.trait());
            if (!reported.containsAll(row.deviating())) {
                report(run, row);
            }
        }
    }

    private static void report(CheckRun run, ComparisonRow row) {
        var evidence = new ArrayList<>(List.of(row.follows()));
        if (row.trait().kind() == Trait.Kind.PARENT_MTU
                || row.trait().kind() == Trait.Kind.BRIDGE_MTU) {
            evidence.add(CheckRun.spread(row.byValue()));
        }
        var members = row.deviating();
        var finding =
                run.found(
                        Severity.WARNING,
                        row.trait().id(),
                        members.size(),
                        Phrase.of(
                                "compare.finding",
                                CheckRun.names(members),
                                members.size(),
                                row.trait().title()),
                        new Phrase.Joined(" ", evidence),
                        Remedy.open(Phrase.of("compare.finding.advice"), Remedy.Page.COMPARE));
        members.forEach(finding::onMember);
    }

    /// Returns the members whose lost network or pool `HALF_CREATED` reports, or which have just
    /// left the service and stop their networks.
    private static Set<String> reportedElsewhere(CheckRun run, Trait trait) {
        var image = run.image();
        var members = new HashSet<String>();
        if (trait.kind() == Trait.Kind.STORAGE_DRIVER) {
            members.addAll(warned(run, Availability.POOL_WARNING));
        } else if (trait.kind().isLinkState()) {
            members.addAll(warned(run, Availability.NETWORK_WARNING));
            image.definitions()
                    .network(Project.DEFAULT, trait.name())
                    .flatMap(network -> BridgeFault.of(network, image))
                    .ifPresent(fault -> members.addAll(fault.members()));
            image.members().stream()
                    .filter(member -> member.condition() != MemberStatus.ONLINE)
                    .forEach(member -> members.add(member.name()));
        }
        return members;
    }

    private static List<String> warned(CheckRun run, String type) {
        return run.warnings(type).stream().map(Warning::location).toList();
    }
}
