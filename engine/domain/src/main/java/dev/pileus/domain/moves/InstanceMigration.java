package dev.pileus.domain.moves;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeMoves;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Migrates instances from this member to others. Safe for use by many threads.
public final class InstanceMigration {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceMigration.class);

    private final Database database;
    private final ThisMember here;
    private final InstanceRunner power;
    private final InstanceVolumes volumes;
    private final OutgoingCopies outgoing;
    private final VolumeMoves moves;
    private final Peers peers;
    private final StaleCopies staleCopies;
    private final SharedMigration shared;
    private final EventHub events;
    private final Supplier<UUID> ids;

    public InstanceMigration(
            Database database,
            ThisMember here,
            InstanceRunner power,
            InstanceVolumes volumes,
            OutgoingCopies outgoing,
            Peers peers,
            StaleCopies staleCopies,
            EventHub events,
            Supplier<UUID> ids) {
        this.database = database;
        this.here = here;
        this.power = power;
        this.volumes = volumes;
        this.outgoing = outgoing;
        this.moves = new VolumeMoves(database);
        this.peers = peers;
        this.staleCopies = staleCopies;
        this.shared = new SharedMigration(database, volumes, peers, events);
        this.events = events;
        this.ids = ids;
    }

    /// Stops an instance for the last pass of its migration, unless it is stopped.
    @FunctionalInterface
    public interface Shutdown {
        void run() throws InterruptedException;
    }

    /// Migrates a stopped instance. On return it is located on the target. After an exception it is
    /// still on this member, unless the database became unreachable, which leaves the outcome
    /// unknown.
    ///
    /// @param phase the phase that the target must be in at the commit
    /// @param keys instance configuration keys to set in the same commit; an empty value removes
    ///   one
    /// @throws ApiException 400 if the instance is up or the target lacks its storage pool, 403 if
    ///   the target is in another phase, 404 if the instance is gone or still being created, 500 if
    ///   the transfer fails
    public void carry(
            Held held,
            StoredInstance instance,
            Member target,
            MemberPhase phase,
            Map<String, String> keys,
            TransferProgress progress)
            throws InterruptedException {
        if (!instance.whole()) {
            throw new ApiException(404, "Instance not found");
        }
        migrateEvenIfIncomplete(held, instance, target, phase, keys, progress);
    }

    /// Migrates an instance that may be running. On return it is located on the target; after an
    /// exception it is still on this member, unless the database became unreachable. It is stopped
    /// only after its files have been copied once, so it may still be running after an exception.
    ///
    /// The caller starts it on the target and only then calls [#clearSource], so that deleting the
    /// source files does not prolong the downtime.
    public void carry(
            Held held,
            StoredInstance instance,
            Member target,
            MemberPhase phase,
            Map<String, String> keys,
            TransferProgress progress,
            Shutdown shutdown)
            throws InterruptedException {
        if (!instance.whole()) {
            throw new ApiException(404, "Instance not found");
        }
        migrate(
                held,
                instance,
                target,
                phase,
                keys,
                progress,
                () -> {
                    shutdown.run();
                    requireDown(instance);
                });
    }

    /// Deletes the files that a migration has left on this member. If that fails, or is never
    /// called, the next periodic cleanup does it.
    public void clearSource(long instance) throws InterruptedException {
        staleCopies.attempt(instance);
    }

    /// Migrates an instance that may still be being created; the commit completes its creation.
    void migrateEvenIfIncomplete(
            Held held,
            StoredInstance instance,
            Member target,
            MemberPhase phase,
            Map<String, String> keys,
            TransferProgress progress)
            throws InterruptedException {
        requireDown(instance);
        migrate(held, instance, target, phase, keys, progress, () -> {});
        clearSource(instance.id());
    }

    private void requireDown(StoredInstance instance) {
        if (power.power(instance).isUp()) {
            throw new ApiException(400, "Instance must be stopped to be moved statelessly");
        }
    }

    private void migrate(
            Held held,
            StoredInstance instance,
            Member target,
            MemberPhase phase,
            Map<String, String> keys,
            TransferProgress progress,
            Shutdown shutdown)
            throws InterruptedException {
        if (volumes.of(instance).has(PoolFeature.SHARED)) {
            shutdown.run();
            shared.carry(instance, target, phase, keys);
            return;
        }
        var copy = expected(instance, target);
        staleCopies.begins(copy);
        try {
            announce(instance, copy);
            outgoing.send(held, instance, copy.attempt(), target, progress, shutdown);
            commit(instance, copy, target, phase, keys);
        } catch (RuntimeException | InterruptedException e) {
            giveUp(copy);
            putBack(held, instance);
            throw e;
        } finally {
            staleCopies.ends(copy);
        }
        tellSettled(instance, target);
        progress.done();
        events.publish(instance.event("instance-migrated").with("location", target.name()));
    }

    /// Restores the name of the source volume after a failed migration, if the instance is still on
    /// this member. If the database is unreachable, the volume keeps its temporary name for
    /// [dev.pileus.domain.instances.lifecycle.InstanceRecovery] to resolve.
    private void putBack(Held held, StoredInstance instance) {
        try {
            if (database.readLatest(reader -> Instances.find(reader, instance.id()))
                    .filter(now -> now.member() == here.id() && now.whole())
                    .isPresent()) {
                moves.finish(held, volumes.of(instance), List.of());
            }
        } catch (DatabaseException e) {
            LOG.warn("Puts the files of {} back later: {}", instance.url(), e.getMessage());
        }
    }

    /// Notifies the target of the commit. If that fails, the target detects the commit itself
    /// later.
    private void tellSettled(StoredInstance instance, Member target) {
        try {
            peers.ask(target, new IncomingCopies.Settled(instance.id()));
        } catch (ApiException e) {
            LOG.warn("{} finds {} later: {}", target.name(), instance.url(), e.text());
        }
    }

    private InstanceCopy expected(StoredInstance instance, Member target) {
        return new InstanceCopy(
                instance.id(),
                target.id(),
                ids.get().toString(),
                InstanceVolumes.rootPool(instance.expandedDevices()),
                instance.handle(),
                true);
    }

    private void announce(StoredInstance instance, InstanceCopy copy) {
        database.change(reader -> {
            present(reader, instance);
            requirePool(reader, copy);
            return CopiesRepository.insert(copy);
        });
    }

    /// Reloads the instance; 404 if it moved, was deleted, or its creation state changed.
    private StoredInstance present(Reader reader, StoredInstance instance) {
        return Instances.find(reader, instance.id())
                .filter(now -> now.member() == here.id() && now.whole() == instance.whole())
                .orElseThrow(() -> new ApiException(404, "Instance not found"));
    }

    private static void requirePool(Reader reader, InstanceCopy copy) {
        if (!Instances.pools(reader, copy.member()).contains(copy.pool())) {
            throw new ApiException(
                    400,
                    "The target has no storage pool \"%s\" that is ready".formatted(copy.pool()));
        }
    }

    /// Changes the instance's location in a single write.
    private void commit(
            StoredInstance instance,
            InstanceCopy copy,
            Member target,
            MemberPhase phase,
            Map<String, String> keys) {
        try {
            database.change(reader -> {
                var now = present(reader, instance);
                requireExpected(reader, copy);
                requirePhase(reader, target, phase);
                var batch =
                        Batch.builder()
                                .add(CopiesRepository.accept(copy))
                                .add(DeviceChecks.claimVolumesOn(reader, now, target.id()))
                                .add(Instances.changeMember(now, target.id(), keys))
                                .add(CopiesRepository.insert(copy.leftOn(here.id())));
                return batch.build();
            });
        } catch (DatabaseException e) {
            // Fails only if the instance is not located on the target: the commit may have been
            // applied despite the error.
            if (!livesOn(copy, target)) {
                throw e;
            }
        }
    }

    private boolean livesOn(InstanceCopy copy, Member target) {
        return database.readLatest(reader -> Instances.find(reader, copy.instance()))
                .filter(instance -> instance.member() == target.id())
                .isPresent();
    }

    private static void requireExpected(Reader reader, InstanceCopy copy) {
        if (CopiesRepository.find(reader, copy.attempt(), copy.member())
                .filter(InstanceCopy::arriving)
                .isEmpty()) {
            throw new ApiException(500, "The target has been restarted meanwhile");
        }
    }

    private static void requirePhase(Reader reader, Member target, MemberPhase phase) {
        if (MembersReader.all(reader).stream()
                .noneMatch(member -> member.id() == target.id() && member.phase() == phase)) {
            throw new ApiException(403, "Cluster member is evacuated");
        }
    }

    /// Marks the target's copy as stale; if that write fails, [StaleCopies] retries it later.
    private void giveUp(InstanceCopy copy) {
        try {
            staleCopies.giveUp(copy);
        } catch (DatabaseException | ApiException e) {
            LOG.warn("Gives the copy of {} up later: {}", copy.handle(), e.getMessage());
        }
    }
}
