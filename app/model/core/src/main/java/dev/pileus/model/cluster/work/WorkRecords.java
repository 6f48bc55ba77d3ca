package dev.pileus.model.cluster.work;

import dev.pileus.api.Profile;
import dev.pileus.model.cluster.ClusterImage;
import java.util.Comparator;
import java.util.List;

/// The records among a cluster's profiles, the oldest first. An image holds them as an observation,
/// and not as profiles.
public record WorkRecords(List<WorkRecord> all) {
    /// Decides which of two jobs that begin at once gives way.
    public static final Comparator<WorkRecord> OLDEST_FIRST =
            Comparator.comparing(WorkRecord::since).thenComparing(WorkRecord::id);

    public WorkRecords {
        all = all.stream().sorted(OLDEST_FIRST).toList();
    }

    public static WorkRecords among(List<Profile> profiles) {
        return new WorkRecords(
                profiles.stream().flatMap(profile -> WorkRecord.of(profile).stream()).toList());
    }

    /// Returns the records of an image that are not void. That there is none is certain only while
    /// the image's profiles are current.
    public static List<WorkRecord> in(ClusterImage image) {
        return image.observations().get(WorkRecords.class).stream()
                .flatMap(records -> records.all.stream())
                .filter(work -> !work.isVoid(image.takenAt()))
                .filter(work -> !work.isCompletedRemoval(image::memberNames))
                .toList();
    }
}
