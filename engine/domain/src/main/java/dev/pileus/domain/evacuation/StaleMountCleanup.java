package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.volumes.Volumes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Cleans up on a member that returns after it may have been fenced: cancels the takeovers that
/// have not begun, kills the containers whose volumes it lost, and unmounts those. Instances that
/// are still its own are restarted with new mounts. Thread-safe.
public final class StaleMountCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(StaleMountCleanup.class);

    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final LocalPools pools;
    private final Peers peers;
    private final ReentrantLock running = new ReentrantLock();

    /// The row IDs of this member's instances that the cleanup has killed, and that are to be
    /// started again.
    private final Set<Long> killed = new HashSet<>();

    public StaleMountCleanup(
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceRunner power,
            LocalPools pools,
            Peers peers) {
        this.database = database;
        this.here = here;
        this.work = work;
        this.power = power;
        this.pools = pools;
        this.peers = peers;
    }

    /// Cancels the takeovers of this member's instances that no online member is working on. Then
    /// unmounts the fenced volumes, killing the containers that use them, and restarts those that
    /// are still on this member. Called at startup before any instance starts, and periodically.
    public void run() throws InterruptedException {
        running.lockInterruptibly();
        try {
            if (killed.isEmpty()
                    && database.read(reader ->
                            takeovers(reader).isEmpty()
                                    && StaleMount.on(reader, here.id()).isEmpty())) {
                return;
            }
            cancelTakeovers();
            // Reads the mounts first: a takeover that is assigned between the two reads would
            // otherwise show its mount without itself, and the mount would be released too early.
            var mounts = database.readLatest(reader -> StaleMount.on(reader, here.id()));
            var fencing =
                    database.readLatest(this::takeovers).stream().map(Takeover::instance).toList();
            var ready =
                    mounts.stream()
                            .map(StaleMount::pool)
                            .distinct()
                            .filter(this::abortFencedClient)
                            .toList();
            // Releases root disks first: their containers keep the custom volumes busy.
            for (var mount :
                    mounts.stream()
                            .filter(one -> ready.contains(one.pool()))
                            .sorted(Comparator.comparing(one -> one.volume().kind()))
                            .toList()) {
                if (fencing.stream()
                        .noneMatch(instance -> mount.isOf(VolumeName.Kind.CONTAINER, instance))) {
                    release(mount);
                }
            }
            restart();
        } finally {
            running.unlock();
        }
    }

    /// Returns the takeovers of instances that are still on this member.
    private List<Takeover> takeovers(Reader reader) {
        return Takeover.all(reader).stream()
                .filter(takeover ->
                        takeover.source() == here.id()
                                && takeover.stage() != Takeover.Stage.STARTING)
                .toList();
    }

    private void cancelTakeovers() {
        var online = peers.online().stream().map(Member::id).collect(Collectors.toSet());
        database.change(reader -> {
            var batch = Batch.builder();
            takeovers(reader).stream()
                    .filter(takeover -> takeover.isUnattended(online))
                    .forEach(takeover -> batch.add(takeover.delete()));
            return batch.build();
        });
    }

    /// Frees the containers that wait for a pool's fenced client, since they cannot be killed until
    /// then. Returns false if that has to be tried again.
    private boolean abortFencedClient(String pool) {
        try {
            if (database.read(reader -> SharedPools.isShared(reader, pool))) {
                pools.volumes(pool).abortFencedClient();
            }
            return true;
        } catch (ApiException e) {
            LOG.warn("Releases the volumes of the pool {} later: {}", pool, e.text());
            return false;
        }
    }

    private void release(StaleMount mount) throws InterruptedException {
        try {
            if (!database.read(reader -> SharedPools.isShared(reader, mount.pool()))) {
                // Deletes only the record of the stale mount: its pool has been deleted.
                database.change(_ -> mount.delete());
            } else if (mount.volume().kind() == VolumeName.Kind.CONTAINER) {
                work.unlessBusy(mount.owner(), held -> releaseRoot(held, mount));
            } else {
                releaseCustom(mount);
            }
        } catch (ApiException e) {
            LOG.warn("Releases {} later: {}", mount.volume().name(), e.text());
        }
    }

    private void releaseRoot(Held held, StaleMount mount) {
        var handle = mount.volume().name();
        var files = pools.volume(mount.pool(), mount.volume());
        var own =
                database.readLatest(reader -> Instances.on(reader, here.id())).stream()
                        .filter(instance -> instance.handle().equals(handle))
                        .findFirst();
        // Kills the container and unmounts the root disk, unless another instance with the same
        // name now owns both.
        if (own.isEmpty() || own.get().id() == held.row() || isLeftover(files, own.get())) {
            if (power.abort(held, handle)) {
                LOG.warn("Has killed the container {}, whose root disk was fenced", handle);
                own.ifPresent(instance -> killed.add(instance.id()));
            }
            files.withTemporaries(mount.owner()).forEach(PoolVolume::unmount);
        }
        if (own.isEmpty()) {
            power.departed(held, handle);
        }
        database.change(_ -> mount.delete());
    }

    /// Returns whether a mounted root volume is left over from an earlier instance: the current
    /// instance of that name has its root disk on another pool.
    private static boolean isLeftover(PoolVolume files, StoredInstance instance) {
        return files.isMounted()
                && !InstanceVolumes.rootPool(instance.expandedDevices()).equals(files.pool());
    }

    /// Kills the containers that use a fenced custom volume, and unmounts it. Does so for all
    /// volumes of its pool if one storage client serves them all.
    private void releaseCustom(StaleMount mount) throws InterruptedException {
        var files = pools.volume(mount.pool(), mount.volume());
        var all = files.has(PoolFeature.MULTI_MOUNT);
        var lost =
                database.readLatest(Volumes::all).stream()
                        .filter(volume ->
                                volume.pool().equals(mount.pool())
                                        && (all || volume.id() == mount.owner()))
                        .toList();
        for (var volume : lost) {
            for (var instance :
                    database.read(reader -> Volumes.usersOn(reader, here.id(), volume))) {
                work.alone(
                        instance.id(),
                        held -> {
                            if (power.abort(held, instance.handle())) {
                                LOG.warn(
                                        "Has killed {}, whose volume {} was fenced",
                                        instance.url(),
                                        volume.name());
                                killed.add(instance.id());
                            }
                        });
            }
        }
        files.withTemporaries(mount.owner()).forEach(PoolVolume::unmount);
        lost.forEach(volume ->
                pools.volume(volume.pool(), VolumeName.custom(volume.project(), volume.name()))
                        .unmount());
        database.change(_ -> mount.delete());
    }

    /// Starts the killed instances again, once this member has no stale mount left.
    private void restart() throws InterruptedException {
        if (!database.readLatest(reader -> StaleMount.on(reader, here.id())).isEmpty()) {
            return;
        }
        for (var row : List.copyOf(killed)) {
            work.alone(row, this::restart);
            killed.remove(row);
        }
    }

    private void restart(Held held) {
        var own =
                database.readLatest(reader -> Instances.find(reader, held.row()))
                        .filter(instance ->
                                instance.member() == here.id()
                                        && instance.wasUp()
                                        && !power.power(instance).isUp());
        try {
            own.ifPresent(instance -> power.start(held, instance));
        } catch (ApiException e) {
            LOG.error(
                    "Cannot start {} again: {}", own.map(StoredInstance::url).orElse(""), e.text());
        }
    }
}
