package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the pools of an instance that its target could not mount.
record PoolStatusCheck(Availability.Lookup availability) implements StartCheck {
    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return arrival.devices("disk")
                .filter(disk -> !disk.get("pool").isEmpty())
                .flatMap(disk ->
                        check(arrival.target(), disk.get("pool"))
                                .map(cause ->
                                        arrival.moves() && disk.migrates()
                                                ? cause.duringCopy()
                                                : cause));
    }

    private Stream<Cause> check(String target, String pool) {
        return switch (availability.ofPool(target, pool)) {
            case AVAILABLE -> Stream.empty();
            case UNAVAILABLE, MISSING -> Stream.of(Cause.certain(Hazard.POOL, pool));
            case UNKNOWN -> Stream.of(Cause.unread(Hazard.STATUS_UNREAD, pool));
        };
    }
}
