package dev.pileus.model.cluster.operations;

import dev.pileus.api.Event;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;

/// Tells when the snapshots of an instance may have changed.
public final class SnapshotChanges {
    private SnapshotChanges() {}

    /// Returns whether an event reports a change of one of the instance's snapshots. Scheduled and
    /// expired snapshots have such an event, but no operation that names the instance.
    public static boolean concerns(Event event, InstanceKey instance) {
        var project = event.project().isEmpty() ? InstanceKey.DEFAULT_PROJECT : event.project();
        return event.lifecycle()
                .filter(lifecycle -> lifecycle.action().startsWith("instance-snapshot-"))
                .flatMap(lifecycle ->
                        InstanceKey.ofUrl(
                                OperationWork.WorkReader.instanceUrl(lifecycle.source()), project))
                .filter(instance::equals)
                .isPresent();
    }

    /// Returns a token that differs whenever an operation on the instance or on one of its
    /// snapshots has begun or ended.
    public static List<String> workOn(InstanceKey instance, List<Operation> operations) {
        return operations.stream()
                .filter(one -> OperationWork.WorkReader.instances(one).anyMatch(instance::equals))
                .map(one -> one.id() + one.statusCode())
                .sorted()
                .toList();
    }
}
