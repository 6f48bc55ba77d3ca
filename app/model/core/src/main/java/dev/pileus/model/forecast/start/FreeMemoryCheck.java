package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Adds up the memory of the instances that start on a target. Servers choose the member with the
/// fewest instances, whatever its free memory.
final class FreeMemoryCheck implements StartCheck {
    private final MemoryEstimate memory;
    private final boolean reported;
    private final Map<String, Long> reserved = new HashMap<>();

    FreeMemoryCheck(MemoryEstimate memory) {
        this.memory = memory;
        reported = memory.isReported();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var free = memory.free(arrival.target());
        if (free.isEmpty()) {
            return reported ? Stream.of(Cause.unread(Hazard.MEMORY_UNREAD, "")) : Stream.empty();
        }
        var instance = arrival.instance();
        if (memory.isGuessed(instance) && memory.free(instance.location()).isEmpty()) {
            return Stream.of(Cause.unread(Hazard.USE_UNREAD, ""));
        }
        long needed = memory.needed(instance) + reserved.getOrDefault(arrival.target(), 0L);
        return needed > free.getAsLong()
                ? Stream.of(Cause.possible(Hazard.MEMORY, ""))
                : Stream.empty();
    }

    @Override
    public void reserve(Arrival arrival) {
        reserved.merge(arrival.target(), memory.needed(arrival.instance()), Long::sum);
    }

    @Override
    public MemberLoad afterArrivals(String member, MemberLoad load) {
        return load.using(load.memoryUsed() + reserved.getOrDefault(member, 0L), load.pools());
    }
}
