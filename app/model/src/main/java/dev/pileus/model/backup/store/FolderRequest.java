package dev.pileus.model.backup.store;

import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.List;

/// A request about a backup folder. Its plan rests on files, so it is computed while they are read,
/// and stays as it is when the cluster's state changes.
public interface FolderRequest<P extends PlannedChange> extends PlanRequest, Need<P> {
    /// The subject of the work that writes to a folder, of which one runs at a time.
    record Folder(String name) implements Subject {}

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of(this);
    }

    @Override
    default P draft(PlanFacts facts) {
        return facts.get(this);
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }
}
