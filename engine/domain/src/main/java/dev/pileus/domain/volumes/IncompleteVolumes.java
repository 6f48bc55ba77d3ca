package dev.pileus.domain.volumes;

import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.rules.DiskLimits;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.ImportQuota;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeMoves;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Stores the rows of this member's custom volumes that have no files yet. A row reserves the name,
/// and is deleted again if the files cannot be created. Thread-safe.
public final class IncompleteVolumes {
    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final KeyedLocks work;
    private final EventHub events;
    private final InstantSource time;
    private final VolumeMoves moves;

    public IncompleteVolumes(
            Database database,
            ThisMember here,
            CustomVolumes places,
            KeyedLocks work,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.work = work;
        this.events = events;
        this.time = time;
        this.moves = new VolumeMoves(database);
    }

    /// Creates a new volume's files under its lock and marks it complete. On failure, deletes the
    /// row and the files that were created.
    ///
    /// @param filling creates the [CustomVolumes#incoming] volume
    void fill(StoredVolume volume, KeyedLocks.Job<RuntimeException> filling) {
        work.aloneOrFail(volume.id(), held -> fill(held, volume, filling));
        events.publish(volume.event("storage-volume-created", here));
    }

    private void fill(Held held, StoredVolume volume, KeyedLocks.Job<RuntimeException> filling)
            throws InterruptedException {
        var placed = false;
        try {
            var files = places.of(volume);
            UnknownData.keepPredecessors(held.row(), files);
            files.requireFree();
            filling.run(held);
            places.incoming(volume).moveTo(files);
            placed = true;
            database.change(
                    reader -> VolumesRepository.whole(VolumesService.again(reader, volume)));
        } catch (RuntimeException | InterruptedException e) {
            undo(held, volume, placed);
            throw e;
        }
    }

    /// Deletes a volume whose creation has failed.
    ///
    /// @param placed whether the files under its name are those of this creation
    private void undo(Held held, StoredVolume volume, boolean placed) {
        if (places.of(volume).has(PoolFeature.SHARED)) {
            // Aborts the cleanup if another member has taken the volume over, since the name may
            // belong to a new volume by then.
            var _ = database.readLatest(reader -> VolumesService.again(reader, volume));
        }
        places.incoming(volume).delete();
        Function<Reader, Batch> deletion =
                reader -> VolumesRepository.delete(VolumesService.again(reader, volume));
        if (placed) {
            moves.remove(held, places.of(volume), _ -> true, deletion);
        } else {
            database.change(deletion);
        }
    }

    /// Inserts the row of a volume that has no files yet, and returns it as stored.
    StoredVolume insert(Function<Reader, StoredVolume> drawing, Map<String, String> sourceConfig) {
        return insert(drawing, sourceConfig, 0);
    }

    /// Checks the size against the pool and the project's limits, inserts the row of a volume that
    /// has no files yet, and returns it as stored.
    ///
    /// @param replaced the row ID of the volume being moved, if the new row only reserves its
    ///   target name, so that its size is not counted twice; otherwise 0
    StoredVolume insert(
            Function<Reader, StoredVolume> drawing,
            Map<String, String> sourceConfig,
            long replaced) {
        // Opens the pool first: without it, the row of a failed volume could not be removed.
        var _ = places.of(database.readLatest(drawing::apply));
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

    ImportQuota importQuota(StoredVolume volume) {
        var settings = places.settings(volume);
        return database.read(reader ->
                DiskLimits.importQuota(reader, volume.project(), volume.pool(), settings));
    }

    static StoredVolume requireRoom(Reader reader, StoredVolume draft) {
        VolumesService.requireFree(reader, draft);
        ProjectRoom.require(reader, draft.project());
        return draft;
    }

    StoredVolume draft(Reader reader, String pool, String project, NewVolume wanted) {
        Volumes.requirePool(reader, pool);
        Projects.known(reader, project).requirePool(pool);
        return unfilled(
                pool,
                Volumes.owner(reader, project),
                wanted.name(),
                wanted.description(),
                VolumeRules.withDefaults(reader, pool, wanted.config()));
    }

    /// Returns an unsaved, incomplete volume on this member.
    StoredVolume unfilled(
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
}
