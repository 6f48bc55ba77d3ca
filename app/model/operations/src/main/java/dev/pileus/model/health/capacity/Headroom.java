package dev.pileus.model.health.capacity;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Whether the running instances of some members would fit into the free memory of the others.
public sealed interface Headroom {
    /// The other members have enough free memory for the instances that can move.
    ///
    /// @param spare bytes that stay free on the eligible members
    /// @param staying the number of running instances that cannot leave their member, and stop
    record Fits(long spare, int staying) implements Headroom {}

    /// The other members lack this many bytes of free memory.
    record Lacks(long bytes) implements Headroom {}

    /// No other member that is online accepts these instances.
    record NoTarget(List<InstanceKey> instances) implements Headroom {
        public NoTarget {
            instances = List.copyOf(instances);
        }
    }

    /// The available data does not show whether the instances would fit; `reason` explains why in
    /// whole sentences.
    record Unknown(Phrase reason) implements Headroom {}

    /// Estimates whether the running instances of members that leave at the same time fit into the
    /// other members' free memory. Ignores the quorum; see `FailureImpact`.
    static Headroom of(ClusterImage image, Collection<String> leaving) {
        return new HeadroomEstimate(image).without(Set.copyOf(leaving));
    }

    /// Returns a function that estimates the headroom for any group of leaving members, like [#of],
    /// but analyses the cluster state only once. Not thread-safe.
    static Function<Collection<String>, Headroom> estimator(ClusterImage image) {
        var estimate = new HeadroomEstimate(image);
        return leaving -> estimate.without(Set.copyOf(leaving));
    }

    default boolean fits() {
        return this instanceof Fits;
    }

    /// Summarises in a few words, for a table cell, whether the instances would fit.
    default Phrase brief() {
        return switch (this) {
            case Fits(_, var staying) ->
                    Phrase.of(staying == 0 ? "health.room.fits" : "health.room.staying", staying);
            case Lacks(var bytes) -> Phrase.of("health.room.short", new Phrase.Bytes(bytes));
            case NoTarget(var instances) -> Phrase.of("health.room.noTarget", instances.size());
            case Unknown _ -> Phrase.of("health.room.unknown");
        };
    }

    /// Explains in whole sentences whether the instances would fit on the other members.
    default Phrase detail() {
        return switch (this) {
            case Fits(_, var staying) -> Phrase.of("health.room.fits.detail", staying);
            case Lacks(var bytes) -> Phrase.of("health.room.short.detail", new Phrase.Bytes(bytes));
            case NoTarget(var instances) ->
                    Phrase.of(
                            "health.room.noTarget.detail",
                            Phrase.firstOf(
                                    instances.stream().map(InstanceKey::title).toList(),
                                    HeadroomEstimate.MAX_NAMED,
                                    ", "));
            case Unknown(var reason) -> reason;
        };
    }
}
