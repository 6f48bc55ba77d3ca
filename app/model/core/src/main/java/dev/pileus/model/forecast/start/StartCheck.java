package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// One reason for which a member may refuse an instance. [StartForecast] lists all checks.
interface StartCheck {
    /// Returns what stands against the arrival.
    Stream<Cause> check(Arrival arrival);

    /// Returns whether the check can find anything for the instance, on any target. Spares the
    /// check on each of many targets.
    default boolean concerns(Arrival arrival) {
        return true;
    }

    /// Counts an arrival towards later checks, once its own have run.
    default void reserve(Arrival arrival) {}

    /// Returns a member's load with what the arrivals so far take from it.
    default MemberLoad afterArrivals(String member, MemberLoad load) {
        return load;
    }

    /// Returns whether the check applies to an instance that stays stopped.
    default boolean coversCopy() {
        return false;
    }
}
