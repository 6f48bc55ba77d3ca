package dev.pileus.model.timeline;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Reconstructs a state of the cluster map from a checkpoint and the recorded deltas after it.
/// Caches the last decoded checkpoint: it holds every instance, and neighbouring moments mostly
/// share it. Not thread-safe.
final class Replayer {
    private byte[] checkpoint = {};
    private MapState decoded = MapState.EMPTY;

    /// Returns the state after a checkpoint and the steps that follow it.
    ///
    /// @throws IOException if a step is damaged, or of a later format
    MapState replay(List<byte[]> steps) throws IOException {
        var first = steps.getFirst();
        if (checkpoint.length == 0 || !Arrays.equals(first, checkpoint)) {
            decoded = StateCodec.replay(List.of(first));
            checkpoint = first;
        }
        return StateCodec.replay(decoded, steps.subList(1, steps.size()));
    }
}
