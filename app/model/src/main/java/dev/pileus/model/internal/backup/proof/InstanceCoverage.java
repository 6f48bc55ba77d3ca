package dev.pileus.model.internal.backup.proof;

import dev.pileus.api.Instance;
import dev.pileus.model.change.internal.DataIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// An instance with its newest copy in one store, if it has any.
///
/// @param label `PROJECT/NAME`
/// @param elsewhere whether it has no copy here, but one in another store
public record InstanceCoverage(String label, Optional<NewestCopy> copy, boolean elsewhere) {

    /// Returns the instances without any backup, then the copies, then the instances whose backups
    /// are all in other stores. The copy of an earlier instance of the same name does not count.
    ///
    /// @param recorded what this computer knows to have a backup in any store
    public static List<InstanceCoverage> of(
            List<Instance> instances, List<NewestCopy> copies, Set<DataIdentity> recorded) {
        var held = withNames(copies.stream().map(copy -> copy.item().identity()).toList());
        var anywhere = withNames(recorded);
        var rows = new ArrayList<InstanceCoverage>();
        for (var copy : copies) {
            rows.add(new InstanceCoverage(copy.item().label(), Optional.of(copy), false));
        }
        for (var instance : instances) {
            var identity = DataIdentity.of(instance);
            if (!held.contains(identity) && !instance.config().containsKey(ScratchProject.MARK)) {
                rows.add(
                        new InstanceCoverage(
                                identity.name(), Optional.empty(), anywhere.contains(identity)));
            }
        }
        rows.sort(
                Comparator.comparing(InstanceCoverage::elsewhere)
                        .thenComparing(row -> row.copy().isPresent()));
        return List.copyOf(rows);
    }

    /// Adds each identity without its origin, which servers may omit while a member is offline.
    private static Set<DataIdentity> withNames(Collection<DataIdentity> identities) {
        var all = new HashSet<>(identities);
        identities.forEach(data -> all.add(new DataIdentity(data.kind(), data.name(), "")));
        return all;
    }
}
