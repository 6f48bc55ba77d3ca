package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.StorageVolume.VolumePost;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeFiller;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.DifferencePulls;
import dev.pileus.domain.transfer.DifferencePulls.Origin;
import dev.pileus.domain.transfer.DifferencePulls.Puller;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Creates custom volumes on this member, empty or as copies from any member, and moves them to
/// other pools. The row is inserted first to reserve the name, and deleted again if the files
/// cannot be created. Refusals are [ApiException]s. Safe for use by many threads.
public final class VolumeCreation {
    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final VolumeMoves moves;
    private final KeyedLocks work;
    private final VolumeSender sender;
    private final Peers peers;
    private final Puller puller;
    private final OperationsService operations;
    private final EventHub events;
    private final InstantSource time;

    public VolumeCreation(
            Database database,
            ThisMember here,
            CustomVolumes places,
            KeyedLocks work,
            VolumeSender sender,
            Peers peers,
            Puller puller,
            OperationsService operations,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.moves = new VolumeMoves(database);
        this.work = work;
        this.sender = sender;
        this.peers = peers;
        this.puller = puller;
        this.operations = operations;
        this.events = events;
        this.time = time;
    }

    /// Creates an empty volume on this member.
    ///
    /// @throws ApiException 409 if the name is taken
    public StoredVolume create(String pool, String project, NewVolume wanted) {
        VolumeRules.check(wanted);

        var volume =
                insertIncomplete(
                        reader -> demandRoom(reader, draft(reader, pool, project, wanted)),
                        Map.of());
        fill(volume, _ -> places.of(volume).create(places.settings(volume)));
        return volume;
    }

    /// Creates a volume with its snapshots on this member, from files from outside the cluster.
    ///
    /// @param snapshots the oldest first
    /// @throws ApiException 403 if the project forbids snapshots, 409 if the name is taken
    public void create(
            String pool,
            String project,
            NewVolume wanted,
            List<VolumeSnapshot> snapshots,
            VolumeFiller files) {
        VolumeRules.check(wanted);
        var rows = snapshots.stream().map(VolumeCreation::imported).toList();
        var volume =
                insertIncomplete(
                        reader -> {
                            if (!rows.isEmpty()) {
                                Restrictions.of(Projects.known(reader, project)).checkSnapshots();
                            }
                            return demandRoom(
                                    reader, draft(reader, pool, project, wanted).with(rows));
                        },
                        wanted.config());
        fill(
                volume,
                _ -> {
                    var staged = places.incoming(volume);
                    staged.create(places.settings(volume));
                    files.fill(staged);
                    staged.moveTo(places.of(volume));
                });
    }

    private static StoredVolumeSnapshot imported(VolumeSnapshot snapshot) {
        VolumeRules.checkName(snapshot.name());
        VolumeRules.check(snapshot.name(), snapshot.config());
        return new StoredVolumeSnapshot(
                0,
                snapshot.name(),
                snapshot.description(),
                snapshot.config(),
                snapshot.createdAt(),
                snapshot.expiresAt(),
                false,
                0);
    }

    /// Starts an operation that copies a volume, or one of its snapshots, to a new volume on this
    /// member.
    public Operation copy(String pool, String project, NewVolume wanted) {
        VolumeRules.check(wanted);
        demandUse(wanted.source().project());
        var source = source(project, wanted.source());

        var snapshot = snapshot(wanted.source());
        var volume =
                insertIncomplete(
                        reader -> {
                            var draft = draft(reader, pool, project, wanted);
                            var all = snapshot.isEmpty() && !wanted.source().volumeOnly();
                            return demandRoom(reader, all ? draft.with(unfinished(source)) : draft);
                        },
                        source.config());
        return operations.start(
                BackgroundTask.of(
                                "Copying storage volume",
                                progress ->
                                        fill(
                                                volume,
                                                _ ->
                                                        work.alone(
                                                                source.id(),
                                                                _ ->
                                                                        copyFiles(
                                                                                source, snapshot,
                                                                                volume))))
                        .in(volume.project())
                        .about("storage_volumes", volume.url(here.isClustered())));
    }

    private static List<StoredVolumeSnapshot> unfinished(StoredVolume source) {
        return source.snapshots().stream()
                .filter(StoredVolumeSnapshot::whole)
                .map(StoredVolumeSnapshot::unfinished)
                .toList();
    }

    /// @param project empty for the request's project, which has been checked already
    private static void demandUse(String project) {
        if (!project.isEmpty()) {
            Caller.demandUse(project);
        }
    }

    private void copyFiles(StoredVolume source, String snapshot, StoredVolume volume)
            throws InterruptedException {
        // stage and rename, so that no instance can plant a symlink while root is still writing
        var staged = places.incoming(volume);
        if (source.member() == here.id() && volume.snapshots().isEmpty()) {
            var from =
                    sender.find(VolumeSender.Read.of(source, snapshot))
                            .orElseThrow(Volumes::unknown);
            staged.createFrom(from.volume(), from.snapshot(), places.settings(volume));
        } else if (!volume.snapshots().isEmpty()
                && staged.has(PoolFeature.COPY_ON_WRITE)
                && !(source.member() == here.id() && source.pool().equals(volume.pool()))) {
            pullDifferences(source, volume, staged);
        } else {
            staged.create(places.settings(volume));
            for (var brought : volume.snapshots()) {
                if (!copyPart(source, brought.name(), staged, brought.name())) {
                    // the source snapshot expired or was deleted before it could be copied
                    database.change(reader -> VolumesRepository.delete(brought));
                }
            }
            if (!copyPart(source, snapshot, staged, VolumeDriver.CURRENT)) {
                throw Volumes.unknown();
            }
        }
        staged.moveTo(places.of(volume));
    }

    /// Copies the snapshots as differences, so that they share their space.
    private void pullDifferences(StoredVolume source, StoredVolume volume, PoolVolume staged)
            throws InterruptedException {
        var names = volume.snapshots().stream().map(StoredVolumeSnapshot::name).toList();
        var parts =
                Stream.concat(
                        names.stream().map(name -> VolumeSnapshotsService.known(source, name).id()),
                        Stream.of(DifferencePulls.OWN_FILES));
        staged.createToFill(places.settings(volume));
        puller.pull(
                new Origin(source.member(), VolumeName.Kind.CUSTOM, source.id(), parts.toList()),
                staged,
                names);
        staged.filled(places.settings(volume));
    }

    /// @param source the source volume at the time of the request
    /// @return false if the snapshot no longer exists
    private boolean copyPart(StoredVolume source, String snapshot, PoolVolume to, String asSnapshot)
            throws InterruptedException {
        var wanted = VolumeSender.Read.of(source, snapshot);
        if (source.member() == here.id()) {
            var from = sender.find(wanted);
            if (from.isPresent()) {
                to.copyFrom(from.get().volume(), from.get().snapshot(), asSnapshot);
            }
            return from.isPresent();
        }
        var member =
                peers.online().stream()
                        .filter(one -> one.name().equals(source.location()))
                        .findFirst()
                        .orElseThrow(() ->
                                new ApiException(
                                        500,
                                        "Cluster member \"%s\" is not online"
                                                .formatted(source.location())));
        return peers.fetch(member, wanted, stream -> to.receive(asSnapshot, stream));
    }

    /// Moves a volume of this member to another pool or project.
    ///
    /// @param project the request's project, which may be restricted to certain pools
    public Operation move(String project, StoredVolume which, VolumePost wanted) {
        VolumeRules.checkName(wanted.name());
        demandUse(wanted.project());
        // a placeholder row reserves the target name against concurrent creation
        var reserved =
                insertIncomplete(
                        reader -> {
                            var found = moved(reader, which, wanted);
                            Projects.known(reader, project).demandPool(found.pool());
                            if (!wanted.project().isEmpty()) {
                                Projects.known(reader, wanted.project()).demandPool(found.pool());
                            }
                            return unfilled(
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
                                        // lock both, or recovery could take the placeholder for
                                        // abandoned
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
            Caller.demandUse(project);
        }
        var pool = wanted.pool().isEmpty() ? volume.pool() : wanted.pool();
        Volumes.demandPool(reader, pool);
        var moved = volume.at(pool, project, wanted.name());
        VolumesService.demandFree(reader, moved);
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
        events.publish(
                LifecycleEvent.of("storage-volume-renamed", moved.url(here.isClustered()))
                        .in(moved.project())
                        .with("old_name", which.name()));
    }

    /// Deletes the placeholder row, unless the moved volume has replaced it.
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
        var from = places.of(volume);
        var to = places.of(moved);
        // set aside first, so that no instance can write data that the copy would miss
        moves.setAside(held, from);
        if (!moved.pool().equals(volume.pool())) {
            moves.copy(
                    held,
                    from,
                    to,
                    unfinished(volume).stream().map(StoredVolumeSnapshot::name).toList(),
                    places.settings(moved),
                    places.copier());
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

    private void fill(StoredVolume volume, KeyedLocks.Job<RuntimeException> filling) {
        try {
            work.alone(
                    volume.id(),
                    held -> {
                        try {
                            filling.run(held);
                            database.change(reader ->
                                    VolumesRepository.whole(VolumesService.again(reader, volume)));
                        } catch (RuntimeException | InterruptedException e) {
                            undo(held, volume);
                            throw e;
                        }
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(500, "Interrupted");
        }
        events.publish(
                LifecycleEvent.of("storage-volume-created", volume.url(here.isClustered()))
                        .in(volume.project()));
    }

    private void undo(Held held, StoredVolume volume) {
        if (places.of(volume).has(PoolFeature.SHARED)) {
            // throws if another member has taken over, and may have given the name to a new volume
            var _ = database.readLatest(reader -> VolumesService.again(reader, volume));
        }
        places.incoming(volume).delete();
        moves.remove(
                held,
                places.of(volume),
                reader -> VolumesRepository.delete(VolumesService.again(reader, volume)));
    }

    /// Inserts the row of a volume that has no files yet, and returns it as stored.
    private StoredVolume insertIncomplete(
            Function<Reader, StoredVolume> drawing, Map<String, String> sourceConfig) {
        return insertIncomplete(drawing, sourceConfig, 0);
    }

    /// @param replaced the row ID of the volume that moves into the new row's place
    private StoredVolume insertIncomplete(
            Function<Reader, StoredVolume> drawing,
            Map<String, String> sourceConfig,
            long replaced) {
        var draft =
                database.decide(reader -> {
                    var drawn = drawing.apply(reader);
                    return new Decision<>(
                            Batch.builder()
                                    .add(MembersReader.staying(reader, drawn.member()))
                                    .add(
                                            VolumeRules.checkSize(
                                                    reader, sourceConfig, drawn, replaced))
                                    .add(VolumesRepository.insert(drawn))
                                    .build(),
                            drawn);
                });
        return database.readLatest(reader -> VolumesService.again(reader, draft));
    }

    private static StoredVolume demandRoom(Reader reader, StoredVolume draft) {
        VolumesService.demandFree(reader, draft);
        ProjectRoom.demand(reader, draft.project());
        return draft;
    }

    private StoredVolume draft(Reader reader, String pool, String project, NewVolume wanted) {
        Volumes.demandPool(reader, pool);
        Projects.known(reader, project).demandPool(pool);
        return unfilled(
                pool,
                Volumes.owner(reader, project),
                wanted.name(),
                wanted.description(),
                VolumeRules.withDefaults(reader, pool, wanted.config()));
    }

    /// Returns an unsaved, incomplete volume on this member.
    private StoredVolume unfilled(
            String pool,
            String owner,
            String name,
            String description,
            Map<String, String> config) {
        return new StoredVolume(
                0,
                pool,
                owner,
                name,
                here.id(),
                here.name(),
                description,
                config,
                time.instant(),
                List.of(),
                false,
                0,
                false);
    }

    /// Finds the volume that a request copies.
    StoredVolume source(String project, NewVolume.Source wanted) {
        var inProject = wanted.project().isEmpty() ? project : wanted.project();
        var name = wanted.name().split("/", 2)[0];
        var source =
                database.readLatest(reader -> {
                    Projects.known(reader, project).demandPool(wanted.pool());
                    var owner = Volumes.owner(reader, inProject);
                    // ignored on a standalone server, whose location can go by several names
                    var target = here.isClustered() ? wanted.location() : "";
                    var near =
                            target.isEmpty()
                                    ? Volumes.on(reader, here.id(), wanted.pool(), owner, name)
                                    : Optional.<StoredVolume>empty();
                    return near.orElseGet(
                            () -> Volumes.known(reader, wanted.pool(), owner, name, target));
                });
        var snapshot = snapshot(wanted);
        if (!snapshot.isEmpty()
                && source.snapshots().stream().noneMatch(one -> one.name().equals(snapshot))) {
            throw VolumeSnapshotsService.unknown();
        }
        return source;
    }

    /// Returns the name of the snapshot that a request copies; empty for the volume itself.
    static String snapshot(NewVolume.Source wanted) {
        var slash = wanted.name().indexOf('/');
        return slash < 0 ? "" : wanted.name().substring(slash + 1);
    }

    /// Returns the 400 error for a `POST` with an unsupported source type.
    public static ApiException unknownSource(String type) {
        return new ApiException(400, "Unknown source type \"%s\"".formatted(type));
    }
}
