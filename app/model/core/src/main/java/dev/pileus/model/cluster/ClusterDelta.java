package dev.pileus.model.cluster;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterUpdate.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/// The difference between two snapshots of a cluster's state. It is computed from the snapshots
/// alone, so a resync after lost events is reported in the same way as a single event.
///
/// @param link whether the connection changed
/// @param server whether the server information or the cluster information changed
/// @param members includes members of which only the load changed
/// @param unread whether the pending or unreadable parts, or their errors, changed
/// @param definitions whether a storage pool, network, image, profile or project changed
public record ClusterDelta(
        boolean link,
        boolean server,
        Changes<MemberImage> members,
        Changes<ClusterGroup> groups,
        Changes<Instance> instances,
        Changes<Operation> operations,
        Changes<Warning> warnings,
        Changes<Certificate> certificates,
        boolean unread,
        boolean definitions,
        boolean observations) {

    public static ClusterDelta between(ClusterImage before, ClusterImage after) {
        return new ClusterDelta(
                !before.link().equals(after.link()),
                !before.server().equals(after.server())
                        || !before.cluster().equals(after.cluster()),
                Changes.between(before.members(), after.members(), MemberImage::name),
                Changes.between(before.groups(), after.groups(), ClusterGroup::name),
                Changes.between(before.instances(), after.instances(), InstanceKey::of),
                Changes.between(before.operations(), after.operations(), Operation::id),
                Changes.between(before.warnings(), after.warnings(), Warning::uuid),
                Changes.between(
                        before.certificates(), after.certificates(), Certificate::fingerprint),
                !before.unread().equals(after.unread())
                        || !before.pending().equals(after.pending()),
                !before.definitions().equals(after.definitions()),
                !before.observations().equals(after.observations()));
    }

    public boolean isEmpty() {
        return !link
                && !server
                && !unread
                && !definitions
                && !observations
                && members.isEmpty()
                && groups.isEmpty()
                && instances.isEmpty()
                && operations.isEmpty()
                && warnings.isEmpty()
                && certificates.isEmpty();
    }

    /// Returns the instances whose location changed; a subset of [#instances()].
    public List<Change<Instance>> moved() {
        return instances.changed().stream()
                .filter(change -> !change.before().location().equals(change.after().location()))
                .toList();
    }

    /// The difference between two lists whose elements are matched by key.
    public record Changes<T>(List<T> added, List<T> removed, List<Change<T>> changed) {
        public Changes {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
            changed = List.copyOf(changed);
        }

        public static <T> Changes<T> none() {
            return new Changes<>(List.of(), List.of(), List.of());
        }

        /// Compares two lists by key. Cheap when both are the same object, as for every list that
        /// was not reread between two cluster snapshots.
        @SuppressWarnings("ReferenceEquality") // the short cut; without it the result is the same
        public static <T, K> Changes<T> between(List<T> before, List<T> after, Function<T, K> key) {
            if (before == after) {
                return none();
            }
            var old = LinkedHashMap.<K, T>newLinkedHashMap(before.size());
            before.forEach(thing -> old.put(key.apply(thing), thing));
            var added = new ArrayList<T>();
            var changed = new ArrayList<Change<T>>();
            for (T thing : after) {
                T earlier = old.remove(key.apply(thing));
                if (earlier == null) {
                    added.add(thing);
                } else if (!earlier.equals(thing)) {
                    changed.add(new Change<>(earlier, thing));
                }
            }
            return new Changes<>(added, List.copyOf(old.values()), changed);
        }

        public boolean isEmpty() {
            return added.isEmpty() && removed.isEmpty() && changed.isEmpty();
        }

        /// Returns the added elements, then the new versions of the changed ones.
        public List<T> addedOrChanged() {
            var news = new ArrayList<>(added);
            changed.forEach(change -> news.add(change.after()));
            return news;
        }
    }
}
