package dev.pileus.model.forecast.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.ServerRules.NoTargetRule;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationCautions.RefusedActions;
import dev.pileus.model.forecast.maintenance.LeftoverInstances.AutoStart;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.PlacementForecast;
import dev.pileus.model.forecast.placement.PlacementGroupFilter;
import dev.pileus.model.forecast.placement.PlacementPrediction;
import dev.pileus.model.forecast.placement.ScriptedPlacement;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Simulates an evacuation instance by instance, as the server performs it. Use it for one run
/// only.
final class EvacuationSimulation {

    private final ClusterImage image;
    private final EvacuationMode mode;
    private final ServerRules rules;
    private final ActionRule actions;
    private final PlacementForecast placement;
    private final PlacementGroupFilter groups;
    private final boolean single;
    private final Optional<ScriptedPlacement> scripted;

    private boolean failed;
    private boolean goesOn;

    /// Creates the simulation of one member's evacuation.
    ///
    /// @param scripted empty without a placement scriptlet
    EvacuationSimulation(
            ClusterImage image,
            String member,
            EvacuationMode mode,
            ServerRules rules,
            Optional<ScriptedPlacement> scripted) {
        this.scripted = scripted;
        this.goesOn = rules.goesOnAfterFailure();
        this.groups = new PlacementGroupFilter(image);
        this.image = image;
        this.mode = mode;
        this.rules = rules;
        this.actions = new ActionRule(image);
        this.placement = new PlacementForecast(image, member, rules);
        this.single = image.members().size() == 1;
    }

    /// Simulates the server's handling of the instances that the plan's own moves leave to it.
    List<InstanceForecast> run(List<PlannedMove> first, List<Instance> inServerOrder) {
        for (var move : inServerOrder.isEmpty() ? List.<PlannedMove>of() : first) {
            move.instances()
                    .forEach(key ->
                            placement.placeOn(
                                    move.to(), image.instance(key).orElseThrow(), groups));
        }
        var forecasts = new ArrayList<InstanceForecast>();
        for (var instance : inServerOrder) {
            var forecast = forecast(instance, decide(instance));
            forecasts.add(isDeleted(instance, forecast) ? forecast.deleted() : forecast);
        }
        return forecasts;
    }

    /// Returns whether the instance is up and ephemeral, so that this server deletes it on stop.
    private boolean isDeletedOnStop(Instance instance) {
        return rules.deletesEphemeral() && instance.ephemeral() && instance.isUp();
    }

    private boolean isDeleted(Instance instance, InstanceForecast forecast) {
        return isDeletedOnStop(instance)
                && forecast.meanwhile() != UserImpact.STAYS_UP
                && forecast.meanwhile() != UserImpact.LEFT_RUNNING;
    }

    private ActionRule.Decision decide(Instance instance) {
        return single && rules.stopsWhenSingle() && mode == EvacuationMode.AUTOMATIC
                ? new ActionRule.Decision(EvacuationAction.STOP, new Reason.OnlyMember())
                : actions.decide(instance, mode);
    }

    private InstanceForecast forecast(Instance instance, ActionRule.Decision decision) {
        if (failed) {
            return forecast(
                    instance,
                    decision,
                    new Destination.NotReached(),
                    afterFailure(instance, decision.action(), goesOn));
        }
        if (RefusedActions.isCertain(image, instance, decision.action())) {
            failed = !rules.migratesAfterFailure();
            return forecast(
                    instance, decision, new Destination.StaysHere(), UserImpact.LEFT_RUNNING);
        }
        if (decision.why() instanceof Reason.DiskMayMove) {
            scripted.ifPresent(ScriptedPlacement::loseTrack);
            return forecast(
                    instance,
                    decision,
                    new Destination.NotPredictable(Destination.Cause.POOL_KIND),
                    instance.isUp() ? UserImpact.NOT_PREDICTABLE : UserImpact.WAS_STOPPED);
        }
        var goes =
                decision.action() == EvacuationAction.LIVE_MIGRATE
                        || (decision.action().moves() && !isDeletedOnStop(instance));
        if (!goes) {
            return forecast(
                    instance,
                    decision,
                    new Destination.StaysHere(),
                    instance.isUp() ? UserImpact.STOPPED_UNTIL_RESTORE : UserImpact.WAS_STOPPED);
        }
        var prediction = prediction(instance);
        var destination = prediction.destination();
        var forecast =
                forecast(instance, decision, destination, impact(instance, decision, destination))
                        .judged(prediction.scriptlet());
        if (destination instanceof Destination.ScriptletFails) {
            failed = !rules.migratesAfterFailure();
            goesOn &= !rules.placesScriptedInTurn();
        } else if (prediction.scriptlet().filter(ScriptletVerdict::mayFail).isPresent()) {
            return forecast.unpredictable();
        } else if (destination instanceof Destination.NoMemberFits) {
            failed = rules.noTarget() == NoTargetRule.FAILS;
        }
        return forecast;
    }

    private PlacementPrediction prediction(Instance instance) {

        if (scripted.isPresent()) {
            var members = placement.eligibility(instance);
            return members.fitting().isEmpty() && rules.placesScriptedInTurn()
                    ? PlacementPrediction.unscripted(
                            new Destination.NoMemberFits(members.misfits()))
                    : scripted.get().evacuate(instance, members);
        }
        return PlacementPrediction.unscripted(placement.place(instance, groups));
    }

    private UserImpact impact(
            Instance instance, ActionRule.Decision decision, Destination destination) {
        return switch (destination) {
            case Destination.NoMemberFits _ -> stuck(instance, decision.action());
            case Destination.ScriptletFails _ -> refused(instance, decision.action());
            case Destination.NotPredictable(var cause)
                    when cause == Destination.Cause.PLACEMENT_GROUP && instance.isUp() ->
                    UserImpact.NOT_PREDICTABLE;
            default -> moving(instance, decision.action());
        };
    }

    /// Returns the impact on an instance for which the placement scriptlet fails. Incus and LXD
    /// stop an instance for a cold migration before they run the scriptlet.
    private UserImpact refused(Instance instance, EvacuationAction action) {
        if (!instance.isUp()) {
            return UserImpact.WAS_STOPPED;
        }
        return action == EvacuationAction.MIGRATE && !rules.placesScriptedInTurn()
                ? UserImpact.STOPPED_BY_FAILURE
                : UserImpact.LEFT_RUNNING;
    }

    private UserImpact moving(Instance instance, EvacuationAction action) {
        if (!instance.isUp()) {
            return rules.startsStopped() && AutoStart.startsByItself(instance)
                    ? UserImpact.STARTS_THERE
                    : UserImpact.WAS_STOPPED;
        }
        return action == EvacuationAction.LIVE_MIGRATE ? UserImpact.STAYS_UP : UserImpact.RESTARTS;
    }

    private UserImpact stuck(Instance instance, EvacuationAction action) {
        if (!instance.isUp()) {
            return UserImpact.WAS_STOPPED;
        }
        boolean stoppedFirst = action == EvacuationAction.MIGRATE;
        return switch (rules.noTarget()) {
            case STOPS_IN_PLACE -> UserImpact.STOPPED_UNTIL_RESTORE;
            case SKIPS -> stoppedFirst ? UserImpact.STOPPED_UNTIL_RESTORE : UserImpact.LEFT_RUNNING;
            case FAILS -> stoppedFirst ? UserImpact.STOPPED_BY_FAILURE : UserImpact.LEFT_RUNNING;
        };
    }

    /// Returns the impact on an instance that is processed after the evacuation has failed. A
    /// server that continues still stops the remaining instances, but migrates none.
    static UserImpact afterFailure(Instance instance, EvacuationAction action, boolean goesOn) {
        if (!instance.isUp()) {
            return UserImpact.WAS_STOPPED;
        }
        boolean stops =
                goesOn
                        && action != EvacuationAction.LIVE_MIGRATE
                        && action != EvacuationAction.REFRESH_MIGRATE;
        return stops ? UserImpact.STOPPED_BY_FAILURE : UserImpact.LEFT_RUNNING;
    }

    private static InstanceForecast forecast(
            Instance instance,
            ActionRule.Decision decision,
            Destination destination,
            UserImpact meanwhile) {
        return new InstanceForecast(
                instance.project(),
                instance.name(),
                instance.isUp(),
                decision.action(),
                decision.why(),
                destination,
                meanwhile);
    }
}
