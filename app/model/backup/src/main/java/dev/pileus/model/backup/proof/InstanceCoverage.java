package dev.pileus.model.backup.proof;

import dev.pileus.api.Instance;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OutageFacts;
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

    /// Returns the rows for a cluster. Takes the instances from the recorded map, by name only, if
    /// an outage has kept them from being read.
    public static List<InstanceCoverage> of(
            ClusterImage image, List<NewestCopy> copies, Set<DataIdentity> recorded) {
        return image.instances().isEmpty()
                ? rows(lastKnown(OutageFacts.of(image)), copies, recorded)
                : of(image.instances(), copies, recorded);
    }

    /// Returns the instances without any backup, then the copies, then the instances whose backups
    /// are all in other stores. The copy of an earlier instance of the same name does not count.
    ///
    /// @param recorded what this computer knows to have a backup in any store
    static List<InstanceCoverage> of(
            List<Instance> instances, List<NewestCopy> copies, Set<DataIdentity> recorded) {
        var identities =
                instances.stream()
                        .filter(instance -> !instance.config().containsKey(ScratchProject.MARK))
                        .map(DataIdentity::of)
                        .toList();
        return rows(identities, copies, recorded);
    }

    private static List<DataIdentity> lastKnown(OutageFacts outage) {
        return outage.recorded().values().stream()
                .flatMap(List::stream)
                .filter(key -> !key.project().startsWith(ScratchProject.PREFIX))
                .map(key -> key.project() + "/" + key.name())
                .sorted()
                .map(label -> new DataIdentity(DataIdentity.Kind.INSTANCE, label, ""))
                .toList();
    }

    private static List<InstanceCoverage> rows(
            List<DataIdentity> instances, List<NewestCopy> copies, Set<DataIdentity> recorded) {
        var held = withNames(copies.stream().map(copy -> copy.item().identity()).toList());
        var anywhere = withNames(recorded);
        var rows = new ArrayList<InstanceCoverage>();
        for (var copy : copies) {
            rows.add(new InstanceCoverage(copy.item().label(), Optional.of(copy), false));
        }
        for (var identity : instances) {
            if (!held.contains(identity)) {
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
