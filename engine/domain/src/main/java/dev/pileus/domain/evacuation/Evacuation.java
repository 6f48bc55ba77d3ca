package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.Parallel;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuatedInstances;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuationDecision;
import dev.pileus.domain.evacuation.EvacuationPlanner.EvacuationStep;
import dev.pileus.domain.evacuation.EvacuationPlanner.InstanceEvacuationMode;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.InstanceMigration;
import dev.pileus.domain.moves.MoveService.InstanceStart;
import dev.pileus.domain.moves.TransferProgress;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.placement.Placement;
import dev.pileus.domain.placement.Placement.PlacementCandidate;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.scriptlet.PlacementRequest;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Evacuates this member (contract 11.2). On failure, instances that were stopped but not migrated
/// are restarted, migrated ones stay on their targets, and the member becomes available again. A
/// second evacuation then handles the rest, and a restore migrates the others back.
public final class Evacuation {
    private final Database database;
    private final ThisMember here;
    private final MaintenanceService maintenance;
    private final PlacementService placement;
    private final EvacuatedInstances evacuated;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final ReceivingMember receiver;
    private final InstanceMigration migration;
    private final Peers peers;
    private final EventHub events;
    private final InstantSource time;

    private final PendingStarts pending;

    public Evacuation(
            Database database,
            ThisMember here,
            MaintenanceService maintenance,
            PlacementService placement,
            KeyedLocks work,
            InstanceRunner power,
            ReceivingMember receiver,
            InstanceMigration migration,
            Peers peers,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.maintenance = maintenance;
        this.placement = placement;
        this.evacuated = new EvacuatedInstances(here, power);
        this.work = work;
        this.power = power;
        this.receiver = receiver;
        this.migration = migration;
        this.peers = peers;
        this.events = events;
        this.time = time;
        this.pending = new PendingStarts(database, here, receiver, peers);
    }

    /// Evacuates this member by migrating or stopping each of its instances.
    ///
    /// @param asked the mode requested for the whole evacuation
    void run(InstanceEvacuationMode asked, Progress progress) throws InterruptedException {
        run(effectiveMode(asked), progress, _ -> {});
    }

    /// Returns whether this member is not evacuated, and another one is online.
    ///
    /// @throws DatabaseException without a quorum, when the others may still count as online
    boolean isPossible() {
        return !peers.online().isEmpty()
                && database.readLatest(reader -> MembersReader.known(reader, here.id())).phase()
                        != MemberPhase.EVACUATED;
    }

    /// Evacuates, but fails if a running instance has no target, as when all members lose power
    /// together. The member then stays available, and starts its instances when it returns.
    void runForShutdown(Progress progress) throws InterruptedException {
        run(InstanceEvacuationMode.AUTO, progress, Evacuation::requireTarget);
    }

    private static void requireTarget(EvacuationStep step) {
        if (step.decision() instanceof EvacuationDecision.Stranded) {
            throw new ApiException(400, "No other member can take " + step.instance().url());
        }
    }

    /// Marks this member as evacuating, migrates or stops its instances, and marks it as evacuated.
    /// On failure it becomes available again.
    ///
    /// @param check sees each planned step before the plan is carried out, and may throw to refuse
    ///   it
    private void run(InstanceEvacuationMode mode, Progress progress, Consumer<EvacuationStep> check)
            throws InterruptedException {
        maintenance.beginEvacuation(here.name());
        try {
            empty(mode, new EvacuationReport(progress), check);
        } catch (RuntimeException | InterruptedException e) {
            cancel(e);
            throw e;
        }
        maintenance.evacuated(here.name());
        events.publish(
                LifecycleEvent.of(
                        "cluster-member-evacuated", Urls.of("cluster", "members", here.name())));
    }

    /// Makes the member available after a failure. Without a quorum, [#settle] does so later.
    private void cancel(Exception why) {
        try {
            maintenance.available(here.name());
        } catch (DatabaseException e) {
            why.addSuppressed(e);
        }
    }

    /// Recovers from an evacuation interrupted by a daemon restart, which may have migrated running
    /// instances without starting them on their targets. Queues those for starting.
    void recover() {
        settle();
        pending.addMigrated();
    }

    /// Resets the EVACUATING or RESTORING state that an interrupted run has left on this member.
    /// Must not be called during an evacuation or restore.
    void settle() {
        maintenance.settle(here.name());
    }

    /// Starts the instances that an evacuation stopped and that should be running.
    void startPending() throws InterruptedException {
        pending.start();
    }

    /// Returns the effective mode. A single-member cluster cannot migrate: AUTO becomes STOP, and
    /// the migrating modes fail with 400.
    private InstanceEvacuationMode effectiveMode(InstanceEvacuationMode asked) {
        if (database.read(MembersReader::accepted).size() > 1) {
            return asked;
        }
        if (asked.moves()) {
            throw new ApiException(
                    400,
                    "Can't perform \"%s\" evacuation on a single node cluster"
                            .formatted(asked.word()));
        }
        return asked == InstanceEvacuationMode.AUTO ? InstanceEvacuationMode.STOP : asked;
    }

    /// Migrates or stops this member's instances, and plans again until none is left, since one may
    /// arrive during the evacuation.
    private void empty(
            InstanceEvacuationMode mode, EvacuationReport report, Consumer<EvacuationStep> check)
            throws InterruptedException {
        var handled = new HashSet<Long>();
        for (var plan = plan(mode, handled); !plan.isEmpty(); plan = plan(mode, handled)) {
            plan.forEach(check);
            report.expect(plan.size());
            if (placement.hasScriptlet()) {
                takeScripted(plan, report);
                continue;
            }
            Parallel.each(
                    plan,
                    Parallel.HEAVY_JOBS,
                    step -> {
                        take(step, report);
                        report.done();
                    });
        }
        report.requireSuccess("Failed to evacuate instances");
    }

    /// Evacuates the instances one at a time, so that the placement scriptlet sees the earlier
    /// moves. A refusal by the scriptlet ends the evacuation before that instance is stopped.
    private void takeScripted(List<EvacuationStep> plan, EvacuationReport report)
            throws InterruptedException {
        for (var step : plan) {
            take(
                    step.decision() instanceof EvacuationDecision.Moved
                            ? scripted(step, report)
                            : step,
                    report);
            report.done();
        }
    }

    private EvacuationStep scripted(EvacuationStep step, EvacuationReport report) {
        var instance = step.instance();
        var online = placement.online();
        var candidates =
                database.readLatest(reader ->
                        Placement.eligible(
                                placement.candidates(reader, online),
                                EvacuatedInstances.need(reader, instance)));
        try {
            return placement
                    .consult(
                            instance.placementRequest(PlacementRequest.Reason.EVACUATION),
                            candidates)
                    .or(() -> candidates.stream().findFirst())
                    .map(target ->
                            new EvacuationStep(instance, new EvacuationDecision.Moved(target)))
                    .orElse(step);
        } catch (ApiException e) {
            report.failed(instance, describeLocation(instance), e);
            report.requireSuccess("Failed to evacuate instances");
            throw e;
        }
    }

    private List<EvacuationStep> plan(InstanceEvacuationMode mode, Set<Long> handled) {
        var online = placement.online();
        var plan =
                database.readLatest(reader ->
                        EvacuationPlanner.of(
                                evacuated.of(reader, handled),
                                placement.candidates(reader, online),
                                mode));
        plan.forEach(step -> handled.add(step.instance().id()));
        return plan;
    }

    private void take(EvacuationStep step, EvacuationReport report) throws InterruptedException {
        var instance = step.instance();
        var carried = new AtomicBoolean();
        work.alone(
                instance.id(),
                held -> {
                    var now = database.readLatest(reader -> resident(reader, instance));
                    if (now.isEmpty()) {
                        return;
                    }
                    try {
                        carried.set(take(held, now.get(), step.decision(), report));
                    } catch (RuntimeException e) {
                        report.failed(now.get(), describeLocation(now.get()), e);
                    }
                });
        // Starts the instance on its target only after releasing its lock: the target may be
        // migrating it back and need that lock.
        if (carried.get() && step.decision() instanceof EvacuationDecision.Moved(var target)) {
            startThere(instance, target, report);
        }
        migration.clearSource(instance.id());
    }

    /// Describes the instance's location for the report. Reads it from the database, since a failed
    /// migration may have been committed with only its response lost.
    private String describeLocation(StoredInstance instance) {
        try {
            var now = database.readLatest(reader -> Instances.find(reader, instance.id()));
            var location = now.map(StoredInstance::location).orElse(here.name());
            return location.equals(here.name())
                    ? "is still on \"%s\"".formatted(location)
                    : "is on \"%s\"".formatted(location);
        } catch (DatabaseException unknown) {
            return "may have left \"%s\"".formatted(here.name());
        }
    }

    private Optional<StoredInstance> resident(Reader reader, StoredInstance instance) {
        return Instances.find(reader, instance.id()).filter(now -> now.member() == here.id());
    }

    /// Stops or migrates one instance, as the evacuation plan has decided.
    ///
    /// @return whether the instance was migrated and must be started on its target
    private boolean take(
            Held held,
            StoredInstance instance,
            EvacuationDecision decision,
            EvacuationReport report)
            throws InterruptedException {
        switch (decision) {
            // Stops an instance that the plan found stopped, in case it has been started since.
            case EvacuationDecision.LeftAlone() -> stop(held, instance, false, report);
            case EvacuationDecision.Stopped(var forced) -> stop(held, instance, forced, report);
            case EvacuationDecision.Stranded() -> {
                stop(held, instance, false, report);
                report.note(
                        instance,
                        "stays on \"%s\", stopped: no other member can take it"
                                .formatted(here.name()));
            }
            case EvacuationDecision.Moved(var target) -> {
                return move(held, instance, target, report);
            }
        }
        return false;
    }

    private void stop(Held held, StoredInstance instance, boolean forced, EvacuationReport report)
            throws InterruptedException {
        if (!power.power(instance).isUp()) {
            return;
        }
        report.stopping(instance);
        pending.add(instance.id());
        if (forced) {
            receiver.kill(held, instance);
        } else {
            receiver.stop(held, instance);
        }
    }

    private boolean move(
            Held held, StoredInstance instance, PlacementCandidate target, EvacuationReport report)
            throws InterruptedException {
        // Records whether the instance should run, which is also true if an earlier, aborted
        // evacuation stopped it.
        var shallBeUp = power.shallBeUp(instance);
        try {
            carry(held, instance, target.id(), report);
        } catch (RuntimeException | InterruptedException e) {
            if (shallBeUp) {
                // Queues the instance for starting, since the migration may have been committed
                // despite the error.
                pending.add(instance.id());
            }
            resume(held, shallBeUp, e);
            throw e;
        }
        return shallBeUp;
    }

    private void startThere(
            StoredInstance instance, PlacementCandidate target, EvacuationReport report) {
        report.starting(instance);
        // Removes the instance from the pending starts: a failed start is reported to the user, not
        // retried.
        pending.remove(instance.id());
        try {
            peers.ask(member(target.id()), new InstanceStart(instance.id()));
        } catch (RuntimeException e) {
            report.failed(instance, "is on \"%s\" and does not run".formatted(target.name()), e);
        }
    }

    private void carry(Held held, StoredInstance instance, long target, EvacuationReport report)
            throws InterruptedException {
        var member = member(target);
        report.movingTo(instance, member.name());
        var origin = instance.ownSetting(Instance.EVACUATE_ORIGIN);
        migration.carry(
                held,
                receiver.here(instance.id()),
                member,
                MemberPhase.CREATED,
                origin.isEmpty() ? Map.of(Instance.EVACUATE_ORIGIN, here.name()) : Map.of(),
                TransferProgress.silent(time),
                () -> stop(held, instance, false, report));
    }

    private void resume(Held held, boolean shallBeUp, Exception why) {
        try {
            receiver.resume(held, shallBeUp);
        } catch (ApiException | DatabaseException e) {
            why.addSuppressed(e);
        }
    }

    private Member member(long id) {
        return database.read(reader -> MembersReader.known(reader, id));
    }
}
