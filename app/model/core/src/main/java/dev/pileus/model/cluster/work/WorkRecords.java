package dev.pileus.model.cluster.work;

import dev.pileus.api.Profile;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The records among a cluster's profiles, the oldest first. An image holds them as an observation,
/// and not as profiles.
public record WorkRecords(List<WorkRecord> all, Optional<ShutdownRecord> shutdown) {
    /// Decides which of two jobs that begin at once gives way.
    public static final Comparator<WorkRecord> OLDEST_FIRST =
            Comparator.comparing(WorkRecord::since).thenComparing(WorkRecord::id);

    public WorkRecords {
        all = all.stream().sorted(OLDEST_FIRST).toList();
    }

    public WorkRecords(List<WorkRecord> all) {
        this(all, Optional.empty());
    }

    public static WorkRecords among(List<Profile> profiles) {
        return new WorkRecords(
                profiles.stream().flatMap(profile -> WorkRecord.of(profile).stream()).toList(),
                profiles.stream()
                        .flatMap(profile -> ShutdownRecord.of(profile).stream())
                        .findFirst());
    }

    /// Returns whether a profile's name is that of a record of either kind.
    public static boolean isProfile(String name) {
        return WorkRecord.isProfile(name) || name.equals(ShutdownRecord.PROFILE);
    }

    public static boolean isRecord(Profile profile) {
        return WorkRecord.of(profile).isPresent() || ShutdownRecord.of(profile).isPresent();
    }

    /// Returns whether a job has switched the cluster off, and so could not delete its record.
    public boolean hasSwitchedOff(WorkRecord job, Instant now) {
        return shutdown.filter(one -> one.stage() == ShutdownRecord.Stage.OFF)
                .filter(one -> one.work().id().equals(job.id()) && one.work().isOverdue(now))
                .isPresent();
    }

    /// Returns why a job must wait for the startup; empty if it need not.
    public Optional<Remark> refusalByShutdown(WorkClaim claim) {
        return shutdown.filter(one -> one.holds() && claim.needsRunningCluster())
                .map(ShutdownRecord::refusal);
    }

    /// Returns the shutdown that an image shows, also one whose startup is not complete.
    public static Optional<ShutdownRecord> shutdownIn(ClusterImage image) {
        return image.observations().get(WorkRecords.class).flatMap(WorkRecords::shutdown);
    }

    /// Returns the records of an image that are not void. That there is none is certain only while
    /// the image's profiles are current.
    public static List<WorkRecord> in(ClusterImage image) {
        return image.observations().get(WorkRecords.class).stream()
                .flatMap(records ->
                        records.all.stream()
                                .filter(work -> !records.hasSwitchedOff(work, image.takenAt())))
                .filter(work -> !work.isVoid(image.takenAt()))
                .filter(work -> !work.isCompletedRemoval(image::memberNames))
                .toList();
    }
}
