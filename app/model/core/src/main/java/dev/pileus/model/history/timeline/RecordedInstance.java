package dev.pileus.model.history.timeline;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;

/// An instance as the history of the cluster map records it: key, type, status and location,
/// without configuration.
///
/// @param type `container` or `virtual-machine`
/// @param status the server's status text
/// @param location the member that holds it
public record RecordedInstance(
        InstanceKey key, String type, String status, int statusCode, String location) {
    static RecordedInstance of(Instance instance) {
        return new RecordedInstance(
                InstanceKey.of(instance),
                instance.type(),
                instance.status(),
                instance.statusCode(),
                instance.location());
    }

    boolean isStopped() {
        return statusCode == StatusCode.STOPPED;
    }

    /// Returns whether the server could tell the state. It reports Error for the instances of a
    /// member that it cannot reach.
    boolean isKnown() {
        return statusCode != StatusCode.ERROR;
    }
}
