package dev.pileus.domain.instances.power;

import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeName.Purpose;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Deletes instances on this member. The row is deleted last, so that an interrupted deletion is
/// completed when the member restarts.
///
/// An incomplete row only reserves a name. The volume of that name is deleted only if this daemon
/// has put it there, or the instance was complete when its deletion was requested.
public final class InstanceRemoval {
    private final Database database;
    private final Containers containers;
    private final InstanceVolumes volumes;
    private final EventHub events;
    private final KeyedLocks work;

    /// The IDs of the incomplete rows that are known to own the volume of their name, each with a
    /// test for the snapshots that it owns.
    private final Map<Long, Predicate<String>> owners = new ConcurrentHashMap<>();

    public InstanceRemoval(
            Database database,
            Containers containers,
            InstanceVolumes volumes,
            EventHub events,
            KeyedLocks work) {
        this.database = database;
        this.containers = containers;
        this.volumes = volumes;
        this.events = events;
        this.work = work;
    }

    /// Records that a new instance's files have been given its name, so that [#undo] deletes them.
    public void claim(Held held) {
        owners.put(held.row(), _ -> true);
    }

    /// Drops the record of [#claim] once the instance is complete.
    public void release(Held held) {
        owners.remove(held.row());
    }

    /// Deletes a stopped instance and publishes `instance-deleted`.
    public void remove(Held held, StoredInstance instance) {
        if (instance.whole()) {
            var snapshots =
                    database.readLatest(reader -> SnapshotsRepository.all(reader, instance));
            var known = snapshots.stream().map(StoredInstanceSnapshot::name).toList();
            owners.put(held.row(), known::contains);
        }
        database.change(reader ->
                InstanceStatements.incomplete(Instances.latestInAnyProject(reader, instance)));
        undo(held, instance);
        events.publish(instance.event("instance-deleted"));
    }

    /// Deletes an instance whose creation or deletion was interrupted. If the owner of the volume
    /// of its name is not known, that is kept under another name, so that the creation can be
    /// repeated.
    public void removeAbandoned(Held held, StoredInstance instance) {
        if (!owners.containsKey(held.row())) {
            UnknownData.keep(volumes.of(instance));
        }
        undo(held, instance);
    }

    /// Deletes an incomplete instance without publishing an event.
    public void undo(Held held, StoredInstance instance) {
        var now = database.readLatest(reader -> Instances.find(reader, instance.id()));
        if (now.filter(found -> found.member() != instance.member()).isPresent()
                && volumes.of(instance).has(PoolFeature.SHARED)) {
            // Deletes nothing: the instance has moved to another member, which uses the same volume
            // on the shared pool.
            return;
        }
        if (now.isPresent()) {
            clear(instance);
        } else {
            // Deletes only the temporary volumes: the instance's row is gone, so its name may
            // belong to another instance.
            clearUnfinished(instance, volumes.of(instance));
        }
        database.change(reader -> InstanceStatements.delete(instance));
        release(held);
        work.forget(held.row());
    }

    /// Deletes the instance's files from this host, but not its row.
    private void clear(StoredInstance instance) {
        var volume = volumes.of(instance);
        var known = owners.get(instance.id());
        if (known != null) {
            UnknownData.discardKnown(volume, volume.name().name(), instance.id(), known);
        }
        clearUnfinished(instance, volume);
        if (!volume.exists()) {
            containers.forget(instance.handle());
        }
    }

    /// Deletes the temporary volumes, which are named after the row ID.
    private void clearUnfinished(StoredInstance instance, PoolVolume volume) {
        for (var purpose : Purpose.values()) {
            volume.temporary(purpose, instance.id()).delete();
        }
    }
}
