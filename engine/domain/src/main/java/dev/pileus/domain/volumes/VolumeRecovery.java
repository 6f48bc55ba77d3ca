package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.storage.Inventory;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Completes or cleans up work on this member's custom volumes that a daemon exit, a full disk or a
/// lost quorum interrupted. Locked volumes are skipped. Safe for use by many threads.
public final class VolumeRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeRecovery.class);

    /// The longest expected delay from inserting a volume or snapshot row until work on its files
    /// begins.
    private static final Duration LONGEST_COMMISSION = Duration.ofMinutes(2);

    private static final String CREATED =
            """
            SELECT p.id FROM storage_pools p JOIN storage_pools_nodes n ON n.storage_pool_id = p.id
            WHERE p.name = ? AND n.node_id = ? AND n.state = 1\
            """;

    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final VolumeMoves moves;
    private final KeyedLocks work;
    private final VolumeSnapshotsService snapshots;
    private final InstantSource time;

    /// The time at which the daemon started. Incomplete rows older than this were left by an
    /// earlier run.
    private final Instant startedAt;

    public VolumeRecovery(
            Database database,
            ThisMember here,
            CustomVolumes places,
            KeyedLocks work,
            VolumeSnapshotsService snapshots,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.moves = new VolumeMoves(database);
        this.work = work;
        this.snapshots = snapshots;
        this.time = time;
        this.startedAt = time.instant();
    }

    /// Recovers this member's volumes, and completes deletions that an earlier run of the daemon
    /// left unfinished.
    public void run() throws InterruptedException {
        var pools = places.inventory(database.read(reader -> Instances.pools(reader, here.id())));
        var temporary = pools.temporary();
        for (var volume : database.read(Volumes::all)) {
            if (volume.member() == here.id()
                    && pools.covers(volume.pool())
                    && (temporary.containsKey(volume.id()) || needsRecovery(volume, pools))) {
                work.unlessBusy(volume.id(), held -> recover(held, pools));
            }
        }
        clearOrphans(temporary);
        deleteRefused();
        pools.tidy();
    }

    /// Deletes the rows that earlier releases kept of volumes that they refused, because the pool
    /// was not created on this member.
    private void deleteRefused() {
        if (!database.read(this::refused).isEmpty()) {
            database.change(reader -> {
                var batch = Batch.builder();
                refused(reader).forEach(volume -> batch.add(VolumesRepository.delete(volume)));
                return batch.build();
            });
        }
    }

    private List<StoredVolume> refused(Reader reader) {
        return Volumes.all(reader).stream()
                .filter(volume -> volume.member() == here.id())
                .filter(volume -> isAbandoned(volume.whole(), volume.createdAt()))
                .filter(volume -> reader.select(CREATED, volume.pool(), here.id()).isEmpty())
                .toList();
    }

    /// Deletes expired snapshots. This may take long, and no other work waits for it.
    public void deleteExpired() throws InterruptedException {
        snapshots.deleteExpired();
    }

    /// Clears temporary volumes whose id matches no volume of this member. Those on shared pools
    /// may be another member's, and are left to [dev.pileus.domain.storage.SharedOrphans].
    private void clearOrphans(Map<Long, List<PoolVolume>> temporary) throws InterruptedException {
        if (temporary.isEmpty()) {
            return;
        }
        var own =
                database.readLatest(Volumes::all).stream()
                        .filter(volume -> volume.member() == here.id())
                        .map(StoredVolume::id)
                        .toList();
        for (var owned : temporary.entrySet()) {
            if (!own.contains(owned.getKey())) {
                var local =
                        owned.getValue().stream()
                                .filter(volume -> !volume.has(PoolFeature.SHARED))
                                .toList();
                // A deletion in progress has no row any more, but still holds the lock.
                work.unlessBusy(owned.getKey(), _ -> local.forEach(UnknownData::clearOrphan));
            }
        }
    }

    private boolean needsRecovery(StoredVolume volume, Inventory pools) {
        var found = pools.snapshots(volume.pool(), volume.handle());
        return isAbandoned(volume.whole(), volume.createdAt())
                || found.stream().anyMatch(SnapshotFiles::isTemporary)
                || volume.snapshots().stream()
                        .anyMatch(snapshot -> isAbandoned(snapshot.whole(), snapshot.createdAt()));
    }

    /// Returns whether an incomplete volume or snapshot is abandoned, provided that no job holds
    /// the volume's lock.
    private boolean isAbandoned(boolean whole, Instant createdAt) {
        return !whole
                && (createdAt.isBefore(startedAt)
                        || createdAt.plus(LONGEST_COMMISSION).isBefore(time.instant()));
    }

    /// Recovers one locked volume, and only logs a failure. Reloads it first, since the database
    /// may have changed since it was listed.
    private void recover(Held held, Inventory pools) throws InterruptedException {
        try {
            for (var volume : database.readLatest(Volumes::all)) {
                if (volume.id() == held.row() && volume.member() == here.id()) {
                    recover(held, volume, pools);
                }
            }
        } catch (ApiException | DatabaseException e) {
            LOG.warn("Cannot finish or clear up what was cut short with volume {}", held.row(), e);
        }
    }

    private void recover(Held held, StoredVolume volume, Inventory pools)
            throws InterruptedException {
        if (volume.whole()) {
            finish(held, volume, pools);
        } else if (isAbandoned(false, volume.createdAt())) {
            places.incoming(volume).delete();
            // An incomplete row does not show that the files under its name are its own.
            UnknownData.keep(places.of(volume));
            database.change(
                    reader -> VolumesRepository.delete(VolumesService.latest(reader, volume.id())));
            LOG.info("Has taken away {}, which was never finished", volume.url(true));
        }
    }

    private void finish(Held held, StoredVolume volume, Inventory pools)
            throws InterruptedException {
        var files = places.of(volume);
        moves.finish(held, files, pools.everywhere(volume.handle()));
        for (var snapshot : volume.snapshots()) {
            moves.finishSnapshot(held.snapshot(snapshot.id()), files, snapshot.name());
            if (isAbandoned(snapshot.whole(), snapshot.createdAt())) {
                database.change(reader -> VolumesRepository.delete(snapshot));
            }
        }
        new SnapshotFiles(files)
                .recover(volume.wholeSnapshots().stream().map(StoredVolumeSnapshot::name).toList());
        places.incoming(volume).delete();
        files.temporary(Purpose.REFRESH, volume.id()).delete();
        files.replaceWith(places.restored(volume));
    }
}
