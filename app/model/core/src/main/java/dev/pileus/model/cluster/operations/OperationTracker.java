package dev.pileus.model.cluster.operations;

import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.operations.OperationWork.OperationProgress;
import dev.pileus.model.cluster.operations.OperationWork.OperationProgress.Count;
import dev.pileus.model.cluster.operations.OperationWork.OperationStage;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/// Converts operations to rows with progress, keeping the initial state of each as a baseline. Not
/// thread-safe.
final class OperationTracker {
    private final Map<String, Track> tracks = new HashMap<>();
    private @Nullable ClusterImage before;

    /// Returns one row per operation in the given cluster state, newest first. Omits token
    /// operations, which represent no work.
    List<RunningOperation> look(ClusterImage image, Instant now) {
        var work =
                image.operations().stream()
                        .filter(one -> !one.operationClass().equals(Operation.CLASS_TOKEN))
                        .toList();
        tracks.keySet().retainAll(work.stream().map(Operation::id).toList());
        var rows = work.reversed().stream().map(one -> row(one, image, now)).toList();
        before = image;
        return rows;
    }

    private RunningOperation row(Operation operation, ClusterImage image, Instant now) {
        var track = tracks.computeIfAbsent(operation.id(), none -> begin(operation, image));
        return new RunningOperation(
                operation.id(),
                track.work,
                operation.location(),
                operation.createdAt(),
                track.progress(operation, image, now),
                operation.mayCancel() && !operation.isFinished(),
                OperationStage.of(operation));
    }

    /// Starts tracking an operation. For an evacuation or restore, takes the instances to be
    /// handled from the previous cluster state, because the first state that shows the operation
    /// may show some as handled already.
    private Track begin(Operation operation, ClusterImage image) {
        var work = OperationWork.of(operation);
        var earlier = before == null ? image : before;
        return new Track(
                work,
                switch (work) {
                    case OperationWork.Evacuating(var member) -> evacuation(member, earlier);
                    case OperationWork.Restoring(var member) ->
                            new Baseline.Restore(member).seeing(earlier);
                    default -> null;
                });
    }

    private Baseline evacuation(String member, ClusterImage earlier) {
        var baseline = new Baseline.Evacuation(member).seeing(earlier);
        return before == null ? baseline.underway(earlier) : baseline;
    }

    private static final class Track {
        private final OperationWork work;
        private @Nullable Baseline baseline;
        private @Nullable Pace pace;

        private Track(OperationWork work, @Nullable Baseline baseline) {
            this.work = work;
            this.baseline = baseline;
        }

        private OperationProgress progress(Operation operation, ClusterImage image, Instant now) {
            var count = count(operation, image);
            var share = share(operation, count);
            return new OperationProgress(
                    share,
                    count,
                    operation.progress(),
                    operation.bytesPerSecond(),
                    operation.isFinished() ? Optional.empty() : left(share, now));
        }

        private Optional<Count> count(Operation operation, ClusterImage image) {
            if (baseline == null) {
                return Optional.empty();
            }
            if (!operation.isFinished()) {
                baseline = baseline.seeing(image);
            }
            var count = baseline.compare(image);
            var allDone = OperationStage.of(operation) instanceof OperationStage.Succeeded;
            return Optional.of(allDone ? new Count(count.all(), count.all()) : count);
        }

        private static OptionalDouble share(Operation operation, Optional<Count> count) {
            if (OperationStage.of(operation) instanceof OperationStage.Succeeded) {
                return OptionalDouble.of(1);
            }
            return count.filter(known -> known.all() > 0)
                    .map(known -> OptionalDouble.of((double) known.done() / known.all()))
                    .orElseGet(operation::share);
        }

        private Optional<Duration> left(OptionalDouble share, Instant now) {
            if (share.isEmpty()) {
                return Optional.empty();
            }
            if (pace == null) {
                pace = new Pace(now, share.getAsDouble());
            }
            return pace.left(now, share.getAsDouble());
        }
    }

    /// Estimates the remaining time from the progress since the first observation. Uses the
    /// console's clock only, since the server's may differ.
    ///
    /// @param from the time of the first observation
    /// @param share the progress at that time, 0 to 1
    record Pace(Instant from, double share) {
        /// The minimum observation time; earlier estimates would fluctuate.
        private static final Duration TOO_SOON = Duration.ofSeconds(3);

        Optional<Duration> left(Instant now, double shareNow) {
            var taken = Duration.between(from, now);
            var done = shareNow - share;
            if (taken.compareTo(TOO_SOON) < 0 || done <= 0) {
                return Optional.empty();
            }
            var seconds = taken.toMillis() / 1000.0 * (1 - shareNow) / done;
            return Optional.of(Duration.ofSeconds(Math.round(seconds)));
        }
    }
}
