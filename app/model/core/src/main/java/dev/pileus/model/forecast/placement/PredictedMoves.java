package dev.pileus.model.forecast.placement;

import dev.pileus.api.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The instance moves that an evacuation forecast has assumed so far. Immutable; a longer sequence
/// shares the shorter one that it extends.
final class PredictedMoves {
    static final PredictedMoves NONE = new PredictedMoves(null, null, Map.of(), 0);

    private final @Nullable PredictedMoves earlier;
    private final @Nullable Instance newest;
    private final Map<String, Integer> changes;
    private final int size;

    private PredictedMoves(
            @Nullable PredictedMoves earlier,
            @Nullable Instance newest,
            Map<String, Integer> changes,
            int size) {
        this.earlier = earlier;
        this.newest = newest;
        this.changes = changes;
        this.size = size;
    }

    /// Returns these moves followed by the evacuation of an instance to a member.
    PredictedMoves then(Instance instance, String target) {
        var next = new HashMap<>(changes);
        next.merge(instance.location(), -1, Integer::sum);
        next.merge(target, 1, Integer::sum);
        return new PredictedMoves(this, arrived(instance, target), next, size + 1);
    }

    /// Returns the moves without the newest ones.
    PredictedMoves without(int count) {
        return count == 0 || earlier == null ? this : earlier.without(count - 1);
    }

    int size() {
        return size;
    }

    /// Returns the change in a member's instance count that these moves cause; negative for the
    /// source.
    int change(String member) {
        return changes.getOrDefault(member, 0);
    }

    /// Returns the moved instances with their new locations, the newest first.
    List<Instance> newest(int most) {
        var moved = new ArrayList<Instance>();
        for (var each = this; each != null && moved.size() < most; each = each.earlier) {
            if (each.newest != null) {
                moved.add(each.newest);
            }
        }
        return moved;
    }

    private static Instance arrived(Instance instance, String target) {
        return new Instance(
                instance.name(),
                instance.project(),
                instance.type(),
                instance.status(),
                instance.statusCode(),
                target,
                instance.architecture(),
                instance.description(),
                instance.ephemeral(),
                instance.stateful(),
                instance.profiles(),
                withOrigin(instance.config(), instance.location()),
                instance.devices(),
                withOrigin(instance.expandedConfig(), instance.location()),
                instance.expandedDevices(),
                instance.createdAt(),
                instance.lastUsedAt(),
                null,
                null);
    }

    private static Map<String, String> withOrigin(Map<String, String> config, String origin) {
        var marked = new HashMap<>(config);
        marked.putIfAbsent(Instance.EVACUATE_ORIGIN, origin);
        return marked;
    }
}
