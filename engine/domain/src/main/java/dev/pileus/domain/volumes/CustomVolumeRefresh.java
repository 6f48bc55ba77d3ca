package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.rules.DiskLimits;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.SnapshotFiles.Taking;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.DifferencePulls;
import dev.pileus.domain.transfer.DifferencePulls.FoundVolume;
import dev.pileus.domain.transfer.DifferencePulls.Origin;
import dev.pileus.domain.transfer.RefreshProcedure;
import dev.pileus.domain.transfer.RefreshTarget;
import dev.pileus.domain.transfer.SnapshotSelection.SnapshotIdentity;
import dev.pileus.domain.transfer.VolumeRefresh.RefreshSource;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Gives a custom volume of this member the files and snapshots of another one, for `storage volume
/// copy --refresh`. Its configuration stays. Thread-safe.
public final class CustomVolumeRefresh {
    private final Database database;
    private final ThisMember here;
    private final OperationsService operations;
    private final EventHub events;
    private final KeyedLocks work;
    private final CustomVolumes places;
    private final VolumeCopying copying;
    private final DifferencePulls pulls;
    private final RefreshProcedure<StoredVolumeSnapshot> procedure;

    public CustomVolumeRefresh(
            Database database,
            ThisMember here,
            OperationsService operations,
            EventHub events,
            KeyedLocks work,
            CustomVolumes places,
            VolumeCopying copying,
            DifferencePulls pulls) {
        this.database = database;
        this.here = here;
        this.operations = operations;
        this.events = events;
        this.work = work;
        this.places = places;
        this.copying = copying;
        this.pulls = pulls;
        this.procedure = new RefreshProcedure<>(pulls, work, this::target);
    }

    /// Lets other members pull this member's custom volumes as the source of a copy or refresh.
    public void offer() {
        pulls.offer(
                VolumeName.Kind.CUSTOM,
                work,
                row -> {
                    var volume = resident(row);
                    return new FoundVolume(
                            places.whole(volume),
                            volume.wholeSnapshots().stream()
                                    .collect(
                                            Collectors.toMap(
                                                    StoredVolumeSnapshot::id,
                                                    StoredVolumeSnapshot::name)),
                            places.freezer(volume));
                });
    }

    /// Starts an operation that copies a volume, or refreshes the copy if the request says so and
    /// this member has one.
    ///
    /// @throws ApiException 400 if an instance uses the volume to refresh, or it is its own source
    public Operation copy(String pool, String project, NewVolume wanted) {
        return existing(pool, project, wanted)
                .map(volume -> refreshing(volume, project, wanted.source()))
                .orElseGet(() -> copying.copy(pool, project, wanted));
    }

    /// Returns the volume of this member that a request refreshes; empty if it creates one.
    public Optional<StoredVolume> existing(String pool, String project, NewVolume wanted) {
        if (!wanted.source().refresh()) {
            return Optional.empty();
        }
        return database.readLatest(reader -> {
            Projects.known(reader, project).requirePool(pool);
            var owner = Volumes.owner(reader, project);
            ProjectRoom.require(reader, owner);
            return Volumes.on(reader, here.id(), pool, owner, wanted.name())
                    .filter(StoredVolume::whole);
        });
    }

    private Operation refreshing(StoredVolume volume, String project, NewVolume.Source wanted) {
        if (!wanted.project().isEmpty()) {
            Caller.requireUse(wanted.project());
        }
        var source = copying.source(project, wanted);
        if (source.id() == volume.id()) {
            throw new ApiException(400, "A storage volume cannot be refreshed from itself");
        }
        requireUnused(volume);
        return operations.start(
                BackgroundTask.of(
                                "Copying storage volume",
                                _ -> work.alone(volume.id(), held -> refresh(held, source, wanted)))
                        .in(volume.project())
                        .about("storage_volumes", volume.url(here.isClustered())));
    }

    /// Refreshes a volume of this member from another server, and returns when that is done.
    ///
    /// @param project the request's
    /// @param offered the source's snapshots; empty to leave the snapshots alone
    /// @throws ApiException 400 if an instance uses the volume, 403 if the project forbids
    ///   snapshots, 409 if the volume stays busy
    public void refreshFromOutside(
            String project,
            StoredVolume volume,
            Optional<List<VolumeSnapshot>> offered,
            boolean excludeOlder,
            RefreshSource source)
            throws InterruptedException {
        var rows = offered.map(all -> all.stream().map(VolumeCreation::imported).toList());
        if (!rows.orElse(List.of()).isEmpty()) {
            Restrictions.of(database.readLatest(reader -> Projects.known(reader, project)))
                    .checkSnapshots();
        }
        requireUnused(volume);
        var settings = places.settings(volume);
        var quota =
                database.read(reader ->
                        DiskLimits.importQuota(reader, volume.project(), volume.pool(), settings));
        procedure.fromOutside(volume.id(), rows, excludeOlder, source.within(quota));
    }

    private void requireUnused(StoredVolume volume) {
        if (!database.readLatest(reader -> VolumeUses.instances(reader, volume)).isEmpty()) {
            throw new ApiException(
                    400,
                    "Cannot refresh a custom volume that instances use: detach it first, also from stopped instances");
        }
    }

    private void refresh(Held held, StoredVolume source, NewVolume.Source wanted)
            throws InterruptedException {
        var snapshot = VolumeCopying.snapshot(wanted);
        var offered =
                Optional.of(source.wholeSnapshots())
                        .filter(_ -> !wanted.volumeOnly() && snapshot.isEmpty());
        var last =
                snapshot.isEmpty()
                        ? DifferencePulls.OWN_FILES
                        : VolumeSnapshotsService.known(source, snapshot).id();
        procedure.fromMember(
                held,
                offered,
                wanted.refreshExcludeOlder(),
                missing ->
                        new Origin(
                                source.member(),
                                VolumeName.Kind.CUSTOM,
                                source.id(),
                                missing.stream().map(StoredVolumeSnapshot::id).toList(),
                                last));
    }

    private Target target(long row) {
        return new Target(resident(row));
    }

    private StoredVolume resident(long row) {
        var volume = database.readLatest(reader -> VolumesService.latest(reader, row));
        if (!volume.whole() || volume.member() != here.id()) {
            throw Volumes.unknown();
        }
        return volume;
    }

    /// A custom volume as the target of a refresh. A snapshot's row is marked incomplete while its
    /// files are written, so that [VolumeRecovery] removes it after a crash.
    private final class Target implements RefreshTarget<StoredVolumeSnapshot> {
        private final StoredVolume volume;

        Target(StoredVolume volume) {
            this.volume = volume;
        }

        @Override
        public PoolVolume volume() {
            return places.of(volume);
        }

        @Override
        public List<StoredVolumeSnapshot> snapshots() {
            return volume.wholeSnapshots();
        }

        @Override
        public SnapshotIdentity identity(StoredVolumeSnapshot snapshot) {
            return new SnapshotIdentity(snapshot.name(), snapshot.createdAt());
        }

        @Override
        public void confirm() {
            requireUnused(volume);
        }

        @Override
        public void deleteSnapshot(StoredVolumeSnapshot snapshot) {
            new SnapshotFiles(volume())
                    .delete(
                            snapshot.name(),
                            () -> database.change(_ -> VolumesRepository.delete(snapshot)));
            publish("storage-volume-snapshot-deleted", snapshot.name());
        }

        @Override
        public void addSnapshot(StoredVolumeSnapshot snapshot, Taking take)
                throws InterruptedException {
            database.change(_ -> VolumesRepository.insert(volume, snapshot));
            new SnapshotFiles(volume()).add(snapshot.name(), take, () -> markComplete(snapshot));
            publish("storage-volume-snapshot-created", snapshot.name());
        }

        private void markComplete(StoredVolumeSnapshot snapshot) {
            database.change(reader ->
                    VolumesRepository.whole(
                            VolumesService.latest(reader, volume.id()).snapshots().stream()
                                    .filter(one -> one.name().equals(snapshot.name()))
                                    .findFirst()
                                    .orElseThrow(VolumeSnapshotsService::unknown)));
        }

        @Override
        public void publishUpdate() {
            events.publish(volume.event("storage-volume-updated", here));
        }

        private void publish(String action, String snapshot) {
            events.publish(
                    LifecycleEvent.of(action, volume.snapshotUrl(snapshot, here.isClustered()))
                            .in(volume.project()));
        }
    }
}
