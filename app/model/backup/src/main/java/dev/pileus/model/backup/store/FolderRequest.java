package dev.pileus.model.backup.store;

import dev.pileus.model.change.PlanReadingRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.Subject;

/// A request about a backup folder, whose plan rests on the files there.
public interface FolderRequest<P extends PlannedChange> extends PlanReadingRequest<P> {
    /// The subject of the work that writes to a folder, of which one runs at a time.
    record Folder(String name) implements Subject {}

    @Override
    default boolean plansRemainder() {
        return false;
    }
}
