package dev.pileus.model.backup.restore;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.backup.store.FolderRequest;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.Optional;

/// A request to restore from a backup. The steps of its plan check again that each name is free.
///
/// @param newName for one instance or volume; empty to keep its name
/// @param starts whether to start a single instance, or of several those that were running
/// @param settings whether settings, trusted clients and images are restored too
@JsonTypeName("restore")
public record RestoreRequest(
        BackupLocation from,
        RestoreSelection selection,
        RestoreMapping mapping,
        String newName,
        boolean starts,
        boolean settings)
        implements FolderRequest<BackupRestorePlan> {
    private record Restoring(String name) implements Subject {}

    public RestoreRequest {
        newName = newName.equals(selection.name()) ? "" : newName;
        if (!newName.isEmpty() && !selection.isSingle()) {
            throw new IllegalArgumentException("Only one instance or volume can get a new name");
        }
        if (settings && !selection.equals(RestoreSelection.EVERYTHING)) {
            throw new IllegalArgumentException("Settings belong to the whole cluster");
        }
    }

    @Override
    public Subject subject() {
        return new Restoring(from.name());
    }

    /// Returns what the steps touch. An instance or volume that would be refused has none, and is
    /// left out.
    @Override
    public Footprint touches(PlanFacts facts) {
        return draft(facts).footprint();
    }

    @Override
    public BackupRestorePlan read(Sources sources, ClusterImage image) {
        var planner = RestorePlanner.read(from, selection, sources, image);
        var server = sources.connection().api();
        var now = sources.clock().instant();
        return planner.plan(
                this,
                settings
                        ? Optional.of(SettingsRestore.read(planner.backup(), server, image, now))
                        : Optional.empty());
    }
}
