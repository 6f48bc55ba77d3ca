package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.placement.ActionRule.EvacuationAction;
import dev.pileus.model.forecast.placement.ScriptletVerdict;
import dev.pileus.model.forecast.placement.Uncertainty;
import java.util.Optional;

/// What an evacuation does with one instance.
///
/// @param running whether the instance is up before the evacuation
/// @param scriptlet what the placement scriptlet does with it; empty if none is asked
public record InstanceForecast(
        String project,
        String instance,
        boolean running,
        EvacuationAction action,
        Reason why,
        Destination destination,
        UserImpact meanwhile,
        Optional<ScriptletVerdict> scriptlet) {
    /// Creates the forecast for an instance that no scriptlet places.
    InstanceForecast(
            String project,
            String instance,
            boolean running,
            EvacuationAction action,
            Reason why,
            Destination destination,
            UserImpact meanwhile) {
        this(project, instance, running, action, why, destination, meanwhile, Optional.empty());
    }

    public InstanceKey key() {
        return new InstanceKey(project, instance);
    }

    /// Returns whether the instance moves to another member, even one that cannot be predicted.
    public boolean leaves() {
        return destination instanceof Destination.NotPredictable(var cause)
                ? cause != Destination.Cause.POOL_KIND
                : !destination.targets().isEmpty();
    }

    InstanceForecast deleted() {
        return new InstanceForecast(
                project,
                instance,
                running,
                action,
                why,
                new Destination.Deleted(),
                UserImpact.DELETED);
    }

    InstanceForecast goingTo(Destination destination) {
        return new InstanceForecast(
                project, instance, running, action, why, destination, meanwhile, scriptlet);
    }

    InstanceForecast with(UserImpact impact) {
        return impact == meanwhile
                ? this
                : new InstanceForecast(
                        project, instance, running, action, why, destination, impact, scriptlet);
    }

    InstanceForecast judged(Optional<ScriptletVerdict> verdict) {
        return new InstanceForecast(
                project, instance, running, action, why, destination, meanwhile, verdict);
    }

    InstanceForecast doubted(Uncertainty doubt) {
        return judged(scriptlet.map(verdict -> verdict.doubted(doubt)));
    }

    /// Returns a copy with an unpredictable destination, because the placement scriptlet may move
    /// the instance anywhere, or not at all.
    InstanceForecast unpredictable() {
        return new InstanceForecast(
                project,
                instance,
                running,
                action,
                why,
                Destination.unknownScripted(),
                running ? UserImpact.NOT_PREDICTABLE : UserImpact.WAS_STOPPED,
                scriptlet);
    }
}
