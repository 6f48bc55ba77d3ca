package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the isolated containers that would share host IDs. Each member assigns its ranges alone,
/// and a container keeps its range when it moves.
record IdmapCheck(Residents residents) implements StartCheck {
    private static final long DEFAULT_SIZE = 65_536;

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
        return Flags.isOn(instance.setting("security.idmap.isolated"))
                ? number(instance.volatileKey("volatile.idmap.base"), 0)
                : 0;
    }

    private static long end(Instance instance) {
        return base(instance) + number(instance.setting("security.idmap.size"), DEFAULT_SIZE);
    }

    private static long number(String text, long otherwise) {
        return text.matches("\\d{1,10}") ? Long.parseLong(text) : otherwise;
    }
}
