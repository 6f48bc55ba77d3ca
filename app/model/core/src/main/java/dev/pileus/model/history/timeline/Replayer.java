package dev.pileus.model.history.timeline;

import dev.pileus.model.cluster.InstanceKey;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reconstructs a state of the cluster map from a checkpoint and the recorded deltas after it.
/// Caches the last decoded checkpoint: it holds every instance, and neighbouring moments mostly
/// share it. Not thread-safe.
final class Replayer {
    private byte[] checkpoint = {};
    private MapState decoded = MapState.EMPTY;
    private final Set<InstanceKey> replayed = new HashSet<>();
    private @Nullable Map<InstanceKey, RecordedInstance> compared;

    /// The instances that differ between the checkpoint and [#compared].
    private Set<InstanceKey> differing = Set.of();

    /// Returns the state after a checkpoint and the steps that follow it.
    ///
    /// @throws IOException if a step is damaged, or of a later format
    MapState replay(List<byte[]> steps) throws IOException {
        var first = steps.getFirst();
        if (checkpoint.length == 0 || !Arrays.equals(first, checkpoint)) {
            decoded = StateCodec.replay(List.of(first));
            checkpoint = first;
            compared = null;
        }
        replayed.clear();
        return StateCodec.replay(decoded, steps.subList(1, steps.size()), replayed::add);
    }

    /// Returns the instances that may differ between the last replayed state and the given ones.
    /// Reads all instances only if these or the checkpoint are new.
    @SuppressWarnings("ReferenceEquality") // equals would read all instances
    Set<InstanceKey> mayDifferFrom(Map<InstanceKey, RecordedInstance> instances) {
        if (compared != instances) {
            compared = instances;
            var old = decoded.instances();
            differing =
                    Stream.concat(old.keySet().stream(), instances.keySet().stream())
                            .filter(key -> !Objects.equals(old.get(key), instances.get(key)))
                            .collect(Collectors.toSet());
        }
        var keys = new HashSet<>(differing);
        keys.addAll(replayed);
        return keys;
    }
}
