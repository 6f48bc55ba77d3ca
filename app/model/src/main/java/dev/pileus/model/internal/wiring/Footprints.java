package dev.pileus.model.internal.wiring;

import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.internal.rights.Right;

/// Declares what the released requests touch.
public final class Footprints {
    private Footprints() {}

    /// Returns the right that an operation needs on its volume. Attaching and detaching need
    /// [Right#EDIT] on the instance instead.
    public static Right right(VolumeChange.Kind operation) {
        return switch (operation) {
            case CREATE, COPY -> Right.CREATE;
            case ATTACH, DETACH -> Right.NONE;
            case RESIZE, REVERT, MOVE -> Right.EDIT;
            case SNAPSHOT, FORGET -> Right.SNAPSHOTS;
            case DELETE -> Right.DELETE;
        };
    }
}
