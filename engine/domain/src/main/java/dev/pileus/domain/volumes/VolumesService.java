package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.VolumeState;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.storage.PoolDefaults;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Manages custom volumes (contract 13.4). Names are unique per member, and in the cluster on a
/// shared pool; calls that change files must be made on the member that stores them. Methods take
/// the request's project and resolve the project that owns its volumes. Refusals are
/// [ApiException]s. Safe for use by many threads.
public final class VolumesService {
    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final VolumeMoves moves;
    private final KeyedLocks work;
    private final EventHub events;

    public VolumesService(
            Database database,
            ThisMember here,
            CustomVolumes places,
            KeyedLocks work,
            EventHub events) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.moves = new VolumeMoves(database);
        this.work = work;
        this.events = events;
    }

    /// Returns the volumes of a pool for a project: the root volumes of its instances, then the
    /// custom volumes visible in it, sorted by name and member.
    ///
    /// @param target a member's name; empty for all members
    public List<StorageVolume> list(String pool, String project, String target) {
        return database.read(reader -> {
            Volumes.requirePool(reader, pool);
            var owner = Volumes.owner(reader, project);
            return VolumeLists.of(
                    reader,
                    pool,
                    target,
                    volume -> volume.project().equals(owner),
                    instance -> instance.project().equals(project));
        });
    }

    /// Returns the volumes of a pool in all projects.
    public List<StorageVolume> listAll(String pool, String target) {
        return database.read(reader -> {
            Volumes.requirePool(reader, pool);
            return VolumeLists.of(reader, pool, target, volume -> true, instance -> true);
        });
    }

    /// Returns the project that owns the volumes visible in a project: itself, or the default one.
    public String owner(String project) {
        return database.read(reader -> Volumes.owner(reader, project));
    }

    /// Returns a custom volume with its snapshots.
    ///
    /// @param target a member's name; empty if none was given
    /// @throws ApiException 404 if there is none, 400 if several match or it is still being created
    public StoredVolume find(String pool, String project, String name, String target) {
        return database.read(reader -> known(reader, pool, project, name, target));
    }

    /// Returns the complete custom volumes that this member manages: those on its local pools, and
    /// those on shared pools that are currently assigned to it.
    public List<StoredVolume> local() {
        return database.read(Volumes::all).stream()
                .filter(StoredVolume::whole)
                .filter(this::isHere)
                .toList();
    }

    /// Finds a custom volume if its pool is shared.
    public Optional<StoredVolume> findShared(String pool, String project, String name) {
        return database
                .read(reader -> Volumes.named(reader, pool, Volumes.owner(reader, project), name))
                .stream()
                .filter(StoredVolume::shared)
                .findFirst();
    }

    public boolean isHere(StoredVolume volume) {
        return volume.member() == here.id();
    }

    public String url(StoredVolume volume) {
        return volume.url(here.isClustered());
    }

    /// Returns the API URL of a volume from a listing.
    public String url(String pool, StorageVolume volume) {
        var url =
                Urls.in(
                        volume.project(),
                        "storage-pools",
                        pool,
                        "volumes",
                        volume.type(),
                        volume.name());
        return here.isClustered() && !volume.location().isEmpty()
                ? StoredVolume.targeted(url, volume.location())
                : url;
    }

    /// Returns the API URL of a snapshot from a listing, where it is named `VOLUME/SNAPSHOT`.
    public String url(StoredVolume volume, VolumeSnapshot snapshot) {
        return volume.snapshotUrl(
                snapshot.name().substring(volume.name().length() + 1), here.isClustered());
    }

    /// Returns the API representation of a volume, including the objects that use it.
    public StorageVolume show(StoredVolume volume) {
        return database.read(reader -> volume.shown(VolumeUses.urls(reader, volume)));
    }

    /// Changes a custom volume's description and config. A new `size` must be set on the volume's
    /// member.
    ///
    /// @param edit may throw to refuse; called again after a concurrent change
    public void update(StoredVolume which, UnaryOperator<ConfigUpdate> edit) {
        var trial = database.readLatest(reader -> change(reader, which, edit));
        if (trial.resizes() && places.of(which).has(PoolFeature.QUOTAS)) {
            work.aloneOrFail(which.id(), _ -> resize(which, edit));
        } else {
            database.change(reader -> change(reader, which, edit).batch());
        }
        publish("storage-volume-updated", which);
    }

    /// Returns whether the volume's pool can limit its size.
    public boolean hasQuota(StoredVolume volume) {
        return database.read(reader -> PoolDefaults.of(reader, volume.pool())).hasQuotas();
    }

    /// Resizes the volume before storing its config, so that the database never has a size that the
    /// driver refused.
    private void resize(StoredVolume which, UnaryOperator<ConfigUpdate> edit) {
        var change = database.readLatest(reader -> change(reader, which, edit));
        places.of(which).resize(places.settings(change.after()).size());
        try {
            database.change(reader -> change(reader, which, edit).batch());
        } catch (ApiException refused) {
            places.of(which).resize(places.settings(change.before()).size());
            throw refused;
        }
    }

    private static Change change(
            Reader reader, StoredVolume which, UnaryOperator<ConfigUpdate> edit) {
        var volume = again(reader, which);
        var wanted =
                edit.apply(new ConfigUpdate(volume.description(), new TreeMap<>(volume.config())));
        var after = volume.configured(Options.present(wanted.config()));
        VolumeRules.check(volume.name(), after.config());
        SnapshotSchedule.checkChange(volume.config(), after.config());
        VolumeSizes.checkChange("size", volume.config(), after.config());
        ProjectRoom.require(reader, volume.project());
        return new Change(
                volume,
                after,
                Batch.builder()
                        .add(VolumeRules.checkSize(reader, volume.config(), after, volume.id()))
                        .add(VolumesRepository.update(volume, wanted.description(), after.config()))
                        .build());
    }

    private record Change(StoredVolume before, StoredVolume after, Batch batch) {
        boolean resizes() {
            return !Objects.equals(before.config().get("size"), after.config().get("size"));
        }
    }

    /// Returns the space that a volume of this member uses. A pool without quotas reports none,
    /// since it would have to walk all files.
    public VolumeState state(StoredVolume volume) {
        if (!hasQuota(volume)) {
            return new VolumeState(null);
        }
        var usage = places.of(volume).usage(VolumeDriver.CURRENT);
        return new VolumeState(new VolumeState.Usage(usage.used(), usage.total()));
    }

    /// Renames a volume of this member.
    ///
    /// @throws ApiException 400 if it is in use or the name is invalid, 409 if the name is taken
    public StoredVolume rename(StoredVolume which, String newName) {
        VolumeRules.checkName(newName);
        work.aloneOrFail(which.id(), held -> renameAlone(held, which, newName));
        return which.at(which.pool(), which.project(), newName);
    }

    private void renameAlone(Held held, StoredVolume which, String newName) {
        var wanted = which.at(which.pool(), which.project(), newName);
        database.readLatest(reader -> {
            requireFree(reader, wanted);
            return unused(reader, which);
        });
        places.of(wanted).requireFree();
        moves.move(
                held,
                places.of(which),
                places.of(wanted),
                reader -> {
                    var volume = unused(reader, which);
                    requireFree(reader, wanted);
                    return VolumesRepository.move(volume, wanted);
                },
                reader -> VolumesRepository.move(latest(reader, which), which));
        events.publish(wanted.event("storage-volume-renamed", here).with("old_name", which.name()));
    }

    /// Deletes a volume of this member, with the snapshots that the database lists.
    ///
    /// @throws ApiException 400 if it is in use
    public void delete(StoredVolume which) {
        work.aloneOrFail(which.id(), held -> deleteAlone(held, which));
        work.forget(which.id());
    }

    private void deleteAlone(Held held, StoredVolume which) {
        var gone = database.readLatest(reader -> unused(reader, which));
        var known = gone.wholeSnapshots().stream().map(StoredVolumeSnapshot::name).toList();
        moves.remove(
                held,
                places.of(gone),
                known::contains,
                reader -> VolumesRepository.delete(unused(reader, gone)));
        publish("storage-volume-deleted", gone);
    }

    static void requireFree(Reader reader, StoredVolume wanted) {
        if (Volumes.on(reader, wanted.member(), wanted.pool(), wanted.project(), wanted.name())
                .isPresent()) {
            throw new ApiException(409, "Volume by that name already exists");
        }
    }

    /// Reloads a volume by name; 404 if it is gone, or another volume has taken the name; 409 if it
    /// is on a shared pool and another member has taken it over.
    ///
    /// @param which the volume as read earlier; if it is a new one with id 0, any volume of its
    ///   name matches
    static StoredVolume again(Reader reader, StoredVolume which) {
        return Volumes.on(reader, which.member(), which.pool(), which.project(), which.name())
                .filter(found -> which.id() == 0 || which.id() == found.id())
                .map(found -> Volumes.heldBy(which.member(), found))
                .orElseThrow(Volumes::unknown);
    }

    /// Reloads a volume by id, even if it has been renamed. A new volume, whose id is still 0, is
    /// looked up by name instead.
    static StoredVolume latest(Reader reader, StoredVolume which) {
        if (which.id() == 0) {
            return again(reader, which);
        }
        return Volumes.heldBy(which.member(), latest(reader, which.id()));
    }

    /// Returns the custom volume with this row ID.
    ///
    /// @throws ApiException 404 if there is none
    static StoredVolume latest(Reader reader, long id) {
        return Volumes.all(reader).stream()
                .filter(found -> found.id() == id)
                .findFirst()
                .orElseThrow(Volumes::unknown);
    }

    static StoredVolume unused(Reader reader, StoredVolume which) {
        var volume = again(reader, which);
        if (!VolumeUses.urls(reader, volume).isEmpty()) {
            throw new ApiException(
                    400,
                    "The storage volume is still in use: detach it first, also from stopped instances and profiles");
        }
        return volume;
    }

    private static StoredVolume known(
            Reader reader, String pool, String project, String name, String target) {
        return Volumes.known(reader, pool, Volumes.owner(reader, project), name, target);
    }

    private void publish(String action, StoredVolume volume) {
        events.publish(volume.event(action, here));
    }
}
