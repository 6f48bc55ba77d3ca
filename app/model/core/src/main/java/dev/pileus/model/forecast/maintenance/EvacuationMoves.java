package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.cluster.ties.VolumeGroup;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.AutoStart;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.MoveRules;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.forecast.placement.SinglePlacement;
import dev.pileus.model.forecast.start.StartForecast;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Chooses the instances that an evacuation moves itself, and their targets. The server's operation
/// takes the others. Use it for one plan only.
final class EvacuationMoves {
    /// The most targets that are checked for one move.
    private static final int MOST_TRIED = 8;

    private final ClusterImage image;
    private final EvacuationMode mode;
    private final Set<InstanceKey> staying;
    private final MoveTargets targets;
    private final ActionRule actions;
    private final MoveRules rules;
    private final StartForecast starts;
    private final Optional<SinglePlacement> scripted;
    private final Map<InstanceKey, InstanceForecast> byScriptlet = new HashMap<>();

    /// Prepares the choice.
    ///
    /// @param underScriptlet what the server would do; empty if the cluster has no scriptlet
    EvacuationMoves(
            EvacuationForecaster inputs,
            MoveTargets targets,
            List<InstanceForecast> underScriptlet) {
        this.targets = targets;
        image = inputs.image();
        mode = inputs.mode();
        staying = Set.copyOf(inputs.staying());
        actions = new ActionRule(image);
        rules = new MoveRules(image, MoveRules.Occasion.EVACUATION, mode);
        starts = new StartForecast(image);
        scripted =
                Optional.of(inputs.scriptlet())
                        .filter(ScriptletSetup::isSet)
                        .map(scriptlet -> new SinglePlacement(image, scriptlet));
        underScriptlet.stream()
                .filter(forecast ->
                        forecast.action().moves() && forecast.meanwhile() != UserImpact.DELETED)
                .forEach(forecast -> byScriptlet.put(forecast.key(), forecast));
    }

    /// Returns the moves in their order. There are none if the placement scriptlet cannot be
    /// followed for some instance, since each move changes what it sees.
    List<PlannedMove> of(List<Instance> instances) {
        var moves = new ArrayList<PlannedMove>();
        var moving = new HashSet<InstanceKey>();
        for (var instance : instances) {
            if (!moving.contains(InstanceKey.of(instance))) {
                var move = move(VolumeGroup.of(image, instance)).or(() -> withoutVolumes(instance));
                move.ifPresent(moves::add);
                move.ifPresent(planned -> moving.addAll(planned.instances()));
            }
        }
        return moving.containsAll(byScriptlet.keySet()) ? moves : List.of();
    }

    /// Moves an instance whose volumes cannot go with it, if the server would move it anyway.
    private Optional<PlannedMove> withoutVolumes(Instance instance) {
        return actions.decide(instance, mode).action().moves()
                ? move(VolumeGroup.alone(instance))
                : Optional.empty();
    }

    private Optional<PlannedMove> move(VolumeGroup group) {
        if (!group.instances().stream().allMatch(instance -> canMove(instance, group))) {
            return Optional.empty();
        }
        var taken = new HashSet<String>();
        group.volumes().forEach(volume -> taken.addAll(volume.holders(image.definitions())));
        taken.addAll(MaintenanceProjection.receivers(image, group.volumes()));
        var candidates =
                candidates(group).stream()
                        .filter(target -> !taken.contains(target))
                        .limit(MOST_TRIED)
                        .filter(target -> isAccepted(group, target))
                        .map(target ->
                                rules.plan(group, target, this::isLive, AutoStart::isStoppedForNow))
                        .toList();
        var best = candidates.stream().min(Comparator.comparing(starts::probe));
        best.ifPresent(move -> {
            starts.add(move);
            targets.count(group, move.to());
        });
        return best;
    }

    private boolean canMove(Instance instance, VolumeGroup group) {
        var action = actions.decideWithVolumes(instance, mode).action();
        boolean onlyLive = actions.decide(instance, mode).action() == EvacuationAction.LIVE_MIGRATE;
        return action.moves()
                && !StoredBackups.of(image).pin(instance)
                && !(instance.ephemeral() && instance.isUp())
                && !(onlyLive && !group.volumes().isEmpty())
                && !(staying.contains(InstanceKey.of(instance))
                        && !actions.decide(instance, mode).action().moves())
                && !EvacuationCautions.RefusedActions.isCertain(image, instance, action);
    }

    private boolean isLive(Instance instance) {
        return actions.decide(instance, mode).action() == EvacuationAction.LIVE_MIGRATE;
    }

    private List<String> candidates(VolumeGroup group) {
        var predicted = byScriptlet.get(group.keys().getFirst());
        return predicted == null
                ? targets.ranked(group)
                : predicted.destination().targets().stream().limit(1).toList();
    }

    /// Returns whether the scriptlet allows the moves, which it sees as relocations.
    private boolean isAccepted(VolumeGroup group, String target) {
        return scripted.isEmpty()
                || group.instances().stream()
                        .flatMap(instance ->
                                scripted.get().ofMove(instance, target).scriptlet().stream())
                        .noneMatch(ScriptletVerdict::mayFail);
    }

    /// Returns the forecast for an instance of a move. A target that the scriptlet has chosen stays
    /// a probable one, so that a saved plan does not depend on the members' load.
    InstanceForecast forecast(PlannedMove move, PlannedMove.Part part) {
        var key = part.instance();
        var decision = actions.decideWithVolumes(image.instance(key).orElseThrow(), mode);
        var predicted = Optional.ofNullable(byScriptlet.get(key));
        boolean guessed =
                predicted
                        .filter(one -> !(one.destination() instanceof Destination.MovesTo))
                        .isPresent();
        return new InstanceForecast(
                key.project(),
                key.name(),
                part.up(),
                part.method() == MoveMethod.LIVE
                                || decision.action() != EvacuationAction.LIVE_MIGRATE
                        ? decision.action()
                        : EvacuationAction.MIGRATE,
                decision.why(),
                guessed ? new Destination.Probably(move.to()) : new Destination.MovesTo(move.to()),
                part.impact(),
                predicted.flatMap(InstanceForecast::scriptlet));
    }
}
