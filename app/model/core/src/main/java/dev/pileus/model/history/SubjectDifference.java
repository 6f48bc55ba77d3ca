package dev.pileus.model.history;

import dev.pileus.model.history.RecordedEntry.ValueChange;
import java.util.List;

/// How one instance, member, profile or other recorded entity differs between two points in time.
///
/// @param changes empty unless the type is [Type#CHANGED]
public record SubjectDifference(HistorySubject subject, Type type, List<ValueChange> changes) {
    public SubjectDifference {
        changes = List.copyOf(changes);
    }

    /// Whether the entity was added, removed or changed.
    public enum Type {
        ADDED,
        REMOVED,
        CHANGED
    }
}
