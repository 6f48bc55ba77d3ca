package dev.pileus.model.health.stops;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The instances that a console on this computer has seen stop without a request. Servers keep no
/// trace of that. Travels with a `ClusterImage` as an observation.
///
/// @param watched whether a console is listening for further stops
public record UnaskedStops(List<Stop> stops, boolean watched) {
    /// After this long, an instance that has not been started counts as stopped on purpose.
    static final Duration LIFETIME = Duration.ofDays(7);

    public UnaskedStops {
        stops = List.copyOf(stops);
    }

    /// One stop. The components are stored.
    ///
    /// @param at by the clock of the instance's member
    /// @param started the instance's `last_used_at`, which every start changes
    public record Stop(InstanceKey instance, Instant at, Instant started) {
        /// Returns whether the instance is still down from this stop.
        boolean holds(Instance now) {
            return isLeftStopped(now) && now.lastUsedAt().equals(started);
        }

        boolean hasLapsed(Instant now) {
            return at.plus(LIFETIME).isBefore(now);
        }
    }

    public static UnaskedStops in(ClusterImage image) {
        return image.observations()
                .get(UnaskedStops.class)
                .orElse(new UnaskedStops(List.of(), false));
    }

    /// Returns the stops whose instances are still down.
    public List<Stop> standing(ClusterImage image, Instant now) {
        return stops.stream()
                .filter(stop -> !stop.hasLapsed(now))
                .filter(stop -> image.instance(stop.instance()).filter(stop::holds).isPresent())
                .toList();
    }

    /// Returns whether an instance is stopped for good. An evacuation and a daemon's shutdown also
    /// stop instances without a requestor, but mark them to be started again.
    static boolean isLeftStopped(Instance instance) {
        return instance.statusCode() == StatusCode.STOPPED
                && !instance.volatileKey(Instance.LAST_POWER).equals("RUNNING");
    }
}
