package dev.pileus.domain.transfer;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// The snapshots that a refresh copies and deletes, by the rules of Incus. Two snapshots are the
/// same if name and creation time are.
///
/// @param missing the source's snapshots to copy, in the source's order
/// @param surplus the target's snapshots that the source lacks
public record SnapshotSelection<S>(List<S> missing, List<S> surplus) {
    public SnapshotSelection {
        missing = List.copyOf(missing);
        surplus = List.copyOf(surplus);
    }

    public record SnapshotIdentity(String name, Instant createdAt) {}

    /// Returns the selection of a refresh that leaves the snapshots alone.
    public static <S> SnapshotSelection<S> none() {
        return new SnapshotSelection<>(List.of(), List.of());
    }

    /// Compares the snapshots of a refresh's source and target.
    ///
    /// @param excludeOlder if true, copies a missing snapshot only if it is newer than the newest
    ///   snapshot that both have, or if the target has a different snapshot of the same name
    public static <S> SnapshotSelection<S> of(
            List<S> source,
            List<S> target,
            Function<S, SnapshotIdentity> identity,
            boolean excludeOlder) {
        var offered = source.stream().map(identity).toList();
        var present = target.stream().map(identity).toList();
        var newestCommon =
                present.stream()
                        .filter(offered::contains)
                        .map(SnapshotIdentity::createdAt)
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.MIN);
        var names = present.stream().map(SnapshotIdentity::name).toList();
        return new SnapshotSelection<>(
                source.stream()
                        .filter(snapshot -> {
                            var one = identity.apply(snapshot);
                            return !present.contains(one)
                                    && (!excludeOlder
                                            || one.createdAt().isAfter(newestCommon)
                                            || names.contains(one.name()));
                        })
                        .toList(),
                target.stream()
                        .filter(snapshot -> !offered.contains(identity.apply(snapshot)))
                        .toList());
    }
}
