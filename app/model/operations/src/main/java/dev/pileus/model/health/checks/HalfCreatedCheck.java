package dev.pileus.model.health.checks;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.networks.BridgeFault;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
        var faulty =
                Availability.causes(run.image(), first)
                        .sorted(
                                Comparator.comparing(
                                        item -> Finding.subject(item.project(), item.name())))
                        .map(HalfCreatedCheck::entity)
                        .toList();
        var names =
                faulty.stream()
                        .map(entity -> Finding.subject(entity.project(), entity.name()))
                        .toList();
        var blocked = BlockedInstances.on(run.image(), Set.of(first.location()), faulty);
        var fault =
                names.isEmpty()
                        ? Phrase.of("health.unavailable.unnamed." + kind)
                        : Phrase.of(
                                "health.unavailable." + kind, CheckRun.names(names), names.size());
        var members = run.image().members().isEmpty() ? List.<String>of() : List.of(member);
        var finding =
                run.found(
                        Severity.ERROR,
                        kind + "@" + member,
                        warnings.size(),
                        headline(run, fault, members),
                        blocked.describe(Phrase.of("health.half.on", member, first.lastMessage())),
                        Remedy.open(
                                Phrase.of(
                                        names.isEmpty()
                                                ? "health.unavailable.unnamed.advice"
                                                : "health.unavailable.advice." + kind),
                                Remedy.Page.WARNINGS));
        members.forEach(name -> finding.onMember(name, fault));
        faulty.forEach(entity -> finding.on(entity, Phrase.of("health.unavailable.brief", member)));
        blocked.addTo(finding);
    }

    /// Adds the members to a fault, since the pool or network may work on all others.
    private static Phrase headline(CheckRun run, Phrase fault, List<String> members) {
        return members.isEmpty() || run.image().members().isEmpty()
                ? fault
                : Phrase.of("health.unavailable.where", fault, CheckRun.names(members));
    }

    private static Entity entity(Availability.Item item) {
        return item.kind() == Availability.Kind.POOL
                ? new Entity.StoragePool(item.name())
                : new Entity.Network(item.project(), item.name());
    }

    /// Reports a pool or network that is not `Created`, has "unavailable" warnings or is lost. Its
    /// status covers only the member that answered the request; the warnings cover the other
    /// members.
    private static void judge(CheckRun run, Entity entity, String status, List<Warning> warnings) {
        var own = warnings.stream().filter(one -> isAbout(one, entity)).toList();
        var errors = new LinkedHashMap<String, String>();
        own.forEach(warning -> errors.putIfAbsent(warning.location(), warning.lastMessage()));
        if (entity instanceof Entity.StoragePool(var pool)) {
            for (var member : run.image().memberNames()) {
                Availability.loss(run.image(), member, pool)
                        .ifPresent(error -> errors.putIfAbsent(member, error));
            }
        }
        if (status.equals(StoragePool.CREATED) && errors.isEmpty()) {
            if (entity instanceof Entity.Network network) {
                judgeBridge(run, network);
            }
            return;
        }
        var kind = entity instanceof Entity.StoragePool ? "pool" : "network";
        boolean unfinished = status.equals("Pending") || status.equals("Errored");
        var members = List.copyOf(errors.keySet());
        var blocked = BlockedInstances.on(run.image(), Set.copyOf(members), List.of(entity));
        var fault =
                Phrase.of(
                        (unfinished ? "health.half." : "health.unavailable.") + kind,
                        entity.name(),
                        1);
        var repair =
                errors.size() > own.size()
                        ? "health.lostPool.advice"
                        : "health.unavailable.advice." + kind;
        var finding =
                run.found(
                        Severity.ERROR,
                        kind + ":" + Finding.subject(entity.project(), entity.name()),
                        Math.max(own.size(), errors.size()) + (status.equals("Errored") ? 1L : 0L),
                        unfinished ? fault : headline(run, fault, members),
                        errors.isEmpty()
                                ? Phrase.of("health.half.evidence", status)
                                : blocked.describe(
                                        Phrase.of(
                                                "health.half.on",
                                                CheckRun.names(members),
                                                errors.firstEntry().getValue())),
                        Remedy.show(Phrase.of(unfinished ? "health.half.advice" : repair), entity));
        finding.on(
                entity,
                errors.isEmpty()
                        ? States.definition(status)
                        : Phrase.of("health.unavailable.brief", CheckRun.names(members)));
        members.forEach(name -> finding.onMember(name, fault));
        blocked.addTo(finding);
    }

    private static void judgeBridge(CheckRun run, Entity.Network network) {
        run.image()
                .definitions()
                .network(network.project(), network.name())
                .ifPresent(listed ->
                        BridgeFault.of(listed, run.image())
                                .ifPresent(fault -> report(run, listed, fault)));
    }

    private static void report(CheckRun run, Network listed, BridgeFault fault) {
        var name = listed.name();
        var network = new Entity.Network(listed.project(), name);
        var finding =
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
                                : Remedy.show(
                                        Phrase.of("health.bridge.down.advice", name), network));
        finding.on(network, fault.status());
        fault.members().forEach(finding::onMember);
        AttachedNic.on(listed, run.image()).stream()
                .map(AttachedNic::instance)
                .filter(instance ->
                        instance.isUp() && fault.members().contains(instance.location()))
                .forEach(instance ->
                        finding.onInstance(
                                InstanceKey.of(instance), Phrase.of("health.bridge.brief")));
    }

    private static boolean isAbout(Warning warning, Entity entity) {
        var project = warning.project().isEmpty() ? Project.DEFAULT : warning.project();
        return warning.entityUrl().split("\\?", 2)[0].endsWith("/" + entity.name())
                && (entity.project().isEmpty() || entity.project().equals(project));
    }
}
