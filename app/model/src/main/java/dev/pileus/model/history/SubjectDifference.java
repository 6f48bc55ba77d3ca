package dev.pileus.model.history;

import dev.pileus.model.history.RecordedEntry.ValueChange;
import java.util.List;

/// How one object differs between two moments.
///
/// @param changes empty unless the type is [Type#CHANGED]
public record SubjectDifference(HistorySubject subject, Type type, List<ValueChange> changes) {
    public SubjectDifference {
        changes = List.copyOf(changes);
    }

    /// The kind of a difference.
    public enum Type {
        ADDED,
        REMOVED,
        CHANGED
    }
}
