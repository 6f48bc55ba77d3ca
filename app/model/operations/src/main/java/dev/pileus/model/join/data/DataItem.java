package dev.pileus.model.join.data;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.restore.DeviceReferences;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.join.server.RecoveryScan;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An instance, custom volume or bucket of a member, with the record that a join or a removal
/// drops.
///
/// @param pool empty if the cluster does not tell an instance's pool
/// @param keys those of an instance's [#KEPT_KEYS] that could be read
/// @param instance null unless its configuration could be read
/// @param volume null unless it is a custom volume that had a record
public record DataItem(
        Type type,
        String project,
        String pool,
        String name,
        Map<String, String> keys,
        Power power,
        List<Snapshot> snapshots,
        @Nullable Instance instance,
        @Nullable StorageVolume volume) {
    /// The keys that are saved even if the rest of an instance's configuration cannot be read.
    static final List<String> KEPT_KEYS =
            List.of("volatile.uuid", "volatile.idmap.base", "volatile.idmap.next");

    public enum Type {
        INSTANCE,
        VOLUME,
        BUCKET
    }

    /// Whether an instance ran when its member was last heard.
    public enum Power {
        RUNNING,
        STOPPED,
        UNKNOWN
    }

    /// What a recovery does not bring back of a snapshot.
    ///
    /// @param expiresAt null if it does not expire
    public record Snapshot(String name, String description, @Nullable Instant expiresAt) {}

    public DataItem {
        Stream.of(type, project, pool, name, power).forEach(Objects::requireNonNull);
        keys = Map.copyOf(keys);
        snapshots = List.copyOf(snapshots);
    }

    /// Returns the item of a volume that a scan has found, which has no record.
    public static DataItem of(RecoveryScan.Volume found) {
        var type =
                switch (found.type()) {
                    case "volume" -> Type.VOLUME;
                    case "bucket" -> Type.BUCKET;
                    default -> Type.INSTANCE;
                };
        return new DataItem(
                type,
                found.project(),
                found.pool(),
                found.name(),
                Map.of(),
                Power.STOPPED,
                List.of(),
                null,
                null);
    }

    /// Returns the item as a scan would report it.
    public RecoveryScan.Volume asFound() {
        return new RecoveryScan.Volume(type.name().toLowerCase(Locale.ROOT), project, pool, name);
    }

    /// Returns a text that tells the item from all others of its member.
    public String id() {
        return String.join("/", type.name(), project, pool, name);
    }

    public InstanceKey key() {
        return new InstanceKey(project, name);
    }

    /// Returns the name for users, such as `web (team)` or `fast/data`.
    public String title() {
        return new InstanceKey(project, type == Type.INSTANCE ? name : pool + "/" + name).title();
    }

    public Affected affected() {
        return (type == Type.INSTANCE ? Affected.Type.INSTANCE : Affected.Type.VOLUME)
                .named(title());
    }

    /// Returns what tells the item from a namesake; empty without a record.
    public Optional<DataIdentity> identity() {
        if (!uuid().isEmpty()) {
            return Optional.of(
                    new DataIdentity(DataIdentity.Kind.INSTANCE, project + "/" + name, uuid()));
        }
        return Optional.ofNullable(instance)
                .map(DataIdentity::of)
                .or(() -> Optional.ofNullable(volume).map(saved -> DataIdentity.of(pool, saved)));
    }

    /// Returns an instance's devices, with those of its profiles; none without a record.
    public Stream<DeviceReferences> devices() {
        return DeviceReferences.of(instance == null ? Map.of() : instance.expandedDevices());
    }

    /// Returns whether an instance of this name has another UUID than the saved one.
    public boolean isOtherThan(Instance found) {
        return !uuid().isEmpty()
                && !List.of("", uuid()).contains(found.volatileKey("volatile.uuid"));
    }

    /// Returns whether this is an instance that may attach a volume. Without its record, the
    /// volume's users tell that, and a profile among them may be its own.
    public boolean mayAttach(DataItem other) {
        if (type != Type.INSTANCE || other.type != Type.VOLUME) {
            return false;
        }
        if (instance != null) {
            return (other.project.equals(project) || other.project.equals(Project.DEFAULT))
                    && devices()
                            .anyMatch(disk ->
                                    disk.pool().equals(other.pool)
                                            && disk.volume().equals(other.name));
        }
        return other.volume != null
                && other.volume.usedBy().stream()
                        .anyMatch(url ->
                                url.startsWith("/1.0/profiles/")
                                        || InstanceKey.ofUrl(url).equals(Optional.of(key())));
    }

    public DataItem withoutRecord() {
        return new DataItem(
                type, project, pool, name, Map.of(), Power.STOPPED, List.of(), null, null);
    }

    /// Returns an instance's UUID; empty if it is not known.
    public String uuid() {
        return keys.getOrDefault("volatile.uuid", "");
    }

    /// Returns this item with an instance's present record.
    public DataItem with(Instance present) {
        return new DataItem(type, project, pool, name, keys, power, snapshots, present, volume);
    }

    DataItem with(Power other) {
        return new DataItem(type, project, pool, name, keys, other, snapshots, instance, volume);
    }
}
