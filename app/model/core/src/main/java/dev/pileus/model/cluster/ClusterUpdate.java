package dev.pileus.model.cluster;

/// The newest snapshot of a cluster's state, and its difference from the one that this subscriber
/// received before. The first update is delivered at once and is relative to
/// [ClusterImage#nothing()].
public record ClusterUpdate(ClusterImage image, ClusterDelta delta) {

    /// The old and the new version of an element that differs between two cluster snapshots.
    public record Change<T>(T before, T after) {}
}
