package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.InstanceFreezer;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.power.InstanceRemoval;
import dev.pileus.domain.storage.Inventory;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeName.Purpose;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Completes or rolls back work on this member's instances that was interrupted by a daemon exit, a
/// full disk or a lost quorum. Skips locked instances. Thread-safe.
public final class InstanceRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceRecovery.class);

    /// The maximum time between placing an instance on this member and the start of its build.
    private static final Duration LONGEST_COMMISSION = Duration.ofMinutes(2);

    private final Database database;
    private final ThisMember here;
    private final InstanceFreezer freezer;
    private final KeyedLocks work;
    private final InstanceVolumes volumes;
    private final VolumeMoves moves;
    private final InstanceRemoval removal;
    private final InstantSource time;

    public InstanceRecovery(
            Database database,
            ThisMember here,
            InstanceFreezer freezer,
            KeyedLocks work,
            InstanceVolumes volumes,
            InstanceRemoval removal,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.freezer = freezer;
        this.work = work;
        this.volumes = volumes;
        this.moves = new VolumeMoves(database);
        this.removal = removal;
        this.time = time;
    }

    /// Recovers at daemon startup, without a grace period since no build is in progress.
    void begin() throws InterruptedException {
        run(Duration.ZERO);
    }

    /// Recovers all local instances. Also removes incomplete ones that are not being built, because
    /// the member that placed them died before it requested the build.
    void run() throws InterruptedException {
        run(LONGEST_COMMISSION);
    }

    private void run(Duration commission) throws InterruptedException {
        var abandoned = time.instant().minus(commission);
        var pools = volumes.inventory(database.read(reader -> Instances.pools(reader, here.id())));
        var temporary = pools.temporary().keySet();
        for (var instance : database.read(reader -> Instances.on(reader, here.id()))) {
            if (instance.whole()
                    ? isInterrupted(instance, pools, temporary)
                    : !instance.createdAt().isAfter(abandoned)) {
                work.unlessBusy(instance.id(), held -> recover(held, pools));
            }
        }
    }

    /// Returns whether an interrupted operation has left the instance a temporary volume or
    /// snapshot.
    ///
    /// @param temporary the row IDs of the instances that own a temporary volume
    private boolean isInterrupted(StoredInstance instance, Inventory pools, Set<Long> temporary) {
        var pool = InstanceVolumes.rootPool(instance.expandedDevices());
        return pools.covers(pool)
                && (temporary.contains(instance.id())
                        || pools.snapshots(pool, instance.handle()).stream()
                                .anyMatch(SnapshotFiles::isTemporary));
    }

    /// Recovers one instance, reloading it first because it may have changed since it was listed.
    private void recover(Held held, Inventory pools) throws InterruptedException {
        var found =
                database.readLatest(reader -> Instances.find(reader, held.row()))
                        .filter(instance -> instance.member() == here.id());
        if (found.isEmpty()) {
            return;
        }
        var instance = found.get();
        try {
            if (instance.whole()) {
                finish(held, instance, pools);
            } else {
                removal.removeAbandoned(held, instance);
                LOG.info("Has taken away {}, which was never finished", instance.url());
            }
        } catch (ApiException | DatabaseException e) {
            LOG.warn("Cannot finish or clear up what was cut short with {}", instance.url(), e);
        }
    }

    private void finish(Held held, StoredInstance instance, Inventory pools)
            throws InterruptedException {
        var volume = volumes.of(instance);
        moves.finish(held, volume, pools.everywhere(instance.handle()));
        var snapshots = database.readLatest(reader -> SnapshotsRepository.all(reader, instance));
        for (var snapshot : snapshots) {
            moves.finishSnapshot(held.snapshot(snapshot.id()), volume, snapshot.name());
        }
        new SnapshotFiles(volume)
                .recover(snapshots.stream().map(StoredInstanceSnapshot::name).toList());
        freezer.recover(instance);
        var aside = volume.temporary(Purpose.ASIDE, instance.id());
        if (!volume.exists()) {
            // Puts the original volume back: a restore was interrupted between its two renames.
            volume.replaceWith(aside);
        }
        aside.delete();
        volume.replaceWith(volume.temporary(Purpose.RESTORED, instance.id()));
        volume.temporary(Purpose.INCOMING, instance.id()).delete();
        volume.temporary(Purpose.REFRESH, instance.id()).delete();
        volumes.restoreQuota(instance);
    }
}
