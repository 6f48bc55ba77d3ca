package dev.pileus.model.health;

import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Finds storage pools and networks that are not completely created, or that a member cannot start.
final class HalfCreatedCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has()) {
            return;
        }
        boolean seesWarnings = run.hasAdministrator() && run.has(Part.WARNINGS);
        var definitions = run.image().definitions();
        if (run.has(Part.POOLS)) {
            var warnings =
                    seesWarnings ? run.warnings("Storage pool unavailable") : List.<Warning>of();
            definitions
                    .pools()
                    .forEach(pool ->
                            judge(
                                    run,
                                    new Entity.StoragePool(pool.name()),
                                    pool.status(),
                                    warnings));
        }
        if (run.has(Part.NETWORKS)) {
            var warnings = seesWarnings ? run.warnings("Network unavailable") : List.<Warning>of();
            definitions
                    .networks()
                    .forEach(network ->
                            judge(
                                    run,
                                    new Entity.Network(network.project(), network.name()),
                                    network.status(),
                                    warnings));
        }
    }

    /// Reports a pool or network that is not `Created` or has "unavailable" warnings. Its status
    /// covers only the member that answered the request; the warnings cover the other members.
    private static void judge(CheckRun run, Entity entity, String status, List<Warning> warnings) {
        var own = warnings.stream().filter(one -> isAbout(one, entity)).toList();
        if (status.equals(StoragePool.CREATED) && own.isEmpty()) {
            return;
        }
        var kind = entity instanceof Entity.StoragePool ? "pool" : "network";
        boolean unfinished = status.equals("Pending") || status.equals("Errored");
        run.found(
                Severity.ERROR,
                kind + ":" + Finding.subject(entity.project(), entity.name()),
                own.size() + (status.equals("Errored") ? 1L : 0L),
                Phrase.of(
                        (unfinished ? "health.half." : "health.unavailable.") + kind,
                        entity.name()),
                own.isEmpty()
                        ? Phrase.of("health.half.evidence", status)
                        : Phrase.of(
                                "health.half.on",
                                CheckRun.names(own.stream().map(Warning::location).toList()),
                                own.getFirst().lastMessage()),
                Remedy.show(
                        Phrase.of(unfinished ? "health.half.advice" : "health.unavailable.advice"),
                        entity));
    }

    private static boolean isAbout(Warning warning, Entity entity) {
        var project = warning.project().isEmpty() ? Project.DEFAULT : warning.project();
        return warning.entityUrl().split("\\?", 2)[0].endsWith("/" + entity.name())
                && (entity.project().isEmpty() || entity.project().equals(project));
    }
}
