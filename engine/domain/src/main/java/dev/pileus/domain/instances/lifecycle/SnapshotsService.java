package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.InstanceNames;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.InstanceRules;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.UnaryOperator;

/// Manages the snapshots of instances on this member. Errors are thrown as [ApiException].
/// Thread-safe.
public final class SnapshotsService {
    /// The time allowed for a clean shutdown before a restore kills the instance.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Database database;
    private final OperationsService operations;
    private final EventHub events;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final DeviceChecks checks;
    private final InstanceVolumes volumes;

    private final Clock time;

    private final VolumeMoves moves;
    private final SnapshotNames names = new SnapshotNames();

    public SnapshotsService(
            Database database,
            OperationsService operations,
            EventHub events,
            KeyedLocks work,
            InstanceRunner power,
            DeviceChecks checks,
            InstanceVolumes volumes,
            Clock time) {
        this.database = database;
        this.operations = operations;
        this.events = events;
        this.work = work;
        this.power = power;
        this.checks = checks;
        this.volumes = volumes;
        this.moves = new VolumeMoves(database);

        this.time = time;
    }

    /// Returns the instance's snapshots, oldest first.
    public List<InstanceSnapshot> list(StoredInstance instance) {
        return database.read(reader -> SnapshotsRepository.all(reader, instance)).stream()
                .map(StoredInstanceSnapshot::shown)
                .toList();
    }

    /// Returns the named snapshot.
    ///
    /// @throws ApiException 404 if it does not exist
    public InstanceSnapshot get(StoredInstance instance, String name) {
        return database.read(reader -> known(reader, instance, name)).shown();
    }

    /// Starts an operation that takes a snapshot. Where the pool has to copy the files, a running
    /// instance is frozen meanwhile.
    ///
    /// @throws ApiException 400 for an invalid name or a stateful snapshot, 403 if the project
    ///   forbids snapshots, 409 if the name is taken
    public Operation taking(StoredInstance instance, NewSnapshot wanted) {
        if (wanted.stateful()) {
            throw new ApiException(400, "Stateful snapshots are not supported by this server");
        }
        var manual = instance.setting(Expiry.MANUAL);
        var end = Expiry.chosen(wanted.expiresAt(), ZonedDateTime.now(time), manual);
        return begin(instance, new NewSnapshot(wanted.name(), false, end.orElse(null)));
    }

    /// Starts an operation that takes a snapshot for `snapshots.schedule`.
    public Operation takingScheduled(StoredInstance instance) {
        return begin(instance, new NewSnapshot("", false, null));
    }

    private Operation begin(StoredInstance instance, NewSnapshot wanted) {
        var project = database.read(reader -> Projects.known(reader, instance.project()));
        Restrictions.of(project).checkSnapshots();
        var name =
                wanted.name().isEmpty()
                        ? names.choose(instance, ZonedDateTime.now(time), () -> list(instance))
                        : wanted.name();
        try {
            return taking(instance, name, wanted);
        } catch (RuntimeException refused) {
            names.free(instance, name);
            throw refused;
        }
    }

    /// Takes a snapshot before an instance starts, if its `snapshots.schedule` includes `@startup`.
    /// The caller holds the instance's lock.
    public void takeAtStartup(StoredInstance instance) {
        if (!SnapshotSchedule.includesStartup(instance.setting("snapshots.schedule"))) {
            return;
        }
        var name = names.choose(instance, ZonedDateTime.now(time), () -> list(instance));
        try {
            Restrictions.of(database.read(reader -> Projects.known(reader, instance.project())))
                    .checkSnapshots();
            InstanceNames.checkSnapshot(name);
            take(instance, name, new NewSnapshot(name, false, null));
        } catch (InterruptedException e) {
            throw Interrupts.failure("The snapshot was interrupted");
        } finally {
            names.free(instance, name);
        }
    }

    private Operation taking(StoredInstance instance, String name, NewSnapshot wanted) {
        InstanceNames.checkSnapshot(name);
        database.read(reader -> {
            requireFree(reader, instance, name);
            ProjectRoom.require(reader, instance.project());
            return name;
        });
        return run(
                "Snapshotting instance",
                instance,
                name,
                (_, now) -> {
                    try {
                        take(now, name, wanted);
                    } finally {
                        names.free(instance, name);
                    }
                });
    }

    private void take(StoredInstance instance, String name, NewSnapshot wanted)
            throws InterruptedException {
        // Checks the name again: another snapshot may have taken it during the wait for the
        // instance lock.
        database.read(reader -> {
            requireFree(reader, instance, name);
            return name;
        });
        var volume = volumes.whole(instance);
        new SnapshotFiles(volume)
                .add(
                        name,
                        pending -> power.freezer(instance).snapshot(volume, pending),
                        () -> insert(instance, name, wanted));
        publish("instance-snapshot-created", instance, name);
    }

    private void insert(StoredInstance instance, String name, NewSnapshot wanted) {
        var now = time.instant();
        var usual = instance.setting("snapshots.expiry");
        var end =
                Expiry.chosen(wanted.expiresAt(), now.atZone(time.getZone()), usual)
                        .orElse(InstanceSnapshot.NEVER);
        database.change(reader -> {
            requireFree(reader, instance, name);
            return InstanceStatements.snapshot(
                    instance.id(), name, Instances.latest(reader, instance).own(), now, end);
        });
    }

    /// Changes a snapshot's expiry date.
    ///
    /// @param edit may throw to reject the update; runs again after a conflicting write
    public void expire(StoredInstance instance, String name, UnaryOperator<Instant> edit) {
        database.change(reader -> {
            var snapshot = known(reader, instance, name);
            return InstanceStatements.expire(snapshot, edit.apply(snapshot.expiresAt()));
        });
        publish("instance-snapshot-updated", instance, name);
    }

    /// Starts an operation that renames a snapshot.
    ///
    /// @throws ApiException 400 if the new name is invalid, 409 if it is taken, 404 if the snapshot
    ///   does not exist
    public Operation renaming(StoredInstance instance, String name, String newName) {
        InstanceNames.checkSnapshot(newName);
        database.read(reader -> {
            requireFree(reader, instance, newName);
            return known(reader, instance, name);
        });
        Job job = (held, now) -> rename(held, now, name, newName);
        return run("Renaming snapshot", instance, name, job);
    }

    private void rename(Held held, StoredInstance instance, String name, String newName) {
        var volume = volumes.of(instance);
        var snapshot = database.read(reader -> known(reader, instance, name));
        moves.renameSnapshot(
                held.snapshot(snapshot.id()),
                volume,
                name,
                newName,
                reader -> {
                    requireFree(reader, instance, newName);
                    return InstanceStatements.renameSnapshot(
                            known(reader, instance, name), newName);
                },
                reader ->
                        InstanceStatements.renameSnapshot(
                                SnapshotsRepository.latest(reader, instance, snapshot), name));
        events.publish(
                LifecycleEvent.of("instance-snapshot-renamed", instance.snapshotUrl(newName))
                        .in(instance.project())
                        .with("old_name", name));
    }

    /// Starts an operation that deletes a snapshot.
    ///
    /// @throws ApiException 404 if it does not exist
    public Operation deleting(StoredInstance instance, String name) {
        database.read(reader -> known(reader, instance, name));
        return run(
                "Deleting snapshot",
                instance,
                name,
                (_, now) -> delete(now, database.read(reader -> known(reader, now, name))));
    }

    /// Deletes all snapshots of an instance whose lock the caller holds.
    public void deleteAll(StoredInstance instance) {
        database.readLatest(reader -> SnapshotsRepository.all(reader, instance))
                .forEach(snapshot -> delete(instance, snapshot));
    }

    private void delete(StoredInstance instance, StoredInstanceSnapshot snapshot) {
        new SnapshotFiles(volumes.of(instance))
                .delete(
                        snapshot.name(),
                        () -> database.change(_ -> InstanceStatements.deleteSnapshot(snapshot)));
        publish("instance-snapshot-deleted", instance, snapshot.name());
    }

    /// Starts an operation that restores a snapshot. A running instance is stopped and started
    /// again.
    ///
    /// @param diskOnly whether the instance keeps its present keys, devices and profiles
    /// @throws ApiException 404 if the snapshot does not exist
    public Operation restoring(StoredInstance instance, String name, boolean diskOnly) {
        database.read(reader -> known(reader, instance, name));
        return run(
                "Restoring snapshot",
                instance,
                name,
                (held, now) -> restore(held, now, name, diskOnly));
    }

    private void restore(Held held, StoredInstance instance, String name, boolean diskOnly)
            throws InterruptedException {
        var snapshot = database.read(reader -> known(reader, instance, name));
        // Validates the snapshot's configuration before any file is changed.
        database.read(reader -> restored(reader, instance, snapshot, diskOnly));
        var volume = volumes.whole(instance);
        var incoming = volume.temporary(Purpose.INCOMING, instance.id());
        incoming.createFrom(volume, name, VolumeSettings.DEFAULT);
        var wasUp = power.power(instance).isUp();
        if (wasUp) {
            power.restarting(held);
        }
        power.end(held, instance, TIMEOUT);
        try {
            database.change(reader -> restored(reader, instance, snapshot, diskOnly));
        } catch (RuntimeException e) {
            incoming.delete();
            throw e;
        }
        // Renames the new volume to its `RESTORED` temporary name, so that recovery completes the
        // replacement if the daemon dies.
        var restored = volume.temporary(Purpose.RESTORED, instance.id());
        incoming.moveTo(restored);
        volume.replaceWith(restored);
        events.publish(instance.event("instance-restored").with("snapshot", name));
        if (wasUp) {
            power.start(held, database.read(reader -> Instances.latest(reader, instance)));
        }
    }

    private Batch restored(
            Reader reader,
            StoredInstance instance,
            StoredInstanceSnapshot snapshot,
            boolean diskOnly) {
        var now = Instances.latest(reader, instance);
        try {
            return diskOnly
                    ? InstanceStatements.filesReplaced(now)
                    : InstanceRules.forRestore(reader, checks, now, snapshot.content());
        } catch (ApiException e) {
            throw new ApiException(
                    e.status(), e.text() + ". To restore only the files, use --diskonly");
        }
    }

    /// Deletes the member's expired snapshots. Locked instances are skipped until the next run.
    void deleteExpired(long member) throws InterruptedException {
        for (var snapshot : database.read(reader -> expired(reader, member))) {
            work.<RuntimeException>unlessBusy(
                    snapshot.instance(), _ -> deleteIfExpired(member, snapshot.id()));
        }
    }

    /// Deletes a snapshot if it is still expired. Reloads it first, since it may have been renamed
    /// or its expiry extended after it was listed.
    private void deleteIfExpired(long member, long id) {
        database.readLatest(reader -> expired(reader, member)).stream()
                .filter(snapshot -> snapshot.id() == id)
                .forEach(snapshot ->
                        database.read(reader -> Instances.find(reader, snapshot.instance()))
                                .ifPresent(instance -> delete(instance, snapshot)));
    }

    private List<StoredInstanceSnapshot> expired(Reader reader, long member) {
        return SnapshotsRepository.expired(reader, member, time.instant());
    }

    private Operation run(String description, StoredInstance instance, String snapshot, Job job) {
        return operations.start(
                BackgroundTask.of(
                                description,
                                progress ->
                                        work.alone(
                                                instance.id(),
                                                held -> job.run(held, latest(instance))))
                        .in(instance.project())
                        .about("instances", instance.url())
                        .about("instances_snapshots", instance.snapshotUrl(snapshot)));
    }

    private StoredInstance latest(StoredInstance instance) {
        return database.read(reader -> Instances.latest(reader, instance));
    }

    /// The body of a snapshot operation, which runs under the instance's lock and receives the
    /// reloaded instance.
    @FunctionalInterface
    private interface Job {
        void run(Held held, StoredInstance now) throws InterruptedException;
    }

    private static StoredInstanceSnapshot known(
            Reader reader, StoredInstance instance, String name) {
        return SnapshotsRepository.find(reader, instance, name)
                .orElseThrow(() -> new ApiException(404, "Instance snapshot not found"));
    }

    private static void requireFree(Reader reader, StoredInstance instance, String name) {
        if (SnapshotsRepository.find(reader, instance, name).isPresent()) {
            throw new ApiException(
                    409, "Snapshot \"%s/%s\" already exists".formatted(instance.name(), name));
        }
    }

    private void publish(String action, StoredInstance instance, String snapshot) {
        events.publish(
                LifecycleEvent.of(action, instance.snapshotUrl(snapshot)).in(instance.project()));
    }
}
