package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.InstanceNames;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.InstanceRules;
import dev.pileus.domain.instances.rules.NicNames;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeMoves;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/// Gives a stopped instance on this member another project, name, storage pool or configuration,
/// all in one write. Thread-safe.
public final class InstanceRelocation {
    private final Database database;
    private final DeviceChecks checks;
    private final InstanceVolumes volumes;
    private final VolumeMoves moves;
    private final Containers containers;
    private final EventHub events;

    public InstanceRelocation(
            Database database,
            DeviceChecks checks,
            InstanceVolumes volumes,
            Containers containers,
            EventHub events) {
        this.database = database;
        this.checks = checks;
        this.volumes = volumes;
        this.moves = new VolumeMoves(database);
        this.containers = containers;
        this.events = events;
    }

    /// Validates a move request and returns the instance as it would be afterwards, without
    /// changing anything.
    ///
    /// @param staying false if the instance goes to another member afterwards, so that this member
    ///   need not have the sources of its disks
    /// @throws ApiException 400 if the result is invalid, 403 if the project or the caller's trust
    ///   forbids it, 404 if the project does not exist, 409 if the name is taken
    public StoredInstance plan(StoredInstance instance, InstancePost wanted, boolean staying) {
        return database.readLatest(
                        reader -> plan(reader, Instances.latest(reader, instance), wanted, staying))
                .result();
    }

    /// Applies the requested project, name, storage pool and configuration to the instance. If the
    /// pool changes, the volume in the old pool is deleted last.
    ///
    /// @return the instance afterwards
    public StoredInstance move(
            Held held, StoredInstance instance, InstancePost wanted, boolean staying)
            throws InterruptedException {
        var planned = plan(instance, wanted, staying);
        if (!differ(instance, planned)) {
            return instance;
        }
        return apply(
                held,
                instance,
                planned,
                reader -> {
                    var plan = plan(reader, Instances.latest(reader, instance), wanted, staying);
                    if (!pool(plan.result()).equals(pool(planned))) {
                        throw new ApiException(409, "The root disk was changed during the move");
                    }
                    return plan.batch();
                });
    }

    /// Reverts a [#move], restoring the instance's original project, name, storage pool and
    /// configuration.
    public void moveBack(Held held, StoredInstance moved, StoredInstance original)
            throws InterruptedException {
        if (differ(moved, original)) {
            apply(held, moved, original, reader -> restored(reader, original));
        }
    }

    /// Returns whether two versions of an instance differ in project, name or local configuration.
    public static boolean differ(StoredInstance one, StoredInstance other) {
        return !one.handle().equals(other.handle()) || !one.own().equals(other.own());
    }

    private StoredInstance apply(
            Held held, StoredInstance from, StoredInstance to, Function<Reader, Batch> change)
            throws InterruptedException {
        var source = volumes.whole(from);
        var target = volumes.of(to);
        if (source.equals(target)) {
            database.change(change);
        } else {
            target.requireFree();
            if (!pool(from).equals(pool(to))) {
                var snapshots =
                        database.read(reader -> SnapshotsRepository.all(reader, from)).stream()
                                .map(StoredInstanceSnapshot::name)
                                .toList();
                new SnapshotFiles(source).requireOnly(snapshots);
                moves.copy(held, source, target, snapshots, volumes.settings(to), volumes.copier());
            }
            moves.move(held, source, target, change, reader -> restored(reader, from));
        }
        if (!from.handle().equals(to.handle())) {
            containers.rename(from.handle(), to.handle());
        }
        publish(from, to);
        return database.readLatest(reader -> Instances.latestInAnyProject(reader, from));
    }

    private Plan plan(Reader reader, StoredInstance now, InstancePost wanted, boolean staying) {
        var name = wanted.name().isEmpty() ? now.name() : wanted.name();
        var projectName = wanted.project().isEmpty() ? now.project() : wanted.project();
        Caller.requireUse(projectName);
        var project = Projects.known(reader, projectName);
        var own = overridden(now.own(), wanted);
        SnapshotSchedule.checkChange(now.own().config(), own.config());
        VolumeSizes.checkRootChange(now.expandedDevices(), own.devices());
        var renamed = !StoredInstance.handle(projectName, name).equals(now.handle());
        var pool = wanted.pool().isEmpty() ? requestedPool(now, wanted) : wanted.pool();
        if (!renamed && own.equals(now.own()) && pool.equals(pool(now))) {
            return new Plan(now, Batch.empty());
        }
        if (renamed) {
            InstanceNames.check(name);
            InstancesService.requireFree(reader, projectName, name);
        }
        requirePool(reader, now, pool);
        ProjectRoom.require(reader, projectName);
        var checked = InstanceRules.forMove(reader, checks, now, project, own, pool);
        var result = now.relocated(projectName, name, checked.own(), checked.expansion());
        var batch =
                Batch.builder()
                        .add(project.claimRoom())
                        .add(staying ? claimDisks(reader, now, result) : Batch.empty())
                        .add(
                                InstanceStatements.relocate(
                                        now, project.id(), result, checked.profiles()))
                        .add(
                                name.equals(now.name())
                                        ? Batch.empty()
                                        : InstanceStatements.renamed(now));
        return new Plan(result, batch.build());
    }

    /// Applies the request's keys and devices on top of the present ones, and replaces the
    /// profiles.
    private static InstanceUpdate overridden(InstanceUpdate present, InstancePost wanted) {
        var config = new TreeMap<>(present.config());
        if (wanted.config() != null) {
            config.putAll(wanted.config());
        }
        var devices = new TreeMap<>(present.devices());
        if (wanted.devices() != null) {
            wanted.devices().forEach((name, keys) -> devices.put(name, Options.present(keys)));
        }
        return new InstanceUpdate(
                present.architecture(),
                Restrictions.withServerKeys(
                        NicNames.keepHostNames(Options.present(config), present.config()),
                        present.config()),
                devices,
                present.ephemeral(),
                Objects.requireNonNullElse(wanted.profiles(), present.profiles()),
                present.stateful(),
                present.description(),
                present.restore());
    }

    /// Returns the pool of the root disk in the request's devices, or else the instance's current
    /// pool: a change of profiles alone does not move the volume.
    private static String requestedPool(StoredInstance now, InstancePost wanted) {
        var devices = wanted.devices();
        return devices == null || InstanceVolumes.rootDevice(devices).isEmpty()
                ? pool(now)
                : InstanceVolumes.rootPool(devices);
    }

    /// Checks the sources of the added or changed disks, or of all disks if the project changes,
    /// and returns the statements that guard their custom volumes against concurrent deletion.
    private Batch claimDisks(Reader reader, StoredInstance now, StoredInstance result) {
        var expansion = new Expansion(result.expandedConfig(), result.expandedDevices());
        var before = now.project().equals(result.project()) ? now : result.reference();
        checks.checkHere(before, expansion);
        return DeviceChecks.claimVolumes(reader, before, expansion);
    }

    private static void requirePool(Reader reader, StoredInstance instance, String pool) {
        if (!Instances.pools(reader, instance.member()).contains(pool)) {
            throw new ApiException(
                    400,
                    "There is no storage pool \"%s\" that is ready on this member".formatted(pool));
        }
    }

    private static Batch restored(Reader reader, StoredInstance original) {
        var project = Projects.known(reader, original.project());
        return InstanceStatements.relocate(
                Instances.latestInAnyProject(reader, original),
                project.id(),
                original,
                InstanceRules.profiles(reader, project, original.own().profiles()));
    }

    /// Publishes the lifecycle events of a move. A change of project is reported as a deletion and
    /// a creation, since a listener may see only one of the two projects.
    private void publish(StoredInstance from, StoredInstance to) {
        if (!from.project().equals(to.project())) {
            events.publish(from.event("instance-deleted"));
            events.publish(
                    to.event("instance-created")
                            .with("type", to.type())
                            .with("location", to.location())
                            .with("storage-pool", pool(to)));
        } else if (!from.name().equals(to.name())) {
            events.publish(to.event("instance-renamed").with("old_name", from.name()));
        } else {
            events.publish(to.event("instance-updated"));
        }
    }

    private static String pool(StoredInstance instance) {
        return InstanceVolumes.rootPool(instance.expandedDevices());
    }

    /// The instance after a move, and the batch that stores it.
    private record Plan(StoredInstance result, Batch batch) {}
}
