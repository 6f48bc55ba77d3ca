package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.DifferencePulls;
import dev.pileus.domain.transfer.DifferencePulls.Origin;
import dev.pileus.domain.transfer.DifferencePulls.Puller;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates custom volumes on this member as copies from any member. Thread-safe.
public final class VolumeCopying {
    private final Database database;
    private final ThisMember here;
    private final IncompleteVolumes incomplete;
    private final CustomVolumes places;
    private final KeyedLocks work;
    private final VolumeSender sender;
    private final Peers peers;
    private final Puller puller;
    private final OperationsService operations;

    public VolumeCopying(
            Database database,
            ThisMember here,
            IncompleteVolumes incomplete,
            CustomVolumes places,
            KeyedLocks work,
            VolumeSender sender,
            Peers peers,
            Puller puller,
            OperationsService operations) {
        this.database = database;
        this.here = here;
        this.incomplete = incomplete;
        this.places = places;
        this.work = work;
        this.sender = sender;
        this.peers = peers;
        this.puller = puller;
        this.operations = operations;
    }

    /// Starts an operation that copies a volume, or one of its snapshots, to a new volume on this
    /// member.
    public Operation copy(String pool, String project, NewVolume wanted) {
        VolumeRules.check(wanted);
        if (!wanted.source().project().isEmpty()) {
            Caller.requireUse(wanted.source().project());
        }
        var source = source(project, wanted.source());

        var snapshot = snapshot(wanted.source());
        var stored =
                snapshot.isEmpty()
                        ? source.config()
                        : VolumeSnapshotsService.known(source, snapshot).config();
        SnapshotSchedule.checkChange(stored, wanted.config());
        VolumeSizes.checkChange("size", stored, wanted.config());
        var volume =
                incomplete.insert(
                        reader -> {
                            var draft = incomplete.draft(reader, pool, project, wanted);
                            var all = snapshot.isEmpty() && !wanted.source().volumeOnly();
                            return IncompleteVolumes.requireRoom(
                                    reader, all ? draft.with(unfinished(source)) : draft);
                        },
                        source.config());
        return operations.start(
                BackgroundTask.of(
                                "Copying storage volume",
                                progress ->
                                        incomplete.fill(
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
        return source.wholeSnapshots().stream().map(StoredVolumeSnapshot::unfinished).toList();
    }

    private void copyFiles(StoredVolume source, String snapshot, StoredVolume volume)
            throws InterruptedException {
        // Copies under a temporary name, so that no instance can plant a symlink while root is
        // still writing.
        var staged = places.incoming(volume);
        var samePool = source.member() == here.id() && source.pool().equals(volume.pool());
        var clones =
                samePool
                        && staged.has(PoolFeature.COPY_ON_WRITE)
                        && (volume.snapshots().isEmpty() || staged.hasSubvolumes());
        // Pulls a volume in use unless it is cloned, since the source's member then freezes its
        // writers.
        var inUse =
                snapshot.isEmpty()
                        && !database.read(reader -> VolumeUses.instances(reader, source)).isEmpty();
        if ((inUse && !clones)
                || (!samePool && staged.needsDifferences(!volume.snapshots().isEmpty()))) {
            pullDifferences(source, snapshot, volume, staged);
        } else {
            var freezer =
                    inUse ? places.freezer(source).unlessAtomic(places.of(source)) : Freezer.NONE;
            freezer.whileFrozen(() -> copyWhole(source, snapshot, volume, staged));
        }
    }

    private void copyWhole(
            StoredVolume source, String snapshot, StoredVolume volume, PoolVolume staged)
            throws InterruptedException {
        if (source.member() == here.id() && volume.snapshots().isEmpty()) {
            var from =
                    sender.find(VolumeSender.Read.of(source, snapshot))
                            .orElseThrow(Volumes::unknown);
            staged.createFrom(from.volume(), from.snapshot(), places.settings(volume));
        } else {
            staged.create(places.settings(volume));
            for (var brought : volume.snapshots()) {
                if (!copyPart(source, brought.name(), staged, brought.name())) {
                    // Drops the snapshot's row: its source expired or was deleted before it could
                    // be copied.
                    database.change(reader -> VolumesRepository.delete(brought));
                }
            }
            if (!copyPart(source, snapshot, staged, VolumeDriver.CURRENT)) {
                throw Volumes.unknown();
            }
        }
    }

    private void pullDifferences(
            StoredVolume source, String snapshot, StoredVolume volume, PoolVolume staged)
            throws InterruptedException {
        var names = volume.snapshots().stream().map(StoredVolumeSnapshot::name).toList();
        var parts =
                Stream.concat(
                        names.stream().map(name -> VolumeSnapshotsService.known(source, name).id()),
                        Stream.of(
                                snapshot.isEmpty()
                                        ? DifferencePulls.OWN_FILES
                                        : VolumeSnapshotsService.known(source, snapshot).id()));
        staged.createToFill(places.settings(volume));
        var sourceUsage =
                puller.pull(
                        new Origin(
                                source.member(),
                                VolumeName.Kind.CUSTOM,
                                source.id(),
                                parts.toList()),
                        staged,
                        names);
        staged.filled(places.settings(volume), sourceUsage);
    }

    /// Copies one snapshot, or the current files, of a source volume on any member.
    ///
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

    /// Finds the volume that a request copies.
    StoredVolume source(String project, NewVolume.Source wanted) {
        var inProject = wanted.project().isEmpty() ? project : wanted.project();
        var name = wanted.name().split("/", 2)[0];
        var source =
                database.readLatest(reader -> {
                    Projects.known(reader, project).requirePool(wanted.pool());
                    var owner = Volumes.owner(reader, inProject);
                    // Ignores the request's source `location` on a standalone server: there is only
                    // one member, and clients may name it in several ways, such as `none`.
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
}
