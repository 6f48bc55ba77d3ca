package dev.pileus.model.join.check;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.data.HostPaths;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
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
                .ifPresent(names ->
                        checks.add(
                                records.address().isEmpty()
                                        ? DATA.obstacle("orphans", names)
                                        : DATA.warning("unrecorded", names)));
        named(records.items(), item -> item.pool().isEmpty())
                .ifPresent(names -> checks.add(DATA.obstacle("poolUntold", names)));
        named(records.items(), item -> item.power() == DataItem.Power.UNKNOWN)
                .ifPresent(names -> checks.add(DATA.warning("powerUnknown", names)));
        if (!onDisks.isEmpty()
                && !records.snapshotsKnown()
                && !Capabilities.of(cluster.server()).archives().importsSnapshotExpiry()) {
            checks.add(DATA.warning("expiryUnknown"));
        }
        for (var setup : pools) {
            pool(setup, onDisks).ifPresent(checks::add);
            setup.scan().missing().stream()
                    .filter(missing -> missing.in(cluster.definitions()).isEmpty())
                    .forEach(missing -> checks.add(DATA.obstacle("dependency", missing.title())));
        }
        return checks;
    }

    /// Checks that the server can run the instances that come back, and that another member can
    /// hold those on shared storage meanwhile.
    public List<JoinCheck> hosts(ClusterImage server) {
        var checks = new ArrayList<JoinCheck>();
        var returning =
                data.stream()
                        .filter(entry -> entry.origin() != Origin.NOWHERE)
                        .map(DataReturn::item)
                        .toList();
        named(returning, item -> !canRun(server, item))
                .ifPresent(names -> checks.add(DATA.obstacle("cannotRun", names)));
        if (data.stream().anyMatch(entry -> entry.origin() == Origin.SHARED)
                && cluster.member(member)
                        .filter(dead -> rescuer(cluster, dead.member()).isEmpty())
                        .isPresent()) {
            checks.add(DATA.obstacle("noRescuer"));
        }
        return checks;
    }

    /// Checks that the host has the files and folders that the returning instances attach.
    public List<JoinCheck> hostPaths(HostPaths needed, HostView host) {
        var users = new TreeMap<String, List<String>>();
        for (var entry : data) {
            if (entry.origin() != Origin.NOWHERE) {
                needed.of(entry.item())
                        .forEach(path ->
                                users.computeIfAbsent(path, _ -> new ArrayList<>())
                                        .add(entry.item().title()));
            }
        }
        if (host.directory().isEmpty() && !users.isEmpty()) {
            return List.of(DATA.unchecked("hostPathsUnknown", JoinCheck.some(users.keySet())));
        }
        return users.entrySet().stream()
                .filter(path -> host.at(path.getKey()).content() == HostView.Content.ABSENT)
                .map(path ->
                        DATA.obstacle(
                                "hostPathMissing", path.getKey(), JoinCheck.some(path.getValue())))
                .toList();
    }

    /// Returns the member that takes a dead one's instances on shared storage; if possible one in
    /// all of its groups, to which a project may be restricted.
    public static Optional<String> rescuer(ClusterImage cluster, ClusterMember dead) {
        return cluster.members().stream()
                .filter(MemberImage::answers)
                .map(MemberImage::member)
                .filter(member ->
                        member.condition() == MemberStatus.ONLINE
                                && member.architecture().equals(dead.architecture()))
                .min(Comparator.comparing(member -> !member.groups().containsAll(dead.groups())))
                .map(ClusterMember::serverName);
    }

    /// Judges by the member's architecture, since servers do not tell that of a dead member's
    /// instance.
    private boolean canRun(ClusterImage server, DataItem item) {
        var host = server.server().environment();
        var listed =
                cluster.instance(item.key())
                        .filter(instance ->
                                item.type() == DataItem.Type.INSTANCE
                                        && instance.location().equals(member));
        return listed.isEmpty()
                || (cluster.member(member)
                                .filter(old ->
                                        !host.architectures().contains(old.member().architecture()))
                                .isEmpty()
                        && (!listed.get().isVirtualMachine() || host.driver().contains("qemu")));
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
        var source = PoolSources.source(setup.keys());
        boolean wasSearched =
                setup.way() != PoolSetup.Way.SHARED
                        && !setup.check().isObstacle()
                        && !source.isEmpty();
        return wasSearched
                        && records.hasDataIn(name)
                        && onDisks.stream().noneMatch(item -> item.pool().equals(name))
                ? Optional.of(setup.check().topic().warning("sourceEmpty", name, source))
                : Optional.empty();
    }

    private static Optional<Phrase> named(List<DataItem> items, Predicate<DataItem> test) {
        return Optional.of(items.stream().filter(test).map(DataItem::title).toList())
                .filter(names -> !names.isEmpty())
                .map(JoinCheck::some);
    }
}
