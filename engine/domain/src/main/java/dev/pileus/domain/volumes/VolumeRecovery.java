package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.FolderMoves;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.VolumeFolders;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Completes or cleans up work on this member's custom volumes that a daemon exit, a full disk or a
/// lost quorum interrupted. Locked volumes are skipped. Safe for use by many threads.
public final class VolumeRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeRecovery.class);

    /// The longest expected delay from inserting a volume or snapshot row until work on its files
    /// begins.
    private static final Duration LONGEST_COMMISSION = Duration.ofMinutes(2);

    private final Database database;
    private final ThisMember here;
    private final VolumePaths places;
    private final VolumeFolders folders;
    private final FolderMoves moves;
    private final KeyedLocks work;
    private final VolumeSnapshotsService snapshots;
    private final InstantSource time;

    /// Incomplete rows older than this were left by an earlier run of the daemon.
    private final Instant startedAt;

    public VolumeRecovery(
            Database database,
            ThisMember here,
            VolumePaths places,
            VolumeFolders folders,
            KeyedLocks work,
            VolumeSnapshotsService snapshots,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.folders = folders;
        this.moves = new FolderMoves(database, folders);
        this.work = work;
        this.snapshots = snapshots;
        this.time = time;
        this.startedAt = time.instant();
    }

    /// Recovers this member's volumes, and completes deletions that an earlier run of the daemon
    /// left unfinished.
    public void run() throws InterruptedException {
        var pools = database.read(reader -> Instances.pools(reader, here.id()));
        for (var volume : database.read(Volumes::all)) {
            if (volume.member() == here.id()
                    && pools.contains(volume.pool())
                    && needsRecovery(volume, pools)) {
                work.unlessBusy(volume.id(), held -> recover(held, pools));
            }
        }
        deleteOrphanedFolders(pools);
        pools.stream().map(places::of).forEach(folders::finishDeletions);
    }

    /// Deletes expired snapshots. This may take long, and no other work waits for it.
    public void deleteExpired() throws InterruptedException {
        snapshots.deleteExpired();
    }

    /// Deletes temporary folders whose id matches no volume of this member.
    private void deleteOrphanedFolders(List<String> pools) {
        var asides =
                pools.stream()
                        .flatMap(pool -> places.rooms(pool).stream())
                        .flatMap(room -> moves.leftIn(room).stream())
                        .toList();
        if (asides.isEmpty()) {
            return;
        }
        var own =
                database.readLatest(Volumes::all).stream()
                        .filter(volume -> volume.member() == here.id())
                        .map(StoredVolume::id)
                        .toList();
        asides.stream()
                .filter(aside -> !own.contains(aside.row()))
                .forEach(aside -> folders.delete(aside.folder()));
    }

    private boolean needsRecovery(StoredVolume volume, List<String> pools) {
        return isAbandoned(volume.whole(), volume.createdAt())
                || Stream.of(places.incoming(volume), places.restored(volume))
                        .anyMatch(folders::exists)
                || moves.isUnfinished(volume.id(), folders(volume, pools))
                || volume.snapshots().stream()
                        .anyMatch(snapshot ->
                                isAbandoned(snapshot.whole(), snapshot.createdAt())
                                        || moves.isUnfinished(
                                                snapshot.id(),
                                                List.of(places.folders(volume, snapshot.name()))));
    }

    /// Returns whether an incomplete volume or snapshot is abandoned, provided that no job holds
    /// the volume's lock.
    private boolean isAbandoned(boolean whole, Instant createdAt) {
        return !whole
                && (createdAt.isBefore(startedAt)
                        || createdAt.plus(LONGEST_COMMISSION).isBefore(time.instant()));
    }

    private List<List<Path>> folders(StoredVolume volume, List<String> pools) {
        return pools.stream()
                .map(pool -> places.folders(volume.at(pool, volume.project(), volume.name())))
                .toList();
    }

    /// Reloads the volume first, since the database may have changed since it was listed.
    private void recover(Held held, List<String> pools) {
        try {
            database.readLatest(Volumes::all).stream()
                    .filter(volume -> volume.id() == held.row())
                    .forEach(volume -> recover(held, volume, pools));
        } catch (ApiException | DatabaseException e) {
            LOG.warn("Cannot finish or clear up what was cut short with volume {}", held.row(), e);
        }
    }

    private void recover(Held held, StoredVolume volume, List<String> pools) {
        if (volume.whole()) {
            finish(held, volume, pools);
        } else if (isAbandoned(false, volume.createdAt())) {
            folders.delete(places.incoming(volume));
            moves.remove(
                    held,
                    places.folders(volume),
                    reader -> VolumesRepository.delete(VolumesService.latest(reader, volume.id())));
            LOG.info("Has taken away {}, which was never finished", volume.url(true));
        }
    }

    private void finish(Held held, StoredVolume volume, List<String> pools) {
        moves.finish(held, places.folders(volume), folders(volume, pools));
        for (var snapshot : volume.snapshots()) {
            moves.finish(
                    held.snapshot(snapshot.id()),
                    places.folders(volume, snapshot.name()),
                    List.of());
            if (isAbandoned(snapshot.whole(), snapshot.createdAt())) {
                folders.delete(places.snapshot(volume, snapshot.name()));
                database.change(reader -> VolumesRepository.delete(snapshot));
            }
        }
        folders.delete(places.incoming(volume));
        folders.moveIfThere(places.restored(volume), places.of(volume));
    }
}
