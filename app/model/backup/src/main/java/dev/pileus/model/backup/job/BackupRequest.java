package dev.pileus.model.backup.job;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupPlan;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.FolderRequest;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.List;

/// A request to take a backup, and then to apply a retention policy to its folder.
@JsonTypeName("backup")
public record BackupRequest(BackupSettings settings, RetentionPolicy retention)
        implements FolderRequest<RecordedBackupPlan> {
    @Override
    public Subject subject() {
        return new Folder(settings.folder());
    }

    /// Returns nothing: a missing right or an absent member makes a backup incomplete, which is
    /// better than none.
    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.NONE;
    }

    /// Returns the facts for a run whose recording has begun.
    public PlanFacts recordedBy(RunRecorder begun, PlanFacts read) {
        return read.with(this, draft(read).recordedBy(begun));
    }

    @Override
    public RecordedBackupPlan read(Sources sources, ClusterImage image) {
        var job = BackupJob.of(sources);
        var journal = job.journal();
        var store = job.store(settings.folder());
        journal.journals().requireMounted(store);
        var stored = BackupListing.of(store);
        new FolderHistory(journal, store, () -> stored).requireBackups();
        var plan = BackupPlan.prepare(job.connection(), settings, stored, job.clock());
        var pruning = job.retention(store, retention);
        return new RecordedBackupPlan(
                plan,
                pruning,
                retention.keepsAll()
                        ? List.of()
                        : pruning.forecast(stored, List.of(plan.expected())),
                () -> journal.begin(store, settings.scope(), job.clock().instant()));
    }
}
