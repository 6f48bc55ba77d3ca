package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceState;
import dev.pileus.base.ProgramResult;
import dev.pileus.base.Retry;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.confinement.Confinement;
import dev.pileus.domain.guest.GuestApi;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.PowerState;
import dev.pileus.domain.metrics.InstanceMetrics;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.apparmor.AppArmor;
import dev.pileus.runtime.guest.GuestSockets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages containers with `lxc-start` and the related tools. Power states are read from cgroups,
/// so listing a thousand containers spawns no process.
public final class LxcContainers implements Containers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LxcContainers.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final LxcFolders folders;
    private final ControlGroups groups;
    private final LxcMonitors monitors;
    private final GuestSockets sockets;
    private final LxcAppArmor appArmor;
    private final ContainerResources resources;
    private final Statistics statistics;
    private final LxcInterception interception;
    private final LxcDevices devices;
    private final DeviceNodes nodes;
    private final HostRequirements requirements = new HostRequirements(HostFiles.ofThisHost());
    private final AtomicReference<@Nullable SubordinateIds> announced = new AtomicReference<>();

    private final Map<String, Long> pids = new ConcurrentHashMap<>();

    /// Creates the container driver of one member.
    ///
    /// @param stateDir the member's state directory
    /// @param guestApi answers the requests of containers
    public LxcContainers(Path stateDir, GuestApi guestApi) {
        folders = new LxcFolders(stateDir);
        groups = new ControlGroups(folders.groupName());
        monitors = new LxcMonitors(folders);
        sockets = new GuestSockets(folders.guestApi(), guestApi);
        appArmor = new LxcAppArmor(AppArmor.ofThisHost(), folders.groupName());
        resources = new ContainerResources(groups, sockets, appArmor);
        statistics = new Statistics(groups);
        interception = new LxcInterception(folders);
        nodes = new DeviceNodes(folders, groups);
        devices = new LxcDevices(this, nodes);
    }

    public LxcDevices devices() {
        return devices;
    }

    /// Returns the reader of these containers' metrics.
    public InstanceMetrics metrics() {
        return new LxcMetrics(groups, statistics, this);
    }

    public Confinement confinement() {
        return new LxcConfinement(this);
    }

    /// Takes over the containers that an earlier daemon started.
    public void resume() {
        interception.resume(groups.populated());
        resources.resume();
    }

    @Override
    public boolean hasCgroupV1() {
        return HostFiles.ofThisHost().exists("sys/fs/cgroup/systemd");
    }

    @Override
    public Optional<String> obstacle() {
        return requirements.missing();
    }

    @Override
    public void start(ContainerSpec launch) {
        obstacle()
                .ifPresent(obstacle -> {
                    throw new ApiException(500, "Instances cannot be started here: " + obstacle);
                });
        devices.loadModules(launch.grants().kernelModules());
        interception.prepare(launch);
        var ended =
                launch.ids().isolated()
                        ? IdMapLock.holding(() -> startWithIds(launch))
                        : startWithIds(launch);
        if (!ended.succeeded()) {
            throw new ApiException(
                    500, "Failed to start the container: " + complaint(launch, ended));
        }
    }

    /// Starts a container without `PATH`, so that liblxc finds no `newuidmap` and writes the ID map
    /// itself, which root may always do. `newuidmap` rejects unregistered ranges even for root.
    private ProgramResult startWithIds(ContainerSpec launch) {
        var handle = launch.handle();
        var ids = launch.privileged() ? Optional.<SubordinateIds>empty() : Optional.of(ids(launch));
        try {
            var passed = launch.grants().ids();
            var cpus = resources.beginStart(launch, ids.map(own -> own.root(passed)).orElse(0L));
            var limits = new ArrayList<>(nodes.prepare(handle, launch.grants().devices()));
            limits.addAll(limiting().config(launch.limits(), cpus));
            var text =
                    LxcConfig.of(
                            launch,
                            ids.map(own -> own.config(passed)).orElse(List.of()),
                            groups,
                            limits,
                            new KernelMounts(HostFiles.ofThisHost()),
                            folders);
            text = appArmor.confine(launch, text);
            folders.rotateLogs(handle);
            if (!groups.isPopulated(handle)) {
                groups.discard(handle);
            }
            return launch.mounts().isEmpty() && launch.grants().devices().isEmpty()
                    ? start(handle, text)
                    : startWithMounts(launch, text);
        } finally {
            resources.finishStart(handle);
        }
    }

    private static ControlGroupLimits limiting() {
        return new ControlGroupLimits(ControlGroups.limitsSwap());
    }

    private ProgramResult startWithMounts(ContainerSpec launch, String text) {
        var handle = launch.handle();
        try (var hook =
                StartHook.in(folders.make(handle), process -> devices.mount(process, launch))) {
            var ended = start(handle, text + hook.config() + "\n");
            hook.finish();
            return ended;
        } catch (IOException e) {
            throw new ApiException(500, "Cannot start the container: " + e.getMessage());
        } catch (InterruptedException e) {
            throw Interrupts.failure("The start was interrupted");
        }
    }

    private ProgramResult start(String handle, String text) {
        deleteRebootFile(handle);
        var config =
                folders.configure(handle, text + StartHook.onReboot(folders.reboot(handle)) + "\n");
        var command = words("lxc-start", handle, "-f", config.toString());
        try {
            return run("lxc-start", HostProgram.of(Chroot.outside(command)).withoutPath(), TIMEOUT);
        } catch (ApiException hangs) {
            monitors.endStart(handle);
            throw hangs;
        }
    }

    private SubordinateIds ids(ContainerSpec launch) {
        var host = HostFiles.ofThisHost();
        var ids = SubordinateIds.of(host);
        if (!ids.equals(announced.getAndSet(ids))) {
            LOG.info(
                    "Unprivileged containers run with user ids {} and group ids {} of this host, {}",
                    ids.users(),
                    ids.groups(),
                    ids.origin());
        }
        return launch.ids().isolated() ? ids.isolated(launch.ids(), host) : ids;
    }

    private String complaint(ContainerSpec launch, ProgramResult ended) {
        var errors =
                folders.errors(launch.handle()).orElseGet(() -> LxcFolders.words(ended.errors()));
        return errors + requirements.advice(launch, errors);
    }

    @Override
    public boolean shutDown(String handle, Duration timeout) throws InterruptedException {
        if (groups.isFrozen(handle)) {
            unfreeze(handle);
        }
        // Sends the shutdown request again after a second, since an init that has only just started
        // misses the first one.
        var rest = timeout.toSeconds() - 1;
        var ended = endsWithin(handle, 1) || (rest > 0 && endsWithin(handle, rest));
        resources.release(handle);
        return ended;
    }

    private boolean endsWithin(String handle, long seconds) throws InterruptedException {
        command("lxc-stop", handle, "--nokill", "-t", Long.toString(seconds))
                .run(TIMEOUT.plusSeconds(seconds));
        return !groups.isPopulated(handle);
    }

    /// Returns whether a stopped container asked to reboot, and clears that marker. Waits for the
    /// LXC monitor to exit first: it writes the marker only after the cgroup is empty, and the
    /// container cannot start again until it is gone.
    @Override
    public boolean takeReboot(String handle) {
        if (!awaitCondition(() -> monitors.processes(handle).findAny().isEmpty())) {
            LOG.warn("{} has ended, but liblxc has not finished with it", handle);
        }
        resources.release(handle);
        return deleteRebootFile(handle);
    }

    private boolean deleteRebootFile(String handle) {
        try {
            return Files.deleteIfExists(folders.reboot(handle));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void kill(String handle) {
        killProcesses(handle);
        resources.release(handle);
    }

    private void killProcesses(String handle) {
        if (groups.isFrozen(handle)) {
            groups.freeze(handle, false);
        }
        var ended = run("lxc-stop", handle, TIMEOUT, "-k");
        if (!groups.isPopulated(handle)) {
            return;
        }
        // Kills the container's processes directly: they remain although the LXC monitor is gone.
        groups.processes(handle).stream()
                .map(ProcessHandle::of)
                .flatMap(Optional::stream)
                .forEach(ProcessHandle::destroyForcibly);
        if (!awaitCondition(() -> !groups.isPopulated(handle))) {
            throw new ApiException(500, "Failed to stop the container: " + ended.errors().strip());
        }
    }

    @Override
    public boolean isFrozen(String handle) {
        return groups.isFrozen(handle);
    }

    @Override
    public void freeze(String handle) {
        freeze(handle, true);
    }

    @Override
    public void unfreeze(String handle) {
        freeze(handle, false);
    }

    private void freeze(String handle, boolean frozen) {
        groups.freeze(handle, frozen);
        if (!awaitCondition(() -> groups.isFrozen(handle) == frozen)) {
            throw new ApiException(
                    500, "Failed to %s the container".formatted(frozen ? "freeze" : "unfreeze"));
        }
    }

    @Override
    public PowerState power(String handle) {
        if (!groups.isPopulated(handle)) {
            return PowerState.STOPPED;
        }
        return groups.isFrozen(handle) ? PowerState.FROZEN : PowerState.RUNNING;
    }

    @Override
    public Map<String, PowerState> powers() {
        var powers = new HashMap<String, PowerState>();
        for (var handle : groups.populated()) {
            powers.put(handle, groups.isFrozen(handle) ? PowerState.FROZEN : PowerState.RUNNING);
        }
        return powers;
    }

    @Override
    public OptionalLong pid(String handle) {
        var known = pids.get(handle);
        if (known != null && groups.holds(handle, known)) {
            return OptionalLong.of(known);
        }
        if (!groups.isPopulated(handle)) {
            return OptionalLong.empty();
        }
        var told = run("lxc-info", handle, TIMEOUT, "-p", "-H").output().strip();
        if (!told.matches("\\d{1,18}")) {
            return OptionalLong.empty();
        }
        var pid = Long.parseLong(told);
        pids.put(handle, pid);
        return OptionalLong.of(pid);
    }

    @Override
    public InstanceState state(String handle) {
        var power = power(handle);
        var pid = pid(handle);
        return pid.isEmpty() || !power.isUp()
                ? InstanceState.idle(PowerState.STOPPED.status(), PowerState.STOPPED.code())
                : statistics.state(handle, power, pid.getAsLong());
    }

    @Override
    public void limit(String handle, ContainerSpec.Limits limits) {
        resources.limit(handle, limits.cpus());
        limiting().apply(limits, handle, groups);
    }

    @Override
    public void adopt(String handle, ContainerSpec.Limits limits) {
        resources.adopt(handle, limits.cpus());
    }

    @Override
    public void forget(String handle) {
        pids.remove(handle);
        resources.release(handle);
        folders.delete(handle);
    }

    @Override
    public void rename(String handle, String newHandle) {
        pids.remove(handle);
        resources.release(handle);
        folders.rename(handle, newHandle);
    }

    private ProgramResult run(String tool, String handle, Duration timeout, String... arguments) {
        return run(tool, command(tool, handle, arguments), timeout);
    }

    private static ProgramResult run(String tool, HostProgram command, Duration timeout) {
        return Interrupts.call(tool, () -> command.run(timeout));
    }

    private HostProgram command(String tool, String handle, String... arguments) {
        return HostProgram.of(words(tool, handle, arguments));
    }

    private List<String> words(String tool, String handle, String... arguments) {
        var program = HostProgram.find(tool).map(Path::toString).orElse(tool);
        var fixed = Stream.of(program, "-P", folders.containers().toString(), "-n", handle);
        return Stream.concat(fixed, Stream.of(arguments)).toList();
    }

    /// Polls a condition for up to 10 seconds, since the change is asynchronous and not signalled.
    private static boolean awaitCondition(BooleanSupplier condition) {
        return Retry.every(Duration.ofMillis(5))
                .within(Duration.ofSeconds(10))
                .uninterruptibly()
                .until(condition);
    }

    /// Stops serving the guest sockets and removes the member's empty cgroups; containers keep
    /// running.
    @Override
    public void close() {
        sockets.close();
        interception.close();
        groups.tidy();
    }
}
