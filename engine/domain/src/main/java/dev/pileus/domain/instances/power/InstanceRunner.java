package dev.pileus.domain.instances.power;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.Containers.LiveDevices;
import dev.pileus.domain.instances.ImageTemplates;
import dev.pileus.domain.instances.InstanceFreezer;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolume;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.InstancesRepository;
import dev.pileus.domain.instances.PowerState;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.rules.BridgedNics;
import dev.pileus.domain.instances.rules.NicNames;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.Freezer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Starts, stops and freezes instances on this member, and records their last power state. Methods
/// that take a `Held` require the instance's lock. Thread-safe.
public final class InstanceRunner {
    private static final String RUNNING = "RUNNING";
    private static final String STOPPED = "STOPPED";

    private final Database database;
    private final Containers containers;
    private final InstanceFreezer freezer;
    private final ContainerSpecFactory launches;
    private final EventHub events;
    private final InstantSource time;
    private final NicNames names;
    private final HotPlug plugs;
    private final InstanceVolumes volumes;
    private final ImageTemplates templates;
    private final RootQuotas quotas;
    private final AutoRestarts autoRestarts;
    private final List<Consumer<StoredInstance>> beforeStart = new CopyOnWriteArrayList<>();

    /// The handles of the instances believed to be running. One that is found stopped has exited on
    /// its own.
    private final Set<String> up = ConcurrentHashMap.newKeySet();

    /// The row IDs of the instances that were stopped in order to be restarted.
    private final Set<Long> restarting = ConcurrentHashMap.newKeySet();

    public InstanceRunner(
            Database database,
            Containers containers,
            InstanceFreezer freezer,
            ContainerSpecFactory launches,
            LiveDevices devices,
            InstanceVolumes volumes,
            ImageTemplates templates,
            EventHub events,
            InstantSource time,
            RandomGenerator random) {
        this.database = database;
        this.containers = containers;
        this.freezer = freezer;
        this.launches = launches;
        this.events = events;
        this.time = time;
        this.volumes = volumes;
        this.templates = templates;
        this.quotas = new RootQuotas(volumes);
        this.autoRestarts = new AutoRestarts(time);
        this.names = new NicNames(random);
        this.plugs = new HotPlug(launches, devices);
    }

    public PowerState power(StoredInstance instance) {
        return containers.power(instance.handle());
    }

    /// Registers work that runs under an instance's lock before each start, and may refuse it.
    public void beforeStart(Consumer<StoredInstance> hook) {
        beforeStart.add(hook);
    }

    /// Starts the instance, or resumes it if it is frozen.
    ///
    /// @throws ApiException 400 if it is already running, 403 if its project forbids its
    ///   configuration
    public void start(Held held, StoredInstance instance) {
        freezer.awaitRelease(instance);
        switch (power(instance)) {
            case FROZEN -> {
                containers.unfreeze(instance.handle());
                events.publish(instance.event("instance-resumed"));
            }
            case RUNNING -> throw new ApiException(400, "The instance is already running");
            case STOPPED, UNKNOWN -> {
                launch(instance);
                autoRestarts.started(instance);
                events.publish(instance.event("instance-started"));
            }
        }
        restarted(held);
    }

    /// Marks the instance as restarting. If the caller fails before starting it again,
    /// `InstanceSupervisor.tidy` starts it.
    public void restarting(Held held) {
        restarting.add(held.row());
    }

    /// Returns whether `boot.autorestart` applies to an instance that has exited on its own, and
    /// counts that restart.
    public boolean takeAutoRestart(StoredInstance instance) {
        return autoRestarts.take(instance);
    }

    /// Returns the row IDs of the instances whose restart is pending.
    public Set<Long> restarting() {
        return Set.copyOf(restarting);
    }

    /// Clears the restarting mark, because the instance has started, failed to, or should stay
    /// stopped.
    public void restarted(Held held) {
        restarting.remove(held.row());
    }

    private void launch(StoredInstance instance) {
        // Releases the devices of the previous run: a container that rebooted from inside may still
        // hold physical NICs.
        plugs.forget(instance.handle());

        requireAccess(instance);
        requireAllowed(instance);
        ImageRequirements.check(instance.expandedConfig(), containers::hasCgroupV1);
        var named = assignNicNames(instance, Devices.names("nic", instance.expandedDevices()));
        database.read(reader -> {
            BridgedNics.checkStart(reader, named, other -> power(other).isUp());
            return named;
        });
        quotas.applyBeforeStart(named);
        // Mounts all volumes before the hooks run, so that a start that is repeated during an
        // outage of storage takes no snapshot each time.
        var volume = volumes.mount(named);
        var spec = launches.of(named);
        beforeStart.forEach(hook -> hook.accept(named));
        quotas.withRoom(
                named,
                () -> {
                    renderTemplates(volume, named);
                    containers.start(spec);
                });
        try {
            plugs.started(named);
        } catch (RuntimeException e) {
            containers.kill(instance.handle());
            throw e;
        }
        up.add(instance.handle());
        database.change(reader ->
                Batch.builder()
                        .add(
                                set(
                                        reader,
                                        named,
                                        Map.of(
                                                Instance.LAST_POWER,
                                                RUNNING,
                                                ImageTemplates.DUE,
                                                "")))
                        .add(InstanceStatements.used(named, time.instant()))
                        .build());
    }

    /// Checks with the leader that an instance on a shared pool has not been reassigned to another
    /// member, since this member's database replica may be outdated.
    private void requireAccess(StoredInstance instance) {
        if (volumes.of(instance).has(PoolFeature.SHARED)) {
            database.readLatest(reader -> {
                StaleMount.requireNone(
                        reader, instance.member(), VolumeName.Kind.CONTAINER, instance.id());
                return Instances.latestInAnyProject(reader, instance);
            });
        }
    }

    /// Checks the project's restrictions again, since the project or a profile may have changed.
    private void requireAllowed(StoredInstance instance) {
        var project = database.read(reader -> Projects.known(reader, instance.project()));
        Restrictions.of(project).check(instance.expandedConfig(), instance.expandedDevices());
    }

    /// Renders the image templates for the pending trigger, if any, and for the start trigger.
    private void renderTemplates(InstanceVolume volume, StoredInstance instance) {
        var due = instance.ownSetting(ImageTemplates.DUE);
        if (!due.isEmpty()) {
            templates.apply(volume, instance, due);
        }
        templates.apply(volume, instance, ImageTemplates.START);
    }

    /// Generates and stores missing NIC names and MAC addresses, and returns the updated instance.
    ///
    /// @param fresh the NICs that need a new host-side interface name
    private StoredInstance assignNicNames(StoredInstance instance, List<String> fresh) {
        var given = new HashMap<>(names.generateHostNames(fresh, instance.expandedDevices()));
        given.putAll(NicNames.names(instance.own().config(), instance.expandedDevices()));
        given.putAll(names.addresses(instance.own().config(), instance.expandedDevices()));
        return given.isEmpty() ? instance : setLocalKeys(instance, given);
    }

    /// Requests a clean shutdown and returns whether the instance stopped within the timeout.
    public boolean shutDown(Held held, StoredInstance instance, Duration timeout)
            throws InterruptedException {
        freezer.awaitRelease(instance);
        up.remove(instance.handle());
        var ended = containers.shutDown(instance.handle(), timeout);
        if (ended) {
            plugs.forget(instance.handle());
        } else {
            up.add(instance.handle());
            autoRestarts.shutdownTimedOut(instance);
        }
        return ended;
    }

    /// Kills the instance.
    public void kill(Held held, StoredInstance instance) {
        freezer.noteChange(instance);
        up.remove(instance.handle());
        containers.kill(instance.handle());
        plugs.forget(instance.handle());
    }

    /// Kills an instance that is shutting down, without its lock: the lock holder is waiting for it
    /// to stop.
    void hurry(StoredInstance instance) {
        freezer.noteChange(instance);
        containers.kill(instance.handle());
    }

    /// Requests a clean shutdown, and kills the instance if it is still running after the timeout.
    public void end(Held held, StoredInstance instance, Duration timeout)
            throws InterruptedException {
        if (power(instance).isUp() && !shutDown(held, instance, timeout)) {
            kill(held, instance);
        }
    }

    /// Freezes the instance.
    ///
    /// @throws ApiException 400 if it is stopped or already frozen
    public void freeze(Held held, StoredInstance instance) {
        freezer.awaitRelease(instance);
        if (power(instance) != PowerState.RUNNING) {
            throw new ApiException(400, "The instance is not running");
        }
        containers.freeze(instance.handle());
        events.publish(instance.event("instance-paused"));
    }

    /// Returns the freezer for copies of the instance's files.
    public Freezer freezer(StoredInstance instance) {
        return freezer.of(instance);
    }

    /// Resumes a frozen instance.
    ///
    /// @throws ApiException 400 if it is not frozen
    void unfreeze(StoredInstance instance) {
        freezer.awaitRelease(instance);
        if (power(instance) != PowerState.FROZEN) {
            throw new ApiException(400, "The instance is not frozen");
        }
        containers.unfreeze(instance.handle());
        events.publish(instance.event("instance-resumed"));
    }

    /// Records that the instance should stay stopped, and publishes the lifecycle event.
    ///
    /// @param asked whether it was shut down cleanly rather than killed
    public void stopped(Held held, StoredInstance instance, boolean asked) {
        setLocalKeys(instance, Map.of(Instance.LAST_POWER, STOPPED));
        restarted(held);
        events.publish(instance.event(asked ? "instance-shutdown" : "instance-stopped"));
    }

    /// Publishes the `instance-shutdown` lifecycle event for a temporary stop. Keeps the instance's
    /// last power state RUNNING, so that it is started again later.
    public void stoppedForAWhile(Held held, StoredInstance instance) {
        // Avoids the write if it can: the last member of a cluster to shut down has no quorum.
        var recorded = database.read(reader -> InstancesRepository.find(reader, instance.id()));
        if (recorded.filter(now -> now.ownSetting(Instance.LAST_POWER).equals(RUNNING)).isEmpty()) {
            setLocalKeys(instance, Map.of(Instance.LAST_POWER, RUNNING));
        }
        events.publish(instance.event("instance-shutdown"));
    }

    /// Returns whether the instance is running, frozen or only temporarily stopped, and so must be
    /// started after a move.
    public boolean shallBeUp(StoredInstance instance) {
        return power(instance).isUp() || instance.wasUp();
    }

    /// Returns the handles of the instances that are tracked as running but are missing from the
    /// given set of running containers.
    public Set<String> ended(Set<String> upNow) {
        var ended = new HashSet<>(up);
        ended.removeAll(upNow);
        return ended;
    }

    /// Returns the handles of those running containers that are not yet tracked as running.
    public Set<String> unknown(Set<String> upNow) {
        var unknown = new HashSet<>(upNow);
        unknown.removeAll(up);
        return unknown;
    }

    /// Tracks a running instance that this daemon may not have started, or forgets a stopped one.
    public void adopt(Held held, StoredInstance instance) {
        quotas.adopt(instance);
        if (power(instance).isUp()) {
            up.add(instance.handle());
            containers.adopt(instance.handle(), launches.limits(instance));
            plugs.adopt(instance);
        } else {
            forget(instance.handle());
        }
    }

    /// Kills a container whose volumes may have been fenced, and returns whether it was up. Records
    /// nothing, since the instance may be on another member.
    public boolean abort(Held held, String handle) {
        var wasUp = containers.power(handle).isUp();
        up.remove(handle);
        containers.kill(handle);
        plugs.forget(handle);
        var _ = containers.takeReboot(handle);
        return wasUp;
    }

    /// Deletes the configuration file and logs of a stopped instance that has left this member.
    public void departed(Held held, String handle) {
        forget(handle);
        containers.forget(handle);
    }

    /// Stops tracking an instance that has stopped or left this member.
    public void forget(String handle) {
        up.remove(handle);
        plugs.forget(handle);
    }

    /// Applies a changed size of the root disk, and, if the instance is running or frozen, changed
    /// limits and devices.
    ///
    /// @throws ApiException if they cannot be applied; device changes are then rolled back
    public void follow(Held held, StoredInstance instance) {
        quotas.apply(instance);
        if (power(instance).isUp()) {
            requireAllowed(instance);
            containers.limit(instance.handle(), launches.limits(instance));
            plugs.follow(assignNicNames(instance, plugs.newNics(instance)));
        }
    }

    private StoredInstance setLocalKeys(StoredInstance instance, Map<String, String> keys) {
        return database.decide(reader ->
                        new Decision<>(
                                set(reader, instance, keys),
                                InstancesRepository.find(reader, instance.id())))
                .flatMap(ignored -> reread(instance))
                .orElse(instance);
    }

    /// Returns the batch that sets an instance's local config keys. The batch is empty if no value
    /// would change, or if the instance was deleted or has left its member.
    private static Batch set(Reader reader, StoredInstance instance, Map<String, String> keys) {
        return InstancesRepository.find(reader, instance.id())
                .filter(now -> now.member() == instance.member())
                .filter(now ->
                        keys.entrySet().stream()
                                .anyMatch(key ->
                                        !now.ownSetting(key.getKey()).equals(key.getValue())))
                .map(now -> InstanceStatements.set(now, keys))
                .orElse(Batch.empty());
    }

    private Optional<StoredInstance> reread(StoredInstance instance) {
        return database.read(reader -> InstancesRepository.find(reader, instance.id()));
    }
}
