package dev.pileus.domain.instances.power;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Handles client requests to start, stop, restart and freeze instances on this member (contract
/// 15.3). Errors are thrown as [ApiException]. Thread-safe.
public final class PowerService {
    /// The maximum wait for a clean shutdown, since the instance is locked meanwhile. A slower
    /// shutdown continues after the operation has failed.
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Database database;
    private final OperationsService operations;
    private final EventHub events;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final InstanceRemoval removal;
    private final Set<Long> shuttingDown = ConcurrentHashMap.newKeySet();

    /// The instances whose last power change was a client's pause.
    private final Set<Long> paused = ConcurrentHashMap.newKeySet();

    public PowerService(
            Database database,
            OperationsService operations,
            EventHub events,
            KeyedLocks work,
            InstanceRunner power,
            InstanceRemoval removal) {
        this.database = database;
        this.operations = operations;
        this.events = events;
        this.work = work;
        this.power = power;
        this.removal = removal;
    }

    /// Starts the operation for `PUT /1.0/instances/NAME/state`.
    ///
    /// @throws ApiException 400 for an unknown action or a stateful change, 403 for a start on an
    ///   evacuated member
    public Operation change(StoredInstance wanted, InstanceStateChange change) {
        var instance = wanted.reference();
        if (change.stateful()) {
            throw new ApiException(400, "Instances cannot be stopped statefully by this server");
        }
        boolean wasPaused = paused.remove(instance.id());
        return switch (change.action()) {
            case "start" -> {
                requireAtWork(instance);
                yield run(
                        "Starting instance",
                        instance,
                        held -> {
                            // Checks again that the member is not evacuated: an evacuation may have
                            // held the instance lock meanwhile.
                            requireAtWork(instance);
                            start(held, instance);
                        });
            }
            case "stop" -> {
                var hurried = change.force() && hurry(instance);
                yield run(
                        "Stopping instance",
                        instance,
                        held -> stop(held, instance, change, hurried));
            }
            case "restart" ->
                    run("Restarting instance", instance, held -> restart(held, instance, change));
            case "freeze" ->
                    run(
                            "Freezing instance",
                            instance,
                            held -> {
                                power.freeze(held, latest(instance));
                                paused.add(instance.id());
                            });
            case "unfreeze" -> unfreeze(instance, wasPaused);
            default -> throw new ApiException(400, "Unknown action: '" + change.action() + "'");
        };
    }

    /// Ends a client's pause without the instance's lock, which a snapshot holds for as long as it
    /// copies. A freeze by the snapshot itself is waited for.
    private Operation unfreeze(StoredInstance instance, boolean wasPaused) {
        var description = "Unfreezing instance";
        return wasPaused
                ? submit(
                        BackgroundTask.of(description, _ -> power.unfreeze(latest(instance))),
                        instance)
                : run(description, instance, _ -> power.unfreeze(latest(instance)));
    }

    private Operation run(
            String description, StoredInstance instance, KeyedLocks.Job<RuntimeException> job) {
        return submit(
                BackgroundTask.of(description, _ -> work.alone(instance.id(), job)), instance);
    }

    private Operation submit(BackgroundTask task, StoredInstance instance) {
        return operations.start(task.in(instance.project()).about("instances", instance.url()));
    }

    /// Starts the instance synchronously, for example after its creation; 400 if it is incomplete.
    public void start(Held held, StoredInstance instance) {
        var now = latest(instance);
        if (!now.whole()) {
            throw new ApiException(400, "The instance is not complete");
        }
        power.start(held, now);
    }

    /// Kills the instance if a clean shutdown is in progress, so that the waiting operation can
    /// finish. Returns whether it did.
    private boolean hurry(StoredInstance instance) {
        if (!shuttingDown.contains(instance.id())) {
            return false;
        }
        power.hurry(instance);
        return true;
    }

    /// Stops an instance for a client request, and deletes it if it is ephemeral.
    ///
    /// @param hurried whether it was already killed while another operation held its lock; it is
    ///   then stopped only if that operation was a restart
    private void stop(
            Held held, StoredInstance instance, InstanceStateChange change, boolean hurried)
            throws InterruptedException {
        if (hurried && !power.power(instance).isUp()) {
            return;
        }
        var now = latest(instance);
        if (!power.power(now).isUp()) {
            throw new ApiException(400, "The instance is already stopped");
        }
        goDown(held, now, change);
        power.stopped(held, now, !change.force());
        if (now.own().ephemeral()) {
            removal.remove(held, now);
        }
    }

    private void restart(Held held, StoredInstance instance, InstanceStateChange change)
            throws InterruptedException {
        var now = latest(instance);
        if (!power.power(now).isUp()) {
            throw new ApiException(400, "The instance is not running");
        }
        goDown(held, now, change);
        power.restarting(held);
        power.start(held, latest(now));
        events.publish(LifecycleEvent.of("instance-restarted", now.url()).in(now.project()));
    }

    private void goDown(Held held, StoredInstance instance, InstanceStateChange change)
            throws InterruptedException {
        if (change.force()) {
            power.kill(held, instance);
            return;
        }
        var wanted = Duration.ofSeconds(change.timeout());
        var timeout = wanted.isPositive() && wanted.compareTo(TIMEOUT) < 0 ? wanted : TIMEOUT;
        shuttingDown.add(instance.id());
        try {
            if (!power.shutDown(held, instance, timeout)) {
                throw new ApiException(
                        500,
                        "Failed shutting down instance, status is \"Running\": it did not end within %d s"
                                .formatted(timeout.toSeconds()));
            }
        } finally {
            shuttingDown.remove(instance.id());
        }
    }

    private void requireAtWork(StoredInstance instance) {
        var evacuated =
                database.read(MembersReader::all).stream()
                        .filter(member -> member.id() == instance.member())
                        .map(Member::phase)
                        .anyMatch(phase ->
                                phase == MemberPhase.EVACUATED || phase == MemberPhase.EVACUATING);
        if (evacuated) {
            throw new ApiException(403, "Cluster member is evacuated");
        }
    }

    private StoredInstance latest(StoredInstance instance) {
        return database.read(reader -> Instances.latest(reader, instance));
    }
}
