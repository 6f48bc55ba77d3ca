package dev.pileus.model.forecast.start;

import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds the containers that move to a member with too few IDs for them.
record IdRoomCheck(IdRoom room) implements StartCheck {
    @Override
    public boolean concerns(Arrival arrival) {
        return !room.byMember().isEmpty();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var instance = arrival.instance();
        return arrival.moves() && room.isTooSmall(arrival.target(), instance)
                ? Stream.of(Cause.certain(Hazard.ID_RANGE, Long.toString(IdRoom.needed(instance))))
                : Stream.empty();
    }
}
