package dev.pileus.model.restore.internal;

/// What the user asks of a restore.
///
/// @param newName for one instance or volume; empty to keep its name
/// @param starts whether to start a single instance, or of several those that were running
public record RestoreRequest(
        RestoreSelection selection, RestoreMapping mapping, String newName, boolean starts) {
    public RestoreRequest {
        newName = newName.equals(selection.name()) ? "" : newName;
        if (!newName.isEmpty() && !selection.isSingle()) {
            throw new IllegalArgumentException("Only one instance or volume can get a new name");
        }
    }
}
