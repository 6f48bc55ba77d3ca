package dev.pileus.model.instances.mover;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Adds up the bytes that moves bring to the pools of their targets. Thread-safe.
final class NeededRoom {
    private final Map<Place, Long> needed = new ConcurrentHashMap<>();

    private record Place(String member, String pool) {}

    void add(String member, String pool, long bytes) {
        needed.merge(new Place(member, pool), bytes, Long::sum);
    }

    long total() {
        return needed.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Asks the targets for their free space; blocks.
    ///
    /// @throws FailedException if a pool has too little
    void require(ServerApi server) {
        needed.forEach((place, bytes) -> require(server, place, bytes));
    }

    private static void require(ServerApi server, Place place, long bytes) {
        var space = server.storagePools().usage(place.member(), place.pool()).space();
        long free = space.total() - space.used();
        if (space.total() > 0 && bytes > free) {
            throw new FailedException(
                    Phrase.of(
                            "move.room",
                            place.pool(),
                            place.member(),
                            new Phrase.Bytes(bytes),
                            new Phrase.Bytes(free)));
        }
    }
}
