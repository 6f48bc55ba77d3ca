package dev.pileus.model.rolling;

import dev.pileus.base.Retry;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.Optional;

/// Finds a job of another console that has begun between the plan of a run and its lock. The run
/// would otherwise wait for an evacuated member, whose restore its own lock refuses.
final class CompetingWork {
    /// How long a job that has seen the lock may take to withdraw its record.
    static final Retry GIVING_WAY =
            Retry.every(Duration.ofMillis(500)).within(Duration.ofSeconds(10));

    private CompetingWork() {}

    /// Returns why a run must not begin; empty if it may. Call it once the run's marker locks the
    /// cluster, so that any later job sees the run. Blocks.
    static Optional<Remark> refusal(ClusterAccess cluster, RunBaseline accepted, Retry givingWay) {
        var image = givingWay.poll(() -> cluster.survey().image(), read -> job(read).isEmpty());
        return job(image)
                .map(work -> work.refusal(image.takenAt()))
                .or(() -> evacuated(image, accepted));
    }

    private static Optional<WorkRecord> job(ClusterImage image) {
        return WorkRecords.in(image).stream()
                .filter(work -> work.claim().kind().disturbsRun())
                .findFirst();
    }

    private static Optional<Remark> evacuated(ClusterImage image, RunBaseline accepted) {
        return image.memberNames().stream()
                .filter(image::isInMaintenance)
                .filter(name -> !accepted.accepts(RunBaseline.outOfService(name)))
                .filter(name -> !accepted.accepts(RunBaseline.away(name)))
                .findFirst()
                .map(name -> Remark.danger("rollingrun.refused.evacuated", name));
    }
}
