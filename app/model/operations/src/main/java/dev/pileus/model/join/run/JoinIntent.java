package dev.pileus.model.join.run;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.restore.DeviceReferences;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.JoinTarget;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a join or replacement is going to do, with all that it needs once a database has dropped
/// the records.
///
/// @param backups where a replacement looks for what no disk holds; null for nowhere
/// @param keys the settings that apply, with the defaults
/// @param adopted the pools that are registered from their sources before the join
public record JoinIntent(
        JoinTarget target,
        boolean replaces,
        @Nullable BackupLocation backups,
        String address,
        OwnKeys keys,
        MemberRecords records,
        List<NewStoragePool> adopted,
        List<DataReturn> data) {
    public JoinIntent {
        Stream.of(target, address, keys, records).forEach(Objects::requireNonNull);
        adopted = List.copyOf(adopted);
        data = List.copyOf(data);
    }

    public String name() {
        return target.name();
    }

    public List<DataItem> from(Origin origin) {
        return data.stream()
                .filter(entry -> entry.origin() == origin)
                .map(DataReturn::item)
                .toList();
    }

    /// Returns the items in the pools that the server lacked before this run.
    public List<DataItem> onAdoptedPools() {
        var pools = adopted.stream().map(NewStoragePool::name).toList();
        return from(Origin.DISK).stream().filter(item -> pools.contains(item.pool())).toList();
    }

    /// Returns whether an item is a volume that an instance on the disks may attach.
    public boolean isNeededByDisks(DataItem item) {
        return from(Origin.DISK).stream().anyMatch(user -> user.mayAttach(item));
    }

    /// Returns the lost volumes that must exist for the import by Incus or LXD. Some versions fail
    /// at a missing one, and LXD 5.0 then cannot repeat the import.
    List<DataItem> standIns() {
        var undescribed =
                from(Origin.DISK).stream().filter(item -> item.instance() == null).toList();
        return from(Origin.NOWHERE).stream()
                .filter(volume -> undescribed.stream().anyMatch(user -> user.mayAttach(volume)))
                .toList();
    }

    /// Returns the volumes that earlier attempts have created empty, and after the join also those
    /// of this one.
    public List<DataItem> emptyVolumes(boolean joined) {
        return Stream.concat(
                        data.stream().filter(DataReturn::mayBeEmpty).map(DataReturn::item),
                        joined ? standIns().stream() : Stream.empty())
                .toList();
    }

    /// Returns whether an instance on the disks has such a disk device, or devices that are
    /// unknown.
    boolean mayAttach(Predicate<DeviceReferences> disk) {
        return from(Origin.DISK).stream()
                .filter(item -> item.type() == DataItem.Type.INSTANCE)
                .anyMatch(item -> item.instance() == null || item.devices().anyMatch(disk));
    }

    /// Compares the UUIDs of the instances that a server has imported with the saved ones; blocks.
    ///
    /// @throws FailedException with the advice, if a disk holds a namesake
    void requireSameInstances(ServerApi server, Phrase advice) {
        var calls = server.instances();
        var namesakes =
                from(Origin.DISK).stream()
                        .filter(item -> item.type() == DataItem.Type.INSTANCE)
                        .filter(item ->
                                item.isOtherThan(calls.get(item.project(), item.name()).value()))
                        .map(DataItem::title)
                        .toList();
        if (!namesakes.isEmpty()) {
            throw new FailedException(
                    Phrase.of(
                            "joining.run.otherInstance",
                            Phrase.firstOf(namesakes, 5, ", "),
                            advice));
        }
    }

    /// Returns whether the server's database is its own, and not one that the console has filled
    /// from its disks.
    public boolean hasOwnDatabase() {
        return !replaces && adopted.isEmpty();
    }

    /// Returns one untranslated line for each item: what it is, and where it comes from.
    public List<String> origins() {
        var lines = new ArrayList<String>();
        for (var entry : data) {
            var archive = entry.archive();
            lines.add(
                    String.join(
                            " ",
                            entry.item().id(),
                            entry.item().identity().map(DataIdentity::origin).orElse("-"),
                            archive == null ? entry.origin().name() : archive.sha256()));
        }
        return lines;
    }
}
