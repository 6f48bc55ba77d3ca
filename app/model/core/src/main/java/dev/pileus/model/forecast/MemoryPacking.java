package dev.pileus.model.forecast;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Places memory sizes on members, the largest first, each on the member with the most room left.
public final class MemoryPacking<M> {
    private final ToLongFunction<M> free;
    private final Map<M, Long> taken = new HashMap<>();

    public MemoryPacking(ToLongFunction<M> free) {
        this.free = free;
    }

    /// Places instances with the same targets, and returns the bytes for which there was no room:
    /// at least one for each instance if there is no target.
    ///
    /// @param targets by falling free memory
    public long place(List<Long> sizes, Stream<M> targets) {
        var roomiest = new PriorityQueue<>(Comparator.<M>comparingLong(this::room).reversed());
        // One for each instance is enough, besides those that have received some already.
        targets.limit((long) sizes.size() + taken.size()).forEach(roomiest::add);
        if (roomiest.isEmpty()) {
            return sizes.stream().mapToLong(size -> Math.max(1, size)).sum();
        }
        long unplaced = 0;
        for (long size : sizes.stream().sorted(Comparator.reverseOrder()).toList()) {
            var member = roomiest.remove();
            long given = Math.min(size, room(member));
            taken.merge(member, given, Long::sum);
            unplaced += size - given;
            roomiest.add(member);
        }
        return unplaced;
    }

    private long room(M member) {
        return free.applyAsLong(member) - taken.getOrDefault(member, 0L);
    }
}
