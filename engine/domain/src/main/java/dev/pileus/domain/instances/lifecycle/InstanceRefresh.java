package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.instances.rules.DiskLimits;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.projects.ProjectRoom;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Gives a stopped instance the files and snapshots of another one, for `copy --refresh`. The
/// client updates the configuration afterwards. Thread-safe.
public final class InstanceRefresh {
    private final Database database;
    private final ThisMember here;
    private final OperationsService operations;
    private final EventHub events;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceVolumes volumes;
    private final DifferencePulls pulls;
    private final RefreshProcedure<StoredInstanceSnapshot> procedure;

    public InstanceRefresh(
            Database database,
            ThisMember here,
            OperationsService operations,
            EventHub events,
            KeyedLocks work,
            InstanceRunner power,
            InstanceVolumes volumes,
            DifferencePulls pulls) {
        this.database = database;
        this.here = here;
        this.operations = operations;
        this.events = events;
        this.work = work;
        this.power = power;
        this.volumes = volumes;
        this.pulls = pulls;
        this.procedure = new RefreshProcedure<>(pulls, work, this::target);
    }

    /// Registers this member's instance volumes and their snapshots as sources from which members
    /// can pull differences for a refresh.
    public void offer() {
        pulls.offer(
                VolumeName.Kind.CONTAINER,
                work,
                row -> {
                    var instance = Instances.resident(database, here.id(), row);
                    return new FoundVolume(
                            volumes.whole(instance),
                            snapshots(instance).stream()
                                    .collect(
                                            Collectors.toMap(
                                                    StoredInstanceSnapshot::id,
                                                    StoredInstanceSnapshot::name)),
                            power.freezer(instance));
                });
    }

    /// Returns the existing instance that a creation request with `refresh` targets; empty if the
    /// request creates a new instance.
    ///
    /// @param target a member, `@GROUP`, or empty
    /// @throws ApiException 400 if the instance is on another member than the target
    public Optional<StoredInstance> refreshed(String project, NewInstance wanted, String target) {
        if (!wanted.source().refresh()
                || !Set.of("copy", "migration").contains(wanted.source().type())) {
            return Optional.empty();
        }
        var found = database.readLatest(reader -> Instances.find(reader, project, wanted.name()));
        if (found.isPresent()
                && !target.isEmpty()
                && !target.startsWith("@")
                && !target.equals(found.get().location())) {
            throw new ApiException(
                    400,
                    "Instance \"%s\" is on member \"%s\", and a refresh does not move it"
                            .formatted(wanted.name(), found.get().location()));
        }
        return found;
    }

    /// Starts an operation that refreshes an instance of this member.
    ///
    /// @throws ApiException 400 if it is running, protected or its own source, 404 if the source is
    ///   missing
    public Operation refreshing(
            StoredInstance instance, InstanceSource source, boolean allowInconsistent) {
        requireReplaceable(instance);
        var original = database.readLatest(reader -> original(reader, instance, source));
        return operations.start(
                BackgroundTask.of(
                                "Creating instance",
                                _ ->
                                        work.alone(
                                                instance.id(),
                                                held ->
                                                        refresh(
                                                                held,
                                                                original,
                                                                source,
                                                                allowInconsistent)))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    /// Refreshes an instance of this member from another server, and returns when that is done.
    ///
    /// @param offered the source's snapshots, validated; empty to leave the snapshots alone
    /// @throws ApiException 400 if it is running or protected, 409 if it stays busy
    public void refreshFromOutside(
            StoredInstance instance,
            Optional<List<StoredInstanceSnapshot>> offered,
            boolean excludeOlder,
            RefreshSource source)
            throws InterruptedException {
        database.readLatest(reader -> {
            ProjectRoom.require(reader, instance.project());
            return instance;
        });
        var settings = volumes.settings(instance);
        var pool = volumes.of(instance).pool();
        var quota =
                database.read(reader ->
                        DiskLimits.importQuota(reader, instance.project(), pool, settings));
        procedure.fromOutside(instance.id(), offered, excludeOlder, source.within(quota));
    }

    private static StoredInstance original(
            Reader reader, StoredInstance instance, InstanceSource source) {
        if (source.source().contains("/")) {
            throw new ApiException(400, "An instance cannot be refreshed from a snapshot");
        }
        ProjectRoom.require(reader, instance.project());
        var original =
                Instances.known(
                        reader,
                        source.project().isEmpty() ? instance.project() : source.project(),
                        source.source());
        if (original.id() == instance.id()) {
            throw new ApiException(400, "An instance cannot be refreshed from itself");
        }
        return original;
    }

    private void requireReplaceable(StoredInstance instance) {
        if (power.power(instance).isUp()) {
            throw new ApiException(400, "Instance must be stopped to be refreshed");
        }
        instance.requireUnprotected();
    }

    private void refresh(
            Held held, StoredInstance original, InstanceSource source, boolean allowInconsistent)
            throws InterruptedException {
        var offered = Optional.of(snapshots(original)).filter(_ -> !source.withoutSnapshots());
        procedure.fromMember(
                held,
                offered,
                source.refreshExcludeOlder(),
                missing ->
                        new Origin(
                                        original.member(),
                                        VolumeName.Kind.CONTAINER,
                                        original.id(),
                                        missing.stream().map(StoredInstanceSnapshot::id).toList(),
                                        DifferencePulls.OWN_FILES)
                                .allowingInconsistent(allowInconsistent));
    }

    private Target target(long row) {
        var instance = Instances.resident(database, here.id(), row);
        requireReplaceable(instance);
        return new Target(instance);
    }

    private List<StoredInstanceSnapshot> snapshots(StoredInstance instance) {
        return database.readLatest(reader -> SnapshotsRepository.all(reader, instance));
    }

    /// The instance that a refresh overwrites.
    private final class Target implements RefreshTarget<StoredInstanceSnapshot> {
        private final StoredInstance instance;
        private final PoolVolume volume;

        Target(StoredInstance instance) {
            this.instance = instance;
            this.volume = volumes.of(instance);
        }

        @Override
        public PoolVolume volume() {
            return volume;
        }

        @Override
        public List<StoredInstanceSnapshot> snapshots() {
            return InstanceRefresh.this.snapshots(instance);
        }

        @Override
        public SnapshotIdentity identity(StoredInstanceSnapshot snapshot) {
            return new SnapshotIdentity(snapshot.name(), snapshot.createdAt());
        }

        @Override
        public void confirm() {
            requireReplaceable(Instances.resident(database, here.id(), instance.id()));
            database.change(
                    reader -> InstanceStatements.filesReplaced(Instances.latest(reader, instance)));
        }

        @Override
        public void deleteSnapshot(StoredInstanceSnapshot snapshot) {
            new SnapshotFiles(volume)
                    .delete(
                            snapshot.name(),
                            () ->
                                    database.change(
                                            _ -> InstanceStatements.deleteSnapshot(snapshot)));
            publish("instance-snapshot-deleted", snapshot.name());
        }

        @Override
        public void addSnapshot(StoredInstanceSnapshot snapshot, Taking take)
                throws InterruptedException {
            var row =
                    InstanceStatements.snapshot(
                            instance.id(),
                            snapshot.name(),
                            snapshot.content(),
                            snapshot.createdAt(),
                            snapshot.expiresAt());
            new SnapshotFiles(volume).add(snapshot.name(), take, () -> database.change(_ -> row));
            publish("instance-snapshot-created", snapshot.name());
        }

        @Override
        public void publishUpdate() {
            events.publish(instance.event("instance-updated"));
        }

        private void publish(String action, String snapshot) {
            events.publish(
                    LifecycleEvent.of(action, instance.snapshotUrl(snapshot))
                            .in(instance.project()));
        }
    }
}
