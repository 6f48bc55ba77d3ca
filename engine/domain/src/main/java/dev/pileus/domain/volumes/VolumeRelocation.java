package dev.pileus.domain.volumes;

import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.VolumePost;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;

/// Moves this member's custom volumes to other pools and projects. Thread-safe.
public final class VolumeRelocation {
    private final Database database;
    private final ThisMember here;
    private final IncompleteVolumes incomplete;
    private final CustomVolumes places;
    private final KeyedLocks work;
    private final OperationsService operations;
    private final EventHub events;
    private final VolumeMoves moves;

    public VolumeRelocation(
            Database database,
            ThisMember here,
            IncompleteVolumes incomplete,
            CustomVolumes places,
            KeyedLocks work,
            OperationsService operations,
            EventHub events) {
        this.database = database;
        this.here = here;
        this.incomplete = incomplete;
        this.places = places;
        this.work = work;
        this.operations = operations;
        this.events = events;
        this.moves = new VolumeMoves(database);
    }

    /// Moves a volume of this member to another pool or project.
    ///
    /// @param project the request's project, which may be restricted to certain pools
    public Operation move(String project, StoredVolume which, VolumePost wanted) {
        VolumeRules.checkName(wanted.name());
        if (!wanted.project().isEmpty()) {
            Caller.requireUse(wanted.project());
        }
        // a placeholder row reserves the target name against concurrent creation
        var reserved =
                incomplete.insert(
                        reader -> {
                            var found = moved(reader, which, wanted);
                            Projects.known(reader, project).requirePool(found.pool());
                            if (!wanted.project().isEmpty()) {
                                Projects.known(reader, wanted.project()).requirePool(found.pool());
                            }
                            return incomplete.unfilled(
                                    found.pool(),
                                    found.project(),
                                    found.name(),
                                    "",
                                    found.config());
                        },
                        which.config(),
                        which.id());
        return operations.start(
                BackgroundTask.of(
                                "Moving storage volume",
                                progress ->
                                        // Locks both the volume and the incomplete row that
                                        // reserves its target name, or recovery could delete that
                                        // row as abandoned.
                                        work.alone(
                                                reserved.id(),
                                                _ ->
                                                        work.alone(
                                                                which.id(),
                                                                held ->
                                                                        move(
                                                                                held, which,
                                                                                reserved))))
                        .in(which.project())
                        .about("storage_volumes", which.url(here.isClustered())));
    }

    private StoredVolume moved(Reader reader, StoredVolume which, VolumePost wanted) {
        var volume = VolumesService.unused(reader, which);
        var project =
                wanted.project().isEmpty()
                        ? volume.project()
                        : Volumes.owner(reader, wanted.project());
        if (!project.equals(volume.project())) {
            Caller.requireUse(project);
        }
        var pool = wanted.pool().isEmpty() ? volume.pool() : wanted.pool();
        Volumes.requirePool(reader, pool);
        var moved = volume.at(pool, project, wanted.name());
        VolumesService.requireFree(reader, moved);
        return moved;
    }

    private void move(Held held, StoredVolume which, StoredVolume moved)
            throws InterruptedException {
        try {
            var now = database.readLatest(reader -> VolumesService.unused(reader, which));
            moveFiles(held, now, moved);
        } catch (RuntimeException | InterruptedException e) {
            release(moved);
            throw e;
        }
        events.publish(moved.event("storage-volume-renamed", here).with("old_name", which.name()));
    }

    /// Deletes the incomplete row that reserves the target name of a failed move, unless the moved
    /// volume has already taken that name.
    private void release(StoredVolume reserved) {
        database.change(reader ->
                Volumes.on(
                                reader,
                                reserved.member(),
                                reserved.pool(),
                                reserved.project(),
                                reserved.name())
                        .filter(found -> found.id() == reserved.id())
                        .map(VolumesRepository::delete)
                        .orElseGet(Batch::empty));
    }

    private void moveFiles(Held held, StoredVolume volume, StoredVolume reserved)
            throws InterruptedException {
        var moved = volume.at(reserved.pool(), reserved.project(), reserved.name());
        var from = places.whole(volume);
        var to = places.of(moved);
        to.requireFree();
        var snapshots = volume.wholeSnapshots().stream().map(StoredVolumeSnapshot::name).toList();
        if (!moved.pool().equals(volume.pool())) {
            new SnapshotFiles(from).requireOnly(snapshots);
        }
        // Gives the volume its temporary name first, so that no instance can write data that the
        // copy would miss.
        moves.setAside(held, from);
        if (!moved.pool().equals(volume.pool())) {
            moves.copy(held, from, to, snapshots, places.settings(moved), places.copier());
        }
        moves.move(
                held,
                from,
                to,
                reader ->
                        Batch.builder()
                                .add(
                                        VolumesRepository.delete(
                                                VolumesService.again(reader, reserved)))
                                .add(
                                        VolumesRepository.move(
                                                VolumesService.unused(reader, volume), moved))
                                .build(),
                reader ->
                        VolumesRepository.move(VolumesService.latest(reader, volume.id()), volume));
    }
}
