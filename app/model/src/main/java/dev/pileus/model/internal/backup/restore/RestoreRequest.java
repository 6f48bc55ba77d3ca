package dev.pileus.model.internal.backup.restore;

import java.util.Optional;

/// What the user asks of a restore.
///
/// @param newName for one instance or volume; empty to keep its name
/// @param starts whether to start a single instance, or of several those that were running
/// @param settings present if settings, trusted clients and images are restored too
public record RestoreRequest(
        RestoreSelection selection,
        RestoreMapping mapping,
        String newName,
        boolean starts,
        Optional<SettingsRestore> settings) {
    /// Creates a request without settings.
    public RestoreRequest(
            RestoreSelection selection, RestoreMapping mapping, String newName, boolean starts) {
        this(selection, mapping, newName, starts, Optional.empty());
    }

    public RestoreRequest {
        newName = newName.equals(selection.name()) ? "" : newName;
        if (!newName.isEmpty() && !selection.isSingle()) {
            throw new IllegalArgumentException("Only one instance or volume can get a new name");
        }
        if (settings.isPresent() && !selection.equals(RestoreSelection.EVERYTHING)) {
            throw new IllegalArgumentException("Settings belong to the whole cluster");
        }
    }

    public RestoreRequest with(SettingsRestore added) {
        return new RestoreRequest(selection, mapping, newName, starts, Optional.of(added));
    }
}
