package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the isolated containers that would share host IDs. Each member assigns its ranges alone,
/// and a container keeps its range when it moves.
record IdmapCheck(Residents residents) implements StartCheck {
    @Override
    public boolean concerns(Arrival arrival) {
        return base(arrival.instance()) > 0;
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var own = arrival.instance();
        return residents
                .beside(arrival)
                .filter(other -> !arrival.isHome() && base(other.instance()) > 0)
                .filter(other ->
                        base(own) < end(other.instance()) && base(other.instance()) < end(own))
                .map(other -> Cause.certain(Hazard.IDMAP_TAKEN, other.title()).inService());
    }

    /// Returns 0 for an instance that is not isolated.
    private static long base(Instance instance) {
        var base = instance.volatileKey("volatile.idmap.base");
        return IdRoom.isIsolated(instance) && base.matches("\\d{1,10}") ? Long.parseLong(base) : 0;
    }

    private static long end(Instance instance) {
        return base(instance) + IdRoom.ownSize(instance);
    }
}
