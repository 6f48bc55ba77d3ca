package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.SecretFilter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// Finds the differences in one kind of entity, such as profiles, between successive cluster
/// states, and keeps its [KnownValues] current. The first state is compared with the history file.
/// Not thread-safe.
final class ChangeTracker<T> {
    private final SubjectValues<T> kind;
    private final Map<HistorySubject, T> known = new HashMap<>();

    /// The values from the history file for entities whose current values the server has not
    /// reported yet.
    private final Map<HistorySubject, Map<String, String>> stored = new HashMap<>();

    private List<T> last = List.of();
    private boolean begun;

    ChangeTracker(SubjectValues<T> kind) {
        this.kind = kind;
    }

    /// Returns whether the values in the history file have been compared with the cluster's yet.
    boolean hasBegun() {
        return begun;
    }

    HistorySubject.Kind kind() {
        return kind.kind();
    }

    /// Returns the entities that were added, removed or changed since the last call, and stores
    /// their values; none while this kind of entity cannot be read.
    List<SubjectDifference> look(Connection database, ClusterImage image) throws SQLException {
        var objects = kind.objects().apply(image);
        if (!kind.current().test(image) || (begun && objects.equals(last))) {
            return List.of();
        }
        var writes = new HashMap<HistorySubject, Map<String, String>>();
        boolean comparable = true;
        if (!begun) {
            stored.putAll(KnownValues.of(database, kind.kind()));
            comparable = kind.marker().map(stored::containsKey).orElse(true);
            kind.marker().ifPresent(marker -> writes.put(marker, Map.of()));
            stored.keySet().removeIf(subject -> !kind.names().test(subject.name()));
            begun = true;
        }
        last = objects;
        var differences = new ArrayList<SubjectDifference>();
        var gone = new HashSet<>(known.keySet());
        gone.addAll(stored.keySet());
        for (var object : objects) {
            var subject = kind.subject().apply(object);
            boolean added = !gone.remove(subject);
            if (added) {
                differences.add(
                        new SubjectDifference(subject, SubjectDifference.Type.ADDED, List.of()));
                stored.put(subject, Map.of());
                writes.put(subject, Map.of());
            }
            if (!object.equals(known.get(subject))) {
                compare(subject, object, differences, writes);
            }
        }
        for (var subject : gone) {
            differences.add(
                    new SubjectDifference(subject, SubjectDifference.Type.REMOVED, List.of()));
            known.remove(subject);
            stored.remove(subject);
        }
        KnownValues.put(database, writes);
        KnownValues.remove(database, gone);
        return comparable ? differences : List.of();
    }

    private void compare(
            HistorySubject subject,
            T object,
            List<SubjectDifference> differences,
            Map<HistorySubject, Map<String, String>> writes) {
        var values = kind.values().apply(object);
        if (values.isEmpty()) {
            return;
        }
        var earlier = known.put(subject, object);
        Map<String, String> before;
        if (earlier == null) {
            before = stored.getOrDefault(subject, Map.of());
            stored.remove(subject);
            values = SecretFilter.storable(values);
        } else {
            before = kind.values().apply(earlier);
        }
        if (before.equals(values)) {
            return;
        }
        writes.put(subject, earlier == null ? values : SecretFilter.storable(values));
        var changes = SubjectValues.changes(before, values);
        if (!changes.isEmpty()) {
            differences.add(
                    new SubjectDifference(subject, SubjectDifference.Type.CHANGED, changes));
        }
    }
}
