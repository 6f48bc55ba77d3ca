package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ApartRules.Rule;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The running replicas of one rule that a plan stops, if only for a restart. A rule with one known
/// instance counts too: servers list those of a dead member without their keys.
///
/// @param serving the replicas that run meanwhile. If the plan moves one first and awaits it, they
///   include those that stop after it
public record ReplicaStops(Rule rule, List<InstanceKey> stopping, List<Instance> serving) {

    private static final Set<UserImpact> UNINTERRUPTED =
            Set.of(UserImpact.STAYS_UP, UserImpact.LEFT_RUNNING);

    /// The replicas that have a readiness command and are not known to pass it. The planner adds
    /// this to the image; previews lack it, and a rolling run asks by itself.
    ///
    /// @param asked whether commands were run for the plan
    public record Unproven(Set<InstanceKey> replicas, boolean asked) {}

    /// Returns an entry for each rule of which a plan stops a replica.
    ///
    /// @param away the other members that go down, whose replicas do not count as serving
    public static List<ReplicaStops> of(
            ClusterImage image, MaintenanceForecast forecast, Collection<String> away) {
        var stopped =
                switch (forecast) {
                    case EvacuationForecast evacuation -> leaving(evacuation.instances());
                    case RestoreForecast restore -> returning(restore.returning());
                };
        return of(image, stopped, awaited(forecast.moves()), away);
    }

    private static List<ReplicaStops> of(
            ClusterImage image,
            Set<InstanceKey> stopped,
            List<InstanceKey> awaited,
            Collection<String> away) {
        if (stopped.stream()
                .flatMap(key -> image.instance(key).stream())
                .noneMatch(ReplicaStops::mayHaveRule)) {
            return List.of();
        }
        var all = new ArrayList<ReplicaStops>();
        for (var entry : ApartRules.of(image).replicas().entrySet()) {
            var running = entry.getValue().stream().filter(Instance::isRunning).toList();
            var keys = running.stream().map(InstanceKey::of).toList();
            var stopping = keys.stream().filter(stopped::contains).toList();
            var first = awaited.stream().filter(keys::contains).limit(1).toList();
            var unavailable =
                    first.isEmpty() ? stopping : first.stream().filter(stopped::contains).toList();
            var serving =
                    running.stream()
                            .filter(one -> !unavailable.contains(InstanceKey.of(one)))
                            .filter(one -> !away.contains(one.location()))
                            .filter(one -> isInService(image, one.location()))
                            .toList();
            if (!stopping.isEmpty()) {
                all.add(new ReplicaStops(entry.getKey(), stopping, serving));
            }
        }
        return all;
    }

    /// Returns whether an instance names a rule or a placement group, without reading the others.
    public static boolean mayHaveRule(Instance instance) {
        return !instance.setting(ApartRules.KEY).isEmpty()
                || !instance.setting(PlacementGroups.KEY).isEmpty();
    }

    /// Returns the moves with their rules. A move is awaited if a further replica stops after it.
    ///
    /// @param stopping all instances that the plan moves or stops
    static List<PlannedMove> inTurn(
            ClusterImage image, List<PlannedMove> moves, List<Instance> stopping) {
        var later = new ArrayList<>(stopping);
        later.removeIf(instance -> !instance.isUp() || !mayHaveRule(instance));
        if (later.isEmpty()) {
            return moves;
        }
        var apart = ApartRules.of(image);
        var ordered = new ArrayList<PlannedMove>();
        for (var move : moves) {
            var own =
                    later.stream()
                            .filter(one -> move.part(InstanceKey.of(one)).isPresent())
                            .toList();
            later.removeAll(own);
            var rules = own.stream().flatMap(one -> apart.rules(one).stream()).toList();
            // Replicas that share a volume stop together.
            boolean together = Set.copyOf(rules).size() < rules.size();
            boolean followed =
                    later.stream().anyMatch(one -> !Collections.disjoint(apart.rules(one), rules));
            ordered.add(
                    move.ofReplicas(
                            rules.stream().map(Rule::title).distinct().toList(),
                            followed && !together));
        }
        return ordered;
    }

    private static List<InstanceKey> awaited(List<PlannedMove> moves) {
        return moves.stream()
                .filter(PlannedMove::awaited)
                .flatMap(move -> move.instances().stream())
                .toList();
    }

    /// Returns the instances that an evacuation interrupts.
    private static Set<InstanceKey> leaving(List<InstanceForecast> instances) {
        return instances.stream()
                .filter(instance -> !UNINTERRUPTED.contains(instance.meanwhile()))
                .map(InstanceForecast::key)
                .collect(Collectors.toSet());
    }

    /// Returns the instances that a restore interrupts.
    private static Set<InstanceKey> returning(List<ReturnForecast> instances) {
        return instances.stream()
                .filter(instance -> instance.meanwhile() != UserImpact.STAYS_UP)
                .map(ReturnForecast::key)
                .collect(Collectors.toSet());
    }

    public static boolean isInService(ClusterImage image, String member) {
        return image.member(member)
                .filter(one -> one.answers() && one.condition() == MemberStatus.ONLINE)
                .isPresent();
    }

    static List<StartRisk> ofEvacuation(
            ClusterImage image,
            String member,
            List<InstanceForecast> instances,
            List<PlannedMove> moves) {
        return risks(image, member, of(image, leaving(instances), awaited(moves), List.of()));
    }

    static List<StartRisk> ofRestore(
            ClusterImage image,
            String member,
            List<ReturnForecast> instances,
            List<PlannedMove> moves) {
        return risks(image, member, of(image, returning(instances), awaited(moves), List.of()));
    }

    /// Returns a risk for each service that may be interrupted, and for each replica that an
    /// earlier evacuation may have left stopped.
    private static List<StartRisk> risks(
            ClusterImage image, String member, List<ReplicaStops> rules) {
        var outages = rules.stream().flatMap(stops -> stops.outage(image, member).stream());
        return Stream.concat(outages, leftStopped(image, member)).toList();
    }

    /// Omits the replicas that the server has stopped, since a restore starts them or warns.
    private static Stream<StartRisk> leftStopped(ClusterImage image, String member) {
        return image.instances().stream()
                .filter(one -> one.statusCode() == StatusCode.STOPPED && mayHaveRule(one))
                .filter(one -> one.volatileKey(Instance.EVACUATE_ORIGIN).equals(member))
                .filter(one -> !one.volatileKey(Instance.LAST_POWER).equals("RUNNING"))
                .map(one ->
                        StartRisk.ofReplicas(
                                Hazard.REPLICAS_LEFT_STOPPED,
                                member,
                                List.of(InstanceKey.of(one)),
                                List.of(one.location())));
    }

    /// Returns a risk for each service that the restart of these instances may interrupt.
    public static List<StartRisk> risks(ClusterImage image, Set<InstanceKey> restarting) {
        return of(image, restarting, List.of(), List.of()).stream()
                .flatMap(one -> one.outage(image, "").stream())
                .toList();
    }

    private Optional<StartRisk> outage(ClusterImage image, String member) {
        if (serving.isEmpty()) {
            return Optional.of(risk(member));
        }
        var others = serving.stream().map(InstanceKey::of).toList();
        return image.observations()
                .get(Unproven.class)
                .filter(unproven -> unproven.replicas.containsAll(others))
                .map(unproven ->
                        unproven.asked ? Hazard.REPLICAS_UNPROVEN : Hazard.REPLICAS_UNASKED)
                .map(hazard ->
                        StartRisk.ofReplicas(hazard, rule.title(), stopping, List.of(member)));
    }

    /// Returns whether a caution says only that the other replicas were not asked.
    public static boolean isUnasked(Remark caution) {
        return caution.headline() instanceof Phrase.Keyed(var key, _)
                && key.equals(Hazard.REPLICAS_UNASKED.textKey());
    }

    /// Returns whether every running replica stops, at once or in turn.
    boolean stopsAll() {
        return serving.stream().map(InstanceKey::of).allMatch(stopping::contains);
    }

    /// Returns the statement that every running replica stops.
    StartRisk risk(String member) {
        return StartRisk.ofReplicas(
                serving.isEmpty() ? Hazard.REPLICAS_OUTAGE : Hazard.REPLICAS_TOGETHER,
                rule.title(),
                stopping,
                List.of(member));
    }
}
