package dev.pileus.model.backup.job;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.backup.retention.PrunePlan;
import dev.pileus.model.backup.retention.Retention;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.store.FolderRequest;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;

/// A request to delete those of a cluster's backups that a policy does not keep.
@JsonTypeName("prune")
public record PruneRequest(String folder, RetentionPolicy retention)
        implements FolderRequest<PrunePlan> {

    @Override
    public Subject subject() {
        return new Folder(folder);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.NONE;
    }

    @Override
    public PrunePlan read(Sources sources, ClusterImage image) {
        var job = BackupJob.of(sources);
        return PrunePlan.of(job.retention(job.store(folder), retention));
    }

    /// Reads the facts without a cluster, for the backups that a retention takes as its own;
    /// blocks.
    public PlanFacts read(Retention pruning) {
        return PlanFacts.of(ClusterImage.nothing(), "").with(this, PrunePlan.of(pruning));
    }
}
