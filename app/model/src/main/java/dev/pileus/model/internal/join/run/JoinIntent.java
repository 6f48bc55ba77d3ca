package dev.pileus.model.internal.join.run;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.internal.backup.restore.BackupLocation;
import dev.pileus.model.internal.backup.restore.DeviceReferences;
import dev.pileus.model.internal.join.data.DataItem;
import dev.pileus.model.internal.join.data.DataReturn;
import dev.pileus.model.internal.join.data.DataReturn.Origin;
import dev.pileus.model.internal.join.data.MemberRecords;
import dev.pileus.model.internal.join.server.JoinTarget;
import dev.pileus.model.internal.join.server.OwnKeys;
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

    /// Returns whether an item is a volume that an instance on the disks may attach.
    public boolean isNeededByDisks(DataItem item) {
        return from(Origin.DISK).stream().anyMatch(user -> user.mayAttach(item));
    }

    /// Returns whether an instance on the disks has such a disk device, or devices that are
    /// unknown.
    boolean mayAttach(Predicate<DeviceReferences> disk) {
        return from(Origin.DISK).stream()
                .filter(item -> item.type() == DataItem.Type.INSTANCE)
                .anyMatch(item -> item.instance() == null || item.devices().anyMatch(disk));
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
