package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.api.VolumeSnapshot.VolumeSnapshotUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.options.SnapshotPattern;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.time.Clock;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Snapshots of the custom volumes of this member. Refusals are [ApiException]s. Safe for use by
/// many threads.
public final class VolumeSnapshotsService {
    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final VolumeMoves moves;
    private final KeyedLocks work;
    private final OperationsService operations;
    private final EventHub events;
    private final Clock time;

    public VolumeSnapshotsService(
            Database database,
            ThisMember here,
            CustomVolumes places,
            KeyedLocks work,
            OperationsService operations,
            EventHub events,
            Clock time) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.moves = new VolumeMoves(database);
        this.work = work;
        this.operations = operations;
        this.events = events;
        this.time = time;
    }

    /// Returns the snapshot with this name.
    ///
    /// @throws ApiException 404 if there is none, or it is incomplete
    public static StoredVolumeSnapshot known(StoredVolume volume, String name) {
        return present(volume, name)
                .filter(StoredVolumeSnapshot::whole)
                .orElseThrow(VolumeSnapshotsService::unknown);
    }

    static ApiException unknown() {
        return new ApiException(404, "Storage volume snapshot not found");
    }

    /// Finds a snapshot by name, even while its files are being copied.
    private static Optional<StoredVolumeSnapshot> present(StoredVolume volume, String name) {
        return volume.snapshots().stream()
                .filter(snapshot -> snapshot.name().equals(name))
                .findFirst();
    }

    /// Starts an operation that takes a snapshot. An empty name follows `snapshots.pattern`.
    ///
    /// @throws ApiException 409 if the name is taken
    public Operation create(StoredVolume which, NewVolumeSnapshot wanted) {
        var manual = which.config().getOrDefault(Expiry.MANUAL, "");
        var end = Expiry.chosen(wanted.expiresAt(), ZonedDateTime.now(time), manual);
        return take(
                which,
                new NewVolumeSnapshot(wanted.name(), wanted.description(), end.orElse(null)));
    }

    /// Starts an operation that takes a snapshot for `snapshots.schedule`.
    public Operation createScheduled(StoredVolume which) {
        return take(which, new NewVolumeSnapshot("", "", null));
    }

    private Operation take(StoredVolume which, NewVolumeSnapshot wanted) {
        var name = wanted.name().isEmpty() ? nextDefaultName(which) : wanted.name();
        VolumeRules.checkName(name);
        var snapshot =
                database.decide(reader -> {
                    var volume = VolumesService.again(reader, which);
                    requireFree(volume, name);
                    Restrictions.of(Projects.known(reader, volume.project())).checkSnapshots();
                    ProjectRoom.require(reader, volume.project());
                    var draft =
                            new StoredVolumeSnapshot(
                                    0,
                                    name,
                                    wanted.description(),
                                    volume.config(),
                                    time.instant(),
                                    end(wanted, volume),
                                    false,
                                    0);
                    return new Decision<>(VolumesRepository.insert(volume, draft), draft);
                });
        return begin(
                "Creating storage volume snapshot", which, name, (_, now) -> make(now, snapshot));
    }

    /// Returns the requested expiry time, else the one from the volume's `snapshots.expiry`; null
    /// for none.
    private @Nullable Instant end(NewVolumeSnapshot wanted, StoredVolume volume) {
        var end =
                wanted.expiresAt() == null
                        ? Expiry.after(
                                ZonedDateTime.now(time),
                                volume.config().getOrDefault("snapshots.expiry", ""))
                        : set(wanted.expiresAt());
        return end.orElse(null);
    }

    /// Returns an expiry time, or empty if it is null or not after the epoch, as clients send it
    /// for snapshots that never expire.
    private static Optional<Instant> set(@Nullable Instant end) {
        return Optional.ofNullable(end).filter(Instant.EPOCH::isBefore);
    }

    /// Deletes the expired snapshots on this member. Locked volumes are skipped until the next
    /// call.
    void deleteExpired() throws InterruptedException {
        for (var volume : database.read(Volumes::all)) {
            if (volume.member() == here.id()
                    && volume.snapshots().stream().anyMatch(this::isOver)) {
                work.<RuntimeException>unlessBusy(volume.id(), _ -> deleteExpired(volume));
            }
        }
    }

    private void deleteExpired(StoredVolume volume) {
        var now = database.readLatest(reader -> VolumesService.latest(reader, volume));
        now.snapshots().stream().filter(this::isOver).forEach(one -> erase(now, one.name()));
    }

    private boolean isOver(StoredVolumeSnapshot snapshot) {
        return snapshot.whole()
                && set(snapshot.expiresAt()).filter(time.instant()::isAfter).isPresent();
    }

    private void erase(StoredVolume volume, String name) {
        new SnapshotFiles(places.of(volume)).delete(name, () -> forget(volume, name));
        publish("storage-volume-snapshot-deleted", volume, name);
    }

    private void make(StoredVolume volume, StoredVolumeSnapshot snapshot)
            throws InterruptedException {
        try {
            var files = places.whole(volume);
            new SnapshotFiles(files)
                    .add(
                            snapshot.name(),
                            pending -> places.freezer(volume).snapshot(files, pending),
                            () -> markComplete(volume, snapshot.name()));
        } catch (RuntimeException | InterruptedException e) {
            forget(volume, snapshot.name());
            throw e;
        }
        publish("storage-volume-snapshot-created", volume, snapshot.name());
    }

    private void markComplete(StoredVolume volume, String name) {
        database.change(reader ->
                VolumesRepository.whole(
                        present(VolumesService.again(reader, volume), name).orElseThrow()));
    }

    private void forget(StoredVolume volume, String name) {
        database.change(reader ->
                present(VolumesService.again(reader, volume), name)
                        .map(VolumesRepository::delete)
                        .orElse(Batch.empty()));
    }

    /// Changes a snapshot's description and expiry time.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(StoredVolume which, String name, UnaryOperator<VolumeSnapshotUpdate> edit) {
        database.change(reader -> {
            var snapshot = known(VolumesService.again(reader, which), name);
            var wanted = edit.apply(snapshot.shown().writable());
            return VolumesRepository.update(snapshot, wanted.description(), wanted.expiresAt());
        });
        publish("storage-volume-snapshot-updated", which, name);
    }

    /// Starts an operation that renames a snapshot.
    ///
    /// @throws ApiException 404 if there is no such snapshot, 409 if the new name is taken
    public Operation rename(StoredVolume which, String name, String newName) {
        VolumeRules.checkName(newName);
        requireFree(which, newName);
        known(which, name);
        return begin(
                "Renaming storage volume snapshot",
                which,
                name,
                (held, now) -> {
                    var snapshot = known(now, name);
                    moves.renameSnapshot(
                            held.snapshot(snapshot.id()),
                            places.of(now),
                            name,
                            newName,
                            reader -> {
                                var volume = VolumesService.again(reader, now);
                                requireFree(volume, newName);
                                return VolumesRepository.rename(known(volume, name), newName);
                            },
                            reader ->
                                    VolumesRepository.rename(latest(reader, now, snapshot), name));
                    publish("storage-volume-snapshot-renamed", now, newName);
                });
    }

    private static StoredVolumeSnapshot latest(
            Reader reader, StoredVolume volume, StoredVolumeSnapshot snapshot) {
        return VolumesService.again(reader, volume).snapshots().stream()
                .filter(one -> one.id() == snapshot.id())
                .findFirst()
                .orElseThrow(VolumeSnapshotsService::unknown);
    }

    /// Starts an operation that deletes a snapshot.
    ///
    /// @throws ApiException 404 if there is no such snapshot
    public Operation delete(StoredVolume which, String name) {
        known(which, name);
        return begin("Deleting storage volume snapshot", which, name, (_, now) -> erase(now, name));
    }

    /// Restores a volume from a snapshot. The current files are replaced only once the copy is
    /// complete.
    ///
    /// @throws ApiException 400 if an instance uses the volume, 404 if there is no such snapshot
    public void restore(StoredVolume which, String name) {
        try {
            alone(which, (_, now) -> restoreAlone(now, name));
        } catch (InterruptedException e) {
            throw Interrupts.failure("Interrupted");
        }
    }

    private void restoreAlone(StoredVolume volume, String name) throws InterruptedException {
        var snapshot = known(volume, name);
        requireNoInstance(volume);
        var incoming = places.incoming(volume);
        incoming.createFrom(places.of(volume), snapshot.name(), VolumeSettings.DEFAULT);
        VolumeMoves.commitRestore(
                incoming, places.restored(volume), () -> requireNoInstance(volume));
        places.of(volume).replaceWith(places.restored(volume));
        events.publish(volume.event("storage-volume-restored", here).with("snapshot", name));
    }

    private void requireNoInstance(StoredVolume volume) {
        if (!database.readLatest(reader -> VolumeUses.instances(reader, volume)).isEmpty()) {
            throw new ApiException(
                    400,
                    "Cannot restore a custom volume that instances use: detach it first, also from stopped instances");
        }
    }

    /// Starts an operation whose resources name the snapshot; the Incus 7 client fails without it.
    private Operation begin(String description, StoredVolume volume, String snapshot, Job job) {
        return operations.start(
                BackgroundTask.of(description, progress -> alone(volume, job))
                        .in(volume.project())
                        .about("storage_volumes", volume.url(here.isClustered()))
                        .about(
                                "storage_volume_snapshots",
                                volume.snapshotUrl(snapshot, here.isClustered())));
    }

    private void alone(StoredVolume volume, Job job) throws InterruptedException {
        work.alone(
                volume.id(),
                held ->
                        job.run(
                                held,
                                database.readLatest(
                                        reader -> VolumesService.latest(reader, volume))));
    }

    /// Work that runs under a volume's lock, with the volume reloaded after locking.
    @FunctionalInterface
    private interface Job {
        void run(Held held, StoredVolume now) throws InterruptedException;
    }

    private static void requireFree(StoredVolume volume, String name) {
        if (present(volume, name).isPresent()) {
            throw new ApiException(409, "Snapshot \"%s\" already in use".formatted(name));
        }
    }

    private String nextDefaultName(StoredVolume volume) {
        return SnapshotPattern.name(
                volume.config().getOrDefault("snapshots.pattern", ""),
                ZonedDateTime.now(time),
                volume.snapshots().stream().map(StoredVolumeSnapshot::name).toList());
    }

    /// Returns the complete snapshots of a volume, oldest first, named `VOLUME/SNAPSHOT`.
    public static List<VolumeSnapshot> list(StoredVolume volume) {
        return volume.wholeSnapshots().stream()
                .map(snapshot -> snapshot.listed(volume.name()))
                .toList();
    }

    private void publish(String action, StoredVolume volume, String snapshot) {
        events.publish(volume.event(action, here).with("snapshot", snapshot));
    }
}
