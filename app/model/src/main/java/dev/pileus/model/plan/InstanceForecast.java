package dev.pileus.model.plan;

import dev.pileus.model.plan.ActionRule.EvacuationAction;
import dev.pileus.model.store.InstanceKey;

/// What an evacuation does with one instance.
///
/// @param running whether the instance is up before the evacuation
public record InstanceForecast(
        String project,
        String instance,
        boolean running,
        EvacuationAction action,
        Reason why,
        Destination destination,
        UserImpact meanwhile) {
    public InstanceKey key() {
        return new InstanceKey(project, instance);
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
                project, instance, running, action, why, destination, meanwhile);
    }
}
