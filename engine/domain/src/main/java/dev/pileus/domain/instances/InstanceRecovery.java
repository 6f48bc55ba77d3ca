package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    private final Containers containers;
    private final KeyedLocks work;
    private final InstanceVolumes volumes;
    private final VolumeFolders folders;
    private final FolderMoves moves;
    private final InstanceRemoval removal;
    private final InstantSource time;

    public InstanceRecovery(
            Database database,
            ThisMember here,
            Containers containers,
            KeyedLocks work,
            InstanceVolumes volumes,
            VolumeFolders folders,
            InstanceRemoval removal,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.containers = containers;
        this.work = work;
        this.volumes = volumes;
        this.folders = folders;
        this.moves = new FolderMoves(database, folders);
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
        var pools = volumes.pools(database.read(reader -> Instances.pools(reader, here.id())));
        for (var instance : database.read(reader -> Instances.on(reader, here.id()))) {
            if (instance.whole()
                    ? isInterrupted(instance, pools)
                    : !instance.createdAt().isAfter(abandoned)) {
                work.unlessBusy(instance.id(), held -> recover(held, pools));
            }
        }
    }

    private boolean isInterrupted(StoredInstance instance, Map<String, Path> pools) {
        var pool = pools.get(InstanceVolumes.rootPool(instance.expandedDevices()));
        if (pool == null) {
            return false;
        }
        var volume = new InstanceVolume(pool, instance.handle());
        return Stream.of(
                                volume.unfinishedSnapshot(instance.id()),
                                volume.aside(instance.id()),
                                volume.incoming(instance.id()))
                        .anyMatch(folders::exists)
                || moves.isUnfinished(instance.id(), places(instance, pools))
                || !strayFolders(instance, volume).isEmpty();
    }

    /// Returns the snapshot directories without a matching row: being renamed, or never stored.
    private List<Path> strayFolders(StoredInstance instance, InstanceVolume volume) {
        var found = folders.list(volume.snapshots());
        if (found.isEmpty()) {
            return found;
        }
        var known =
                snapshots(instance).stream()
                        .map(snapshot -> volume.snapshot(snapshot.name()))
                        .toList();
        return found.stream().filter(folder -> !known.contains(folder)).toList();
    }

    private static List<List<Path>> places(StoredInstance instance, Map<String, Path> pools) {
        return pools.values().stream()
                .map(pool -> new InstanceVolume(pool, instance.handle()).folders())
                .toList();
    }

    private List<StoredInstanceSnapshot> snapshots(StoredInstance instance) {
        return database.read(reader -> SnapshotsRepository.all(reader, instance));
    }

    /// Recovers one instance, reloading it first because it may have changed since it was listed.
    private void recover(Held held, Map<String, Path> pools) {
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
                removal.undo(held, instance);
                LOG.info("Has taken away {}, which was never finished", instance.url());
            }
        } catch (ApiException | DatabaseException e) {
            LOG.warn("Cannot finish or clear up what was cut short with {}", instance.url(), e);
        }
    }

    private void finish(Held held, StoredInstance instance, Map<String, Path> pools) {
        var volume = volumes.of(instance);
        moves.finish(held, volume.folders(), places(instance, pools));
        for (var snapshot : snapshots(instance)) {
            moves.finish(held.snapshot(snapshot.id()), volume.folders(snapshot.name()), List.of());
        }
        folders.delete(strayFolders(instance, volume).toArray(Path[]::new));
        if (folders.exists(volume.unfinishedSnapshot(instance.id()))) {
            if (containers.power(instance.handle()) == PowerState.FROZEN) {
                containers.unfreeze(instance.handle());
            }
            folders.delete(volume.unfinishedSnapshot(instance.id()));
        }
        if (folders.exists(volume.aside(instance.id()))) {
            if (!folders.exists(volume.folder())) {
                // a snapshot restore stopped between its two renames: put the original back
                folders.move(volume.aside(instance.id()), volume.folder());
            }
            folders.delete(volume.aside(instance.id()));
        }
        folders.delete(volume.incoming(instance.id()));
    }
}
