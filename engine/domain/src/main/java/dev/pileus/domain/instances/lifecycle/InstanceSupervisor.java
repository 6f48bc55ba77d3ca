package dev.pileus.domain.instances.lifecycle;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.InstancesRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRemoval;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.MembersReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supervises this member's instances: autostarts them when the member starts, detects those that
/// exit on their own, and stops them when the host shuts down.
public final class InstanceSupervisor {
    public static final String SHUTDOWN_TIMEOUT = "boot.host_shutdown_timeout";

    /// The tables whose changes can affect the limits and devices of running instances.
    public static final Set<String> TABLES =
            Set.of("profiles_config", "profiles_devices", "profiles_devices_config");

    private static final Logger LOG = LoggerFactory.getLogger(InstanceSupervisor.class);
    private static final int USUAL_TIMEOUT = 30;

    /// The maximum number of exited instances that are handled in parallel.
    private static final int MOST_AT_ONCE = 32;

    private final Database database;
    private final ThisMember here;
    private final Containers containers;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceRemoval removal;
    private final SnapshotsService snapshots;
    private final InstanceRecovery recovery;

    /// The row IDs of the instances whose limits and devices may need to be applied again.
    private final Set<Long> outdated = ConcurrentHashMap.newKeySet();

    /// Limits the number of concurrent autostarts.
    private final Semaphore starting = new Semaphore(2, true);

    public InstanceSupervisor(
            Database database,
            ThisMember here,
            Containers containers,
            KeyedLocks work,
            InstanceRunner power,
            InstanceRemoval removal,
            SnapshotsService snapshots,
            InstanceRecovery recovery) {
        this.database = database;
        this.here = here;
        this.containers = containers;
        this.work = work;
        this.power = power;
        this.removal = removal;
        this.snapshots = snapshots;
        this.recovery = recovery;
    }

    /// Cleans up the previous daemon's unfinished work and adopts the running instances.
    ///
    /// @return the autostart of each project, with the highest priority first
    public List<Autostart> begin() throws InterruptedException {
        recover();
        var own = database.read(reader -> Instances.on(reader, here.id()));
        var up = containers.powers().keySet();
        adopt(byHandle(own), up);
        if (!isAtWork() || containers.obstacle().isPresent()) {
            return List.of();
        }
        return own.stream()
                .filter(StoredInstance::whole)
                .filter(instance -> !up.contains(instance.handle()))
                .filter(InstanceSupervisor::shallStart)
                .sorted(
                        Comparator.comparingLong((StoredInstance instance) ->
                                        instance.number("boot.autostart.priority"))
                                .reversed())
                .collect(Collectors.groupingBy(StoredInstance::project))
                .values()
                .stream()
                .map(instances -> new Autostart(instances, this::autostart))
                .toList();
    }

    /// Runs the startup recovery of interrupted instance operations. Only database errors abort the
    /// autostart; other failures are logged, and [#tidy] retries the recovery.
    private void recover() throws InterruptedException {
        try {
            recovery.begin();
        } catch (DatabaseException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("Cannot take away all that was left unfinished", e);
        }
    }

    /// Starts an instance if it still needs its autostart, and waits `boot.autostart.delay`
    /// seconds.
    private void autostart(StoredInstance instance) throws InterruptedException {
        starting.acquire();
        try {
            work.<RuntimeException>alone(
                    instance.id(),
                    held -> wanted(instance).ifPresent(now -> power.start(held, now)));
        } finally {
            starting.release();
        }
        Thread.sleep(Duration.ofSeconds(number(instance, "boot.autostart.delay", 0)));
    }

    /// Applies limits and devices to the running instances after a profile may have changed. Does
    /// not wait for locked instances; [#reconcile] updates them once they are free.
    public void follow() throws InterruptedException {
        var up = containers.powers().keySet();
        var ids = database.read(reader -> InstancesRepository.idsByHandle(reader, here.id()));
        up.stream().filter(ids::containsKey).map(ids::get).forEach(outdated::add);
        followUnlessBusy();
    }

    private void followUnlessBusy() throws InterruptedException {
        for (var row : List.copyOf(outdated)) {
            work.unlessBusy(row, this::follow);
        }
    }

    private void follow(Held held) {
        // Clears the outdated mark before reading the instance, so that a later profile change sets
        // it again.
        outdated.remove(held.row());
        var instance =
                database.read(reader -> InstancesRepository.find(reader, held.row()))
                        .filter(now -> now.member() == here.id());
        try {
            instance.ifPresent(now -> power.follow(held, now));
        } catch (ApiException e) {
            LOG.warn(
                    "{} keeps limits and devices that it had: {}",
                    instance.map(StoredInstance::url).orElse(""),
                    e.text());
        } catch (NoLeaderException e) {
            outdated.add(held.row());
            throw e;
        }
    }

    private boolean isAtWork() {
        return database.readLatest(reader -> MembersReader.isAtWork(reader, here.id()));
    }

    /// Returns `boot.autostart` or, if it is unset, whether the instance was last running.
    public static boolean shallStart(StoredInstance instance) {
        return instance.setting("boot.autostart").isEmpty()
                ? instance.wasUp()
                : instance.flag("boot.autostart");
    }

    /// Reloads an instance that still needs its autostart. While others were starting, it may have
    /// moved or been started and stopped by a client, or its member may have entered maintenance.
    private Optional<StoredInstance> wanted(StoredInstance instance) {
        return startable(instance.id())
                .filter(now -> now.lastUsedAt().equals(instance.lastUsedAt()))
                .filter(InstanceSupervisor::shallStart);
    }

    /// Returns the instance if it is stopped on this member and the member accepts instances.
    private Optional<StoredInstance> startable(long row) {
        return database.readLatest(reader ->
                        MembersReader.isAtWork(reader, here.id())
                                ? InstancesRepository.find(reader, row)
                                : Optional.<StoredInstance>empty())
                .filter(now -> now.member() == here.id() && !power.power(now).isUp());
    }

    /// Handles instances that exited on their own, and applies pending profile changes. Skips
    /// locked instances, which may be in the middle of a stop or move.
    public void reconcile() throws InterruptedException {
        try {
            reconcile(containers.powers().keySet());
            followUnlessBusy();
        } catch (DatabaseException e) {
            LOG.debug("Looks again later: {}", e.getMessage());
        }
    }

    private void reconcile(Set<String> up) throws InterruptedException {
        var ended = power.ended(up);
        var begun = power.unknown(up);
        if (ended.isEmpty() && begun.isEmpty()) {
            return;
        }
        var own = byHandle(database.read(reader -> Instances.on(reader, here.id())));
        // Handles the exited instances in parallel, so that a slow restart does not delay the
        // others.
        Parallel.each(
                ended,
                MOST_AT_ONCE,
                handle -> {
                    if (own.containsKey(handle)) {
                        handleExit(own.get(handle));
                    } else {
                        power.forget(handle);
                    }
                });
        adopt(own, begun);
    }

    private void handleExit(StoredInstance instance) throws InterruptedException {
        try {
            work.unlessBusy(instance.id(), held -> ended(held, instance));
        } catch (RuntimeException failure) {
            LOG.warn("Looks after {} again later: {}", instance.url(), failure.getMessage());
        }
    }

    private static Map<String, StoredInstance> byHandle(List<StoredInstance> instances) {
        return instances.stream()
                .collect(Collectors.toMap(StoredInstance::handle, Function.identity()));
    }

    /// Tracks running instances that were started by a previous daemon.
    private void adopt(Map<String, StoredInstance> own, Set<String> up)
            throws InterruptedException {
        for (var handle : up) {
            if (own.containsKey(handle)) {
                work.unlessBusy(own.get(handle).id(), held -> power.adopt(held, own.get(handle)));
            }
        }
    }

    private void ended(Held held, StoredInstance instance) {
        var now = database.read(reader -> InstancesRepository.find(reader, instance.id()));
        if (power.power(instance).isUp() || !power.ended(Set.of()).contains(instance.handle())) {
            return;
        }
        if (now.isEmpty() || now.get().member() != here.id()) {
            power.forget(instance.handle());
            return;
        }
        power.stopped(held, now.get(), true);
        // Stops tracking the instance only after its stop is recorded, so that the next pass
        // retries if that write fails.
        power.forget(instance.handle());
        if (containers.takeReboot(instance.handle())) {
            power.restarting(held);
            start(
                    held,
                    now.get(),
                    () -> database.read(reader -> InstancesRepository.find(reader, instance.id())));
        } else if (power.takeAutoRestart(now.get())) {
            power.restarting(held);
            restart(held);
        } else if (now.get().own().ephemeral()) {
            removal.remove(held, now.get());
        }
    }

    /// Starts the reloaded instance, if the supplier returns one. Failures are only logged.
    private void start(Held held, StoredInstance instance, Supplier<Optional<StoredInstance>> now) {
        try {
            now.get().ifPresent(found -> power.start(held, found));
        } catch (RuntimeException e) {
            LOG.error("Cannot start {}: {}", instance.url(), e.getMessage());
        }
    }

    /// Deletes expired snapshots, recovers interrupted work and completes pending restarts.
    public void tidy() throws InterruptedException {
        try {
            snapshots.deleteExpired(here.id());
            recovery.run();
            // Starts the instances whose restart was interrupted. Runs after [InstanceRecovery],
            // which has put their volumes back in place.
            for (var row : power.restarting()) {
                work.unlessBusy(row, this::restart);
            }
        } catch (DatabaseException e) {
            LOG.debug("Tidies up later: {}", e.getMessage());
        }
    }

    /// Completes an interrupted restart. If the cluster has no quorum, it stays pending.
    private void restart(Held held) {
        var instance = startable(held.row());
        try {
            instance.ifPresent(now -> power.start(held, now));
        } catch (ApiException e) {
            LOG.error(
                    "Cannot start {} again: {}",
                    instance.map(StoredInstance::url).orElse(""),
                    e.text());
        }
        power.restarted(held);
    }

    /// Stops all instances for a host shutdown; they are started again after the next boot. Higher
    /// `boot.stop.priority` values stop first, equal ones in parallel.
    public void end() throws InterruptedException {
        var up = containers.powers().keySet();
        var byPriority = new TreeMap<Long, List<StoredInstance>>(Comparator.reverseOrder());
        database.read(reader -> Instances.on(reader, here.id())).stream()
                .filter(instance -> up.contains(instance.handle()))
                .forEach(instance ->
                        byPriority
                                .computeIfAbsent(
                                        instance.number("boot.stop.priority"),
                                        priority -> new ArrayList<>())
                                .add(instance));
        for (var equals : byPriority.values()) {
            Parallel.each(equals, equals.size(), this::end);
        }
    }

    private void end(StoredInstance instance) throws InterruptedException {
        try {
            work.alone(instance.id(), held -> end(held, instance));
        } catch (RuntimeException e) {
            LOG.error("Cannot stop {}", instance.url(), e);
        }
    }

    private void end(Held held, StoredInstance instance) throws InterruptedException {
        if (instance.setting("boot.host_shutdown_action").equals("force-stop")) {
            power.kill(held, instance);
        } else {
            power.end(held, instance, timeout(instance));
        }
        power.stoppedForAWhile(held, instance);
    }

    /// Returns the time allowed for a shutdown that the server initiates:
    /// `boot.host_shutdown_timeout`, 30 seconds by default.
    public static Duration timeout(StoredInstance instance) {
        return Duration.ofSeconds(number(instance, SHUTDOWN_TIMEOUT, USUAL_TIMEOUT));
    }

    private static int number(StoredInstance instance, String key, int usual) {
        var value = instance.setting(key);
        return value.isEmpty()
                ? usual
                : Math.toIntExact(Math.clamp(Long.parseLong(value), 0, 86_400));
    }
}
