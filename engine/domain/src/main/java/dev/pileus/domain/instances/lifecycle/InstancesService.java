package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.InstanceNames;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRemoval;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.instances.rules.DeviceChecks;
import dev.pileus.domain.instances.rules.InstanceRules;
import dev.pileus.domain.instances.rules.NicNames;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.storage.VolumeMoves;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Finds, updates, renames and deletes instances. Methods that touch the host must be called on the
/// instance's member. Errors are thrown as [ApiException]. Thread-safe.
public final class InstancesService {
    private final Database database;
    private final ThisMember here;
    private final OperationsService operations;
    private final EventHub events;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final DeviceChecks checks;
    private final InstanceVolumes volumes;
    private final VolumeMoves moves;
    private final Containers containers;
    private final InstanceRemoval removal;

    public InstancesService(
            Database database,
            ThisMember here,
            OperationsService operations,
            EventHub events,
            KeyedLocks work,
            InstanceRunner power,
            DeviceChecks checks,
            InstanceVolumes volumes,
            Containers containers,
            InstanceRemoval removal) {
        this.database = database;
        this.here = here;
        this.operations = operations;
        this.events = events;
        this.work = work;
        this.power = power;
        this.checks = checks;
        this.volumes = volumes;
        this.moves = new VolumeMoves(database);
        this.containers = containers;
        this.removal = removal;
    }

    /// Returns the stored instance.
    ///
    /// @throws ApiException 404 if it does not exist
    public StoredInstance find(String project, String name) {
        // the local replica may not have a newly created instance yet
        return database.read(reader -> Instances.find(reader, project, name))
                .orElseGet(() ->
                        database.readLatest(reader -> Instances.known(reader, project, name)));
    }

    /// Returns the MAC addresses of the NICs of a project's instances.
    public Set<String> hardwareAddresses(String project) {
        var addresses = new HashSet<String>();
        for (var instance : database.read(reader -> Instances.in(reader, project))) {
            instance.expandedDevices().values().stream()
                    .map(keys -> keys.getOrDefault("hwaddr", ""))
                    .forEach(addresses::add);
            instance.own()
                    .config()
                    .forEach((key, value) -> {
                        if (key.endsWith(".hwaddr")) {
                            addresses.add(value);
                        }
                    });
        }
        return addresses;
    }

    /// Returns whether the instance is located on this member.
    public boolean isHere(StoredInstance instance) {
        return instance.member() == here.id();
    }

    /// Rejects a request that the instance's member may not understand, since it runs an earlier
    /// release.
    ///
    /// @param apiExtensions the number of API extensions of the first release that understands it
    /// @throws ApiException 503
    public void requireRelease(StoredInstance instance, int apiExtensions) {
        var member = database.read(reader -> MembersReader.known(reader, instance.member()));
        if (member.version().apiExtensions() < apiExtensions) {
            throw new ApiException(
                    503, "Member \"%s\" must be upgraded first".formatted(member.name()));
        }
    }

    /// Updates description, configuration, devices and profiles, and applies them to a running
    /// instance. Reverts the update if it cannot be applied.
    ///
    /// @param edit may throw to reject the update; runs again after a conflicting write
    /// @throws ApiException 400 if the result is invalid, 403 if the project forbids it
    public void update(StoredInstance instance, UnaryOperator<InstanceUpdate> edit) {
        Interrupts.run(
                "The change",
                () -> work.alone(instance.id(), held -> change(held, instance, edit)));
        publish("instance-updated", instance.project(), instance.name());
    }

    private void change(Held held, StoredInstance instance, UnaryOperator<InstanceUpdate> edit) {
        power.adopt(held, database.read(reader -> Instances.latest(reader, instance)));
        var before = write(instance, edit, true);
        try {
            power.follow(held, database.read(reader -> Instances.latest(reader, instance)));
        } catch (ApiException e) {
            // the running instance cannot apply the change, so revert it
            write(instance, ignored -> before, false);
            power.follow(held, database.read(reader -> Instances.latest(reader, instance)));
            throw e;
        }
    }

    /// Validates and stores the edited instance.
    ///
    /// @param limited whether the project's database quota and the checks of a new schedule or size
    ///   apply; false when reverting
    /// @return the previous local configuration
    private InstanceUpdate write(
            StoredInstance instance, UnaryOperator<InstanceUpdate> edit, boolean limited) {
        return database.decide(reader -> {
            var now = Instances.latest(reader, instance);
            var edited = present(edit.apply(now.own()));
            var present = now.own().config();
            var wanted =
                    edited.withConfig(
                            Restrictions.withServerKeys(
                                    NicNames.keepHostNames(edited.config(), present), present));
            requireChangeable(now, wanted);
            if (limited) {
                SnapshotSchedule.checkChange(present, wanted.config());
                VolumeSizes.checkRootChange(now.expandedDevices(), wanted.devices());
                ProjectRoom.require(reader, now.project());
            }
            return new Decision<>(InstanceRules.forChange(reader, checks, now, wanted), now.own());
        });
    }

    /// Starts an operation that runs [#update].
    public Operation updating(StoredInstance instance, UnaryOperator<InstanceUpdate> edit) {
        // Runs the edit once as a trial, so that an invalid one fails the request instead of the
        // background operation.
        var _ = edit.apply(instance.own());
        return operations.start(
                BackgroundTask.of("Updating instance", progress -> update(instance, edit))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    private static void requireChangeable(StoredInstance now, InstanceUpdate wanted) {
        if (!wanted.architecture().isEmpty()
                && !wanted.architecture().equals(now.own().architecture())) {
            throw new ApiException(400, "The architecture of an instance cannot be changed");
        }
        if (wanted.stateful() != now.own().stateful()) {
            throw new ApiException(400, "Instances cannot be made stateful");
        }
    }

    private static InstanceUpdate present(InstanceUpdate wanted) {
        var devices = new TreeMap<String, Map<String, String>>();
        wanted.devices().forEach((name, keys) -> devices.put(name, Options.present(keys)));
        return new InstanceUpdate(
                wanted.architecture(),
                Options.present(wanted.config()),
                devices,
                wanted.ephemeral(),
                wanted.profiles(),
                wanted.stateful(),
                wanted.description(),
                "");
    }

    /// Starts an operation that renames the instance.
    ///
    /// @throws ApiException 400 if the name is invalid, 409 if it is taken
    public Operation renaming(StoredInstance instance, String name) {
        InstanceNames.check(name);
        database.read(reader -> {
            requireFree(reader, instance.project(), name);
            return name;
        });
        return operations.start(
                BackgroundTask.of(
                                "Renaming instance",
                                progress ->
                                        work.alone(
                                                instance.id(),
                                                held -> rename(held, instance, name)))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    /// Renames a stopped instance and its volume synchronously.
    ///
    /// @throws ApiException 400 if it is running, 409 if the name is taken
    public void rename(Held held, StoredInstance which, String name) {
        var instance = latest(which);
        if (power.power(instance).isUp()) {
            throw new ApiException(400, "Renaming of running instance not allowed");
        }
        var volume = volumes.of(instance);
        var handle = StoredInstance.handle(instance.project(), name);
        database.readLatest(reader -> {
            requireFree(reader, instance.project(), name);
            return name;
        });
        volume.sibling(handle).requireFree();
        moves.move(
                held,
                volume,
                volume.sibling(handle),
                reader -> renamed(reader, instance, name),
                reader ->
                        InstanceStatements.rename(
                                Instances.latest(reader, instance), instance.name()));
        containers.rename(instance.handle(), handle);
        events.publish(
                LifecycleEvent.of("instance-renamed", StoredInstance.url(instance.project(), name))
                        .in(instance.project())
                        .with("old_name", instance.name()));
    }

    /// Reloads the instance, which may have been renamed while the caller waited for its lock.
    ///
    /// @throws ApiException 404 if it is gone, or on another member
    public StoredInstance latest(StoredInstance instance) {
        return database.read(reader -> Instances.latest(reader, instance));
    }

    private static Batch renamed(Reader reader, StoredInstance instance, String name) {
        requireFree(reader, instance.project(), name);
        var now = Instances.latest(reader, instance);
        return Batch.builder()
                .add(InstanceStatements.rename(now, name))
                .add(InstanceStatements.renamed(now))
                .build();
    }

    static void requireFree(Reader reader, String project, String name) {
        if (Instances.find(reader, project, name).isPresent()) {
            throw new ApiException(409, "Name \"%s\" already in use".formatted(name));
        }
    }

    /// Starts an operation that deletes the instance.
    ///
    /// @throws ApiException 400 if it is running or `security.protection.delete` is set
    public Operation deleting(StoredInstance instance) {
        requireDeletable(instance);
        return operations.start(
                BackgroundTask.of(
                                "Deleting instance",
                                progress ->
                                        work.alone(
                                                instance.id(),
                                                held -> {
                                                    var now =
                                                            database.read(reader ->
                                                                    Instances.latest(
                                                                            reader, instance));
                                                    requireDeletable(now);
                                                    removal.remove(held, now);
                                                }))
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    /// Kills and deletes an instance synchronously, even if it is protected. Does nothing if it is
    /// gone, or has left its member or project.
    public void deleteByForce(StoredInstance instance) {
        try {
            work.alone(
                    instance.id(),
                    held -> {
                        var now =
                                database.readLatest(reader -> Instances.find(reader, instance.id()))
                                        .filter(found ->
                                                isHere(found)
                                                        && found.project()
                                                                .equals(instance.project()));
                        if (now.isPresent()) {
                            if (power.power(now.get()).isUp()) {
                                power.kill(held, now.get());
                                power.stopped(held, now.get(), false);
                            }
                            removal.remove(held, now.get());
                        }
                    });
        } catch (InterruptedException e) {
            throw Interrupts.failure("The deletion was interrupted");
        }
    }

    private void requireDeletable(StoredInstance instance) {
        if (power.power(instance).isUp()) {
            throw new ApiException(400, "Instance is running");
        }
        instance.requireUnprotected();
    }

    private void publish(String action, String project, String name) {
        events.publish(LifecycleEvent.of(action, StoredInstance.url(project, name)).in(project));
    }
}
