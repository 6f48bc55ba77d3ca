package dev.pileus.model.health.checks;

import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.networks.BridgeFault;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds storage pools and networks that are not completely created, or that a member cannot start
/// or has lost.
final class HalfCreatedCheck implements HealthCheck {
    @Override
    public void run(CheckRun run) {
        if (!run.has()) {
            return;
        }
        boolean seesWarnings = run.hasViewer() && run.has(Part.WARNINGS);
        var definitions = run.image().definitions();
        var pools = new LinkedHashMap<Entity, String>();
        if (run.has(Part.POOLS)) {
            definitions
                    .pools()
                    .forEach(one -> pools.put(new Entity.StoragePool(one.name()), one.status()));
            judgeAll(
                    run,
                    "pool",
                    pools,
                    seesWarnings ? run.warnings(Availability.POOL_WARNING) : List.of());
        }
        var networks = new LinkedHashMap<Entity, String>();
        if (run.has(Part.NETWORKS)) {
            definitions
                    .networks()
                    .forEach(one ->
                            networks.put(
                                    new Entity.Network(one.project(), one.name()), one.status()));
            judgeAll(
                    run,
                    "network",
                    networks,
                    seesWarnings ? run.warnings(Availability.NETWORK_WARNING) : List.of());
        }
    }

    private static void judgeAll(
            CheckRun run, String kind, Map<Entity, String> statuses, List<Warning> warnings) {
        statuses.forEach((entity, status) -> judge(run, entity, status, warnings));
        warnings.stream()
                .filter(one -> statuses.keySet().stream().noneMatch(entity -> isAbout(one, entity)))
                .collect(
                        Collectors.groupingBy(Warning::location, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(ofMember -> reportUnattributed(run, kind, ofMember));
    }

    /// Reports one member's warnings that name no known pool or network. The subject leaves out the
    /// surveyed names, so that mutes and rolling maintenance see one finding with or without them.
    private static void reportUnattributed(CheckRun run, String kind, List<Warning> warnings) {
        var first = warnings.getFirst();
        var member =
                run.image().members().isEmpty()
                        ? run.image().server().environment().serverName()
                        : first.location();
        var names =
                Availability.causes(run.image(), first)
                        .map(item -> Finding.subject(item.project(), item.name()))
                        .sorted()
                        .toList();
        run.found(
                Severity.ERROR,
                kind + "@" + member,
                warnings.size(),
                names.isEmpty()
                        ? Phrase.of("health.unavailable.unnamed." + kind)
                        : Phrase.of("health.unavailable." + kind, CheckRun.names(names)),
                Phrase.of("health.half.on", member, first.lastMessage()),
                Remedy.open(
                        Phrase.of(
                                names.isEmpty()
                                        ? "health.unavailable.unnamed.advice"
                                        : "health.unavailable.advice"),
                        Remedy.Page.WARNINGS));
    }

    /// Reports a pool or network that is not `Created` or has "unavailable" warnings. Its status
    /// covers only the member that answered the request; the warnings cover the other members.
    private static void judge(CheckRun run, Entity entity, String status, List<Warning> warnings) {
        var own = warnings.stream().filter(one -> isAbout(one, entity)).toList();
        if (status.equals(StoragePool.CREATED) && own.isEmpty()) {
            if (entity instanceof Entity.Network network) {
                judgeBridge(run, network);
            }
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

    private static void judgeBridge(CheckRun run, Entity.Network network) {
        run.image()
                .definitions()
                .network(network.project(), network.name())
                .flatMap(listed -> BridgeFault.of(listed, run.image()))
                .ifPresent(fault -> report(run, network, fault));
    }

    private static void report(CheckRun run, Entity.Network network, BridgeFault fault) {
        var name = network.name();
        run.found(
                Severity.ERROR,
                "network:" + Finding.subject(network.project(), name),
                fault.members().size(),
                Phrase.of(
                        fault.deleted() ? "health.bridge.missing" : "health.bridge.down",
                        name,
                        fault.names()),
                Phrase.of("health.bridge.evidence"),
                fault.deleted()
                        ? Remedy.restartDaemon(
                                Phrase.of("health.bridge.missing.advice"),
                                fault.members().getFirst())
                        : Remedy.show(Phrase.of("health.bridge.down.advice", name), network));
    }

    private static boolean isAbout(Warning warning, Entity entity) {
        var project = warning.project().isEmpty() ? Project.DEFAULT : warning.project();
        return warning.entityUrl().split("\\?", 2)[0].endsWith("/" + entity.name())
                && (entity.project().isEmpty() || entity.project().equals(project));
    }
}
