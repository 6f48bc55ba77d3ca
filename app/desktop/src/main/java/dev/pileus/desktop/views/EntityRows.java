package dev.pileus.desktop.views;

import dev.pileus.model.cluster.Subject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Maps entities to table rows, so that an entity keeps its row object across updates of the
/// cluster state.
final class EntityRows<T> {
    private final TableDefinition<T> listing;
    private Map<Subject, EntityRow<T>> rows = Map.of();

    EntityRows(TableDefinition<T> listing) {
        this.listing = listing;
    }

    /// What an update has changed.
    enum Change {
        NONE,
        /// Only values have changed; the entities and their order are the same.
        VALUES,
        ENTITIES
    }

    Change update(List<T> values) {
        var position = all().iterator();
        boolean changed = values.size() != rows.size();
        for (int index = 0; !changed && index < values.size(); index++) {
            changed = !position.next().value().get().equals(values.get(index));
        }
        if (!changed) {
            return Change.NONE;
        }
        if (changeInPlace(values)) {
            return Change.VALUES;
        }
        replace(values);
        return Change.ENTITIES;
    }

    /// Updates the values of the existing rows, which avoids rebuilding the large map from entity
    /// to row.
    ///
    /// @return false if entities were added, removed or reordered
    private boolean changeInPlace(List<T> values) {
        if (values.size() != rows.size()) {
            return false;
        }
        var position = rows.entrySet().iterator();
        for (var value : values) {
            var row = position.next();
            if (!row.getValue().value().get().equals(value)) {
                if (!row.getKey().equals(listing.entity(value))) {
                    return false;
                }
                row.getValue().change(value);
            }
        }
        return true;
    }

    private void replace(List<T> values) {
        var next = LinkedHashMap.<Subject, EntityRow<T>>newLinkedHashMap(values.size());
        for (var value : values) {
            var entity = listing.entity(value);
            var known = rows.get(entity);
            if (known == null) {
                next.put(entity, new EntityRow<>(entity, value));
            } else {
                known.change(value);
                next.put(entity, known);
            }
        }
        rows = next;
    }

    Collection<EntityRow<T>> all() {
        return rows.values();
    }
}
