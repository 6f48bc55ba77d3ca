package dev.pileus.model.health.checks;

import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.instances.apart.ApartBreaks;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds replicas that share a member or failure domain against their rule: a warning if a move can
/// spread them, otherwise a note.
final class ApartCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.hasSeveralMembers(Part.INSTANCES)) {
            return;
        }
        run.instances().stream()
                .flatMap(instance -> PlacementGroups.Name.of(instance).stream())
                .filter(group -> PlacementGroups.rule(run.image(), group).isEmpty())
                .forEach(group -> run.couldNotCheck(Phrase.of("apart.health.gap", group.group())));
        ApartRules.of(run.image()).breaks().forEach(found -> report(run, found));
    }

    private static void report(CheckRun run, ApartRules.Break found) {
        var rule = found.rule();
        var name = (rule.byServer() ? "group:" : "") + rule.name();
        var place = (found.scope() == ApartRules.Scope.DOMAIN ? "domain:" : "") + found.place();
        var cause =
                rule.byServer()
                        ? Phrase.of("apart.health.group")
                        : ApartBreaks.serverIgnoresKey(run.image());
        var finding =
                run.found(
                        found.avoidable() ? Severity.WARNING : Severity.NOTE,
                        Finding.subject(rule.project(), name) + "@" + place,
                        found.instances().size(),
                        ApartBreaks.describe("apart.health", found),
                        new Phrase.Joined(
                                " ",
                                List.of(
                                        ApartBreaks.describe("apart.health.evidence", found),
                                        cause)),
                        found.avoidable()
                                ? new Remedy(
                                        Phrase.of("apart.health.advice"),
                                        Phrase.of("apart.health.balance"),
                                        new Remedy.Step.Balance())
                                : Remedy.open(Phrase.of("apart.health.full"), Remedy.Page.MEMBERS));
        found.instances()
                .forEach(instance -> finding.onInstance(instance, Phrase.of("health.apart.brief")));
    }
}
