package dev.pileus.domain.moves;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import java.time.Duration;
import java.util.Map;

/// Migrates stopped instances whose root disk is on a shared pool. Nothing is copied: this member
/// unmounts the volume, and one write changes the location. Thread-safe.
public final class SharedMigration {
    private final Database database;

    private final InstanceVolumes volumes;
    private final Peers peers;
    private final EventHub events;

    SharedMigration(Database database, InstanceVolumes volumes, Peers peers, EventHub events) {

        this.database = database;

        this.volumes = volumes;
        this.peers = peers;
        this.events = events;
    }

    /// Migrates a stopped instance by unmounting its shared volume and changing its location in the
    /// database. After an exception it is still on this member, unless the database became
    /// unreachable, which leaves the outcome unknown. The caller holds the instance's lock.
    void carry(
            StoredInstance instance, Member target, MemberPhase phase, Map<String, String> keys) {
        if (!database.readLatest(reader -> StaleMount.on(reader, target.id())).isEmpty()) {
            peers.ask(target, new ReleaseStale());
        }
        database.readLatest(reader -> {
            StaleMount.requireNone(
                    reader, instance.member(), VolumeName.Kind.CONTAINER, instance.id());
            return reassign(reader, instance, target.id(), phase, keys);
        });
        volumes.whole(instance).withTemporaries(instance.id()).forEach(PoolVolume::unmount);
        try {
            database.change(reader ->
                    Batch.builder()
                            .add(reassign(reader, instance, target.id(), phase, keys))
                            .add(CopiesRepository.insert(trace(instance)))
                            .build());
        } catch (DatabaseException e) {
            // Rethrows the database error only if the instance is not located on the target: the
            // change of location may have been committed despite the error.
            if (database.readLatest(reader -> Instances.find(reader, instance.id()))
                    .filter(now -> now.member() == target.id())
                    .isEmpty()) {
                throw e;
            }
        }

        events.publish(migrated(instance, target.name()));
    }

    /// Returns an `instances_copies` row that marks the instance as having left the source member,
    /// although no files were copied. The row makes [StaleCopies] delete the instance's logs there,
    /// and lets [RunningMove#recover] find an instance that was not started on its target.
    private static InstanceCopy trace(StoredInstance instance) {
        return new InstanceCopy(
                instance.id(),
                instance.member(),
                "shared-%d-%d".formatted(instance.id(), instance.revision()),
                InstanceVolumes.rootPool(instance.expandedDevices()),
                instance.handle(),
                false);
    }

    /// Returns the batch that gives an instance on a shared pool to another member.
    ///
    /// @param phase the phase that the target must be in
    /// @param keys local keys to set in the same write; an empty value removes one
    /// @throws ApiException 400 if the target lacks the pool or a volume, 403 if it is in another
    ///   phase, 404 if the instance has moved or is gone, 409 if the target has a stale mount of it
    public static Batch reassign(
            Reader reader,
            StoredInstance instance,
            long target,
            MemberPhase phase,
            Map<String, String> keys) {
        return reassign(reader, instance, target, phase, keys, true);
    }

    /// Returns the batch of [#reassign] for an instance whose member is offline. The target may
    /// lack its local volumes, which cannot be detached meanwhile; it then does not start there.
    public static Batch rescue(
            Reader reader, StoredInstance instance, long target, Map<String, String> keys) {
        return reassign(reader, instance, target, MemberPhase.CREATED, keys, false);
    }

    private static Batch reassign(
            Reader reader,
            StoredInstance instance,
            long target,
            MemberPhase phase,
            Map<String, String> keys,
            boolean needsVolumes) {
        var pool = InstanceVolumes.rootPool(instance.expandedDevices());
        var now =
                Instances.find(reader, instance.id())
                        .filter(found ->
                                found.member() == instance.member()
                                        && found.whole() == instance.whole())
                        .filter(found ->
                                found.handle().equals(instance.handle())
                                        && InstanceVolumes.rootPool(found.expandedDevices())
                                                .equals(pool))
                        .orElseThrow(() -> new ApiException(404, "Instance not found"));
        if (!Instances.pools(reader, target).contains(pool)) {
            throw new ApiException(
                    400, "The target has no storage pool \"%s\" that is ready".formatted(pool));
        }
        if (MembersReader.known(reader, target).phase() != phase) {
            throw new ApiException(403, "Cluster member is evacuated");
        }
        StaleMount.requireNone(reader, target, VolumeName.Kind.CONTAINER, instance.id());
        return Batch.builder()
                .add(
                        phase == MemberPhase.CREATED
                                ? MembersReader.stillAtWork(target)
                                : Batch.empty())
                .add(
                        needsVolumes
                                ? DeviceChecks.claimVolumesOn(reader, now, target)
                                : DeviceChecks.claimVolumes(
                                        reader,
                                        now.project(),
                                        target,
                                        Map.of(),
                                        now.expandedDevices()))
                .add(Instances.changeMember(now, target, keys))
                .build();
    }

    /// Returns the lifecycle event of an instance's arrival on a member.
    public static LifecycleEvent migrated(StoredInstance instance, String target) {
        return instance.event("instance-migrated").with("location", target);
    }

    /// Asks a member to release its [StaleMount]s, the leftover mounts of volumes on shared pools,
    /// without delay.
    @JsonTypeName("SharedMigration.ReleaseStale")
    public record ReleaseStale() implements Message.Command {
        @Override
        public Duration timeout() {
            return Duration.ofMinutes(5);
        }
    }
}
