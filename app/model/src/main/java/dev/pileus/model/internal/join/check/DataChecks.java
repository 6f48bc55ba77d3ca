package dev.pileus.model.internal.join.check;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.join.check.JoinCheck.Topic;
import dev.pileus.model.internal.join.data.DataItem;
import dev.pileus.model.internal.join.data.DataReturn;
import dev.pileus.model.internal.join.data.DataReturn.Origin;
import dev.pileus.model.internal.join.data.MemberRecords;
import dev.pileus.model.internal.server.InternalCapabilities;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Checks that the cluster can take in all that a server's disks hold, since a recovery imports
/// everything or nothing.
public record DataChecks(
        ClusterImage cluster, String member, MemberRecords records, List<DataReturn> data) {
    private static final Topic DATA = Topic.of("data");

    /// Returns the findings.
    ///
    /// @param reachable whether the console can use the server's recovery routes before and after
    ///   its join
    public List<JoinCheck> all(List<PoolSetup> pools, boolean reachable) {
        var checks = new ArrayList<JoinCheck>();
        var onDisks =
                data.stream()
                        .filter(entry -> entry.origin() == Origin.DISK)
                        .map(DataReturn::item)
                        .toList();
        if (!onDisks.isEmpty() && !reachable) {
            checks.add(DATA.obstacle("needsSocket"));
        }
        var recorded = records.items().stream().map(DataItem::id).collect(Collectors.toSet());
        for (var item : onDisks) {
            namesake(item, recorded.contains(item.id())).ifPresent(checks::add);
        }
        named(onDisks, item -> !recorded.contains(item.id()))
                .ifPresent(names -> checks.add(DATA.warning("unrecorded", names)));
        named(records.items(), item -> item.pool().isEmpty())
                .ifPresent(names -> checks.add(DATA.obstacle("poolUntold", names)));
        named(records.items(), item -> item.power() == DataItem.Power.UNKNOWN)
                .ifPresent(names -> checks.add(DATA.warning("powerUnknown", names)));
        if (!onDisks.isEmpty()
                && !records.snapshotsKnown()
                && !new InternalCapabilities(cluster.server()).importsSnapshotExpiry()) {
            checks.add(DATA.warning("expiryUnknown"));
        }
        for (var setup : pools) {
            pool(setup, onDisks).ifPresent(checks::add);
        }
        return checks;
    }

    private Optional<JoinCheck> namesake(DataItem item, boolean isRecorded) {
        if (item.type() != DataItem.Type.INSTANCE) {
            return Optional.empty();
        }
        boolean isDuplicate =
                !isRecorded
                        && records.items().stream()
                                .anyMatch(other ->
                                        other.type() == item.type()
                                                && other.key().equals(item.key()));
        var holder = cluster.instance(item.key()).map(Instance::location).orElse(member);
        if (holder.equals(member) && !isDuplicate) {
            return Optional.empty();
        }
        return Optional.of(
                DATA.obstacle(
                        isRecorded ? "instanceTaken" : "staleCopy",
                        item.title(),
                        holder,
                        item.pool()));
    }

    private Optional<JoinCheck> pool(PoolSetup setup, List<DataItem> onDisks) {
        var name = setup.pool().name();
        var held = onDisks.stream().filter(item -> item.pool().equals(name)).toList();
        var source = PoolSetup.source(setup.keys());
        if (setup.way() == PoolSetup.Way.SHARED || setup.check().isObstacle()) {
            return Optional.empty();
        }
        if (held.isEmpty() && records.hasDataIn(name) && !source.isEmpty()) {
            return Optional.of(setup.check().topic().warning("sourceEmpty", name, source));
        }
        return Optional.empty();
    }

    private static Optional<Phrase> named(List<DataItem> items, Predicate<DataItem> test) {
        return Optional.of(items.stream().filter(test).map(DataItem::title).toList())
                .filter(names -> !names.isEmpty())
                .map(JoinCheck::some);
    }
}
