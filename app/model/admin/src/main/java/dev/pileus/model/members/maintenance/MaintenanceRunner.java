package dev.pileus.model.members.maintenance;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.PlanStep;
import dev.pileus.model.forecast.maintenance.PlanStep.Sentence;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.instances.mover.MoveBatch;
import dev.pileus.model.instances.mover.Settlement;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import dev.pileus.model.text.Phrase;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the requests of an evacuation or a restore.
///
/// @param progress is told what the run does while the server shows no operation
public record MaintenanceRunner(
        StepContext context, MaintenanceForecast forecast, Duration silence, Progress progress) {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceRunner.class);

    /// How long all members may be unreachable before the wait for the operation is given up;
    /// longer than a daemon restart takes.
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /// The progress that a restore reports while it waits for a heartbeat.
    public static final Phrase HELD_BACK = Phrase.of("plan.running.heartbeat");

    private static final int MOST_FAILURES = 5;

    /// How often instances that have arrived meanwhile are moved away.
    private static final int MOST_ROUNDS = 5;

    public MaintenanceRunner(StepContext context, MaintenanceForecast forecast, Progress progress) {
        this(context, forecast, IDLE_TIMEOUT, progress);
    }

    /// Runs the plan and blocks until it has ended. An interrupt ends the wait, not the server's
    /// operation. The result lists the instances only if the run was not seen to complete;
    /// otherwise the read-back judges them.
    ///
    /// @throws IllegalArgumentException if the plan has obstacles
    public MaintenanceResult run() {
        if (!forecast.canRun()) {
            throw new IllegalArgumentException("Cannot run: " + forecast.obstacles());
        }
        var downtimes = new HashMap<InstanceKey, Duration>();
        Ending ending;
        try {
            Settlement.ofAbandoned(context, forecast.member());
            ending =
                    forecast instanceof EvacuationForecast
                            ? evacuate(downtimes)
                            : restore(downtimes);
        } catch (ClientException unsent) {
            ending = Request.notBegun(unsent);
        } catch (FailedException failure) {
            ending = new Ending.MoveFailed(failure.words());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            ending = new Ending.Unseen("POST /1.0/instances");
        }
        var result =
                ending instanceof Ending.Done
                        ? new MaintenanceResult(forecast, ending, List.of())
                        : check(ending);
        return result.withDowntimes(downtimes);
    }

    /// Moves what can leave, shuts down what stays, and has the server take the rest.
    private Ending evacuate(Map<InstanceKey, Duration> downtimes) throws InterruptedException {
        move(forecast.moves(), downtimes);
        moveNewcomers(downtimes);
        var staying = new StayingInstances(context, (EvacuationForecast) forecast);
        staying.stop();
        Ending ending = new Ending.Done();
        for (var step : forecast.steps()) {
            ending = ending instanceof Ending.Done ? run(step) : ending;
        }
        if (ending instanceof Ending.Failed || ending instanceof Ending.NotBegun) {
            staying.startAgain();
        }
        return ending;
    }

    /// Has the server restore the member, which takes no instance before that, and moves them back.
    private Ending restore(Map<InstanceKey, Duration> downtimes) throws InterruptedException {
        for (var step : forecast.steps()) {
            var ending = restore(step, forecast.member());
            if (!(ending instanceof Ending.Done)) {
                return ending;
            }
        }
        move(forecast.moves(), downtimes);
        return new Ending.Done();
    }

    private void moveNewcomers(Map<InstanceKey, Duration> downtimes) throws InterruptedException {
        var newcomers = new Newcomers(context, (EvacuationForecast) forecast);
        int round = 0;
        for (var moves = newcomers.moves(); !moves.isEmpty(); moves = newcomers.moves()) {
            var keys = moves.stream().flatMap(move -> move.instances().stream()).toList();
            if (++round > MOST_ROUNDS) {
                throw newcomers.unplanned(keys);
            }
            move(moves, downtimes);
            context.readBack()
                    .note(Phrase.of("move.newcomers", InstanceTexts.names(keys), keys.size()));
        }
    }

    private void move(List<PlannedMove> moves, Map<InstanceKey, Duration> downtimes)
            throws InterruptedException {
        if (moves.isEmpty()) {
            return;
        }
        // A restore brings back what it can, but half an evacuation would be of no use.
        var batch = new MoveBatch(context, progress);
        var result =
                forecast instanceof EvacuationForecast
                        ? batch.runUnlessHindered(moves)
                        : batch.run(moves);
        downtimes.putAll(result.downtimes());
        progress.tell(Phrase.of("plan.running"), -1);
        if (!result.failures().isEmpty()) {
            throw new FailedException(
                    new Phrase.Joined(
                            " ", result.failures().stream().limit(MOST_FAILURES).toList()));
        }
    }

    /// Restores a member once the leader has its heartbeat, and starts again what a failed restore
    /// has stopped.
    private Ending restore(PlanStep step, String member) {
        var server = context.server();
        var missed = awaitHeartbeat(member);
        if (Thread.currentThread().isInterrupted() || context.isStopped()) {
            return new Ending.NotBegun(step.request(), member, new Failure.Interrupted());
        }
        if (missed.isPresent()) {
            var refusal =
                    new Failure.Refused(HttpURLConnection.HTTP_UNAVAILABLE, missed.get().message());
            return new Ending.NotBegun(missed.get().request(), missed.get().leader(), refusal);
        }
        var running =
                new ArrayList<>(DisplacedInstances.running(server.instances().list(), member));
        var withheld = new ArrayList<InstanceKey>();
        for (var move : forecast.moves()) {
            move.instances().stream()
                    .filter(key -> DisplacedInstances.withholdFromServer(context, key))
                    .forEach(withheld::add);
            running.removeAll(move.instances());
        }
        var ending = run(step);
        if (!(ending instanceof Ending.Done)) {
            withheld.forEach(key -> DisplacedInstances.returnToServer(context, key));
        }
        if (ending instanceof Ending.Failed || ending instanceof Ending.MemberLost) {
            DisplacedInstances.startAgain(server, running);
        }
        return ending;
    }

    private Optional<LeaderHeartbeat.Miss> awaitHeartbeat(String member) {
        var waited = new AtomicBoolean();
        var missed =
                LeaderHeartbeat.await(
                        context.server(),
                        member,
                        () -> {
                            waited.set(true);
                            progress.tell(HELD_BACK, -1);
                            return !context.isStopped();
                        });
        if (waited.get()) {
            progress.tell(Phrase.of("plan.running"), -1);
        }
        return missed;
    }

    /// Runs one step. As in an evacuation, an ephemeral instance that does not shut down is stopped
    /// by force; one that is already gone counts as stopped.
    private Ending run(PlanStep step) {
        var ending = new Request(context.server(), step, silence, false).run();
        if (!(step.sentence() instanceof Sentence.StopEphemeral(_, var instance))) {
            return ending;
        }
        if (ending instanceof Ending.Failed) {
            ending = new Request(context.server(), step, silence, true).run();
            if (ending instanceof Ending.Done) {
                var forced = Phrase.of("pause.forced.ephemeral", instance.title());
                context.readBack().note(forced);
            }
        }
        return ending instanceof Ending.NotBegun(_, _, Failure.Refused(var status, _))
                        && status == HttpURLConnection.HTTP_NOT_FOUND
                ? new Ending.Done()
                : ending;
    }

    /// Reads once what has become of the instances, for a run that is not read back.
    MaintenanceResult check(Ending ending) {
        var server = context.server();

        if (ending instanceof Ending.NotBegun(var _, var _, Failure.Interrupted _)) {
            return new MaintenanceResult(forecast, ending, List.of());
        }
        try {
            var members = server.members().list();
            return new MaintenanceCheck(forecast, members, server.instances().list())
                    .result(ending);
        } catch (ClientException unreadable) {
            LOG.warn("What became of the instances could not be read", unreadable);
            return new MaintenanceResult(forecast, ending, List.of());
        }
    }

    /// Sends the request of one step and waits for its operation to end. Tolerates the loss of
    /// single members, and for a limited time the loss of all.
    ///
    /// @param silence how long all members may be unreachable
    /// @param force whether a stop does not wait for the instance to shut down
    private record Request(ServerApi server, PlanStep step, Duration silence, boolean force) {
        /// The timeout of one request that waits for the operation, which itself may take hours.
        private static final Duration NEWS = Duration.ofMinutes(1);

        Ending run() {
            try {
                return switch (send()) {
                    case Accepted.Done() -> new Ending.Done();
                    case Accepted.Running(var operation) -> follow(operation);
                };
            } catch (ClientException e) {
                LOG.warn("{} on {} failed", e.request(), e.endpoint(), e);
                return OperationWatch.mayHaveBegun(e) ? find(e) : notBegun(e);
            }
        }

        private Accepted send() {
            return switch (step.sentence()) {
                case Sentence.Evacuate(var member, var mode) ->
                        server.members().evacuate(member, mode.word());
                case Sentence.Restore(var member, var mode) ->
                        server.members().restore(member, mode.word());
                case Sentence.StopEphemeral(_, var instance) -> stop(instance);
            };
        }

        private Accepted stop(InstanceKey key) {
            if (force) {
                return InstanceStop.requestForce(server, key);
            }
            var instance = server.instances().get(key.project(), key.name()).value();
            return InstanceStop.requestShutdown(server, ShutdownLimit.beforeDeletion(instance));
        }

        private static Ending notBegun(ClientException e) {
            return new Ending.NotBegun(e.request(), e.endpoint().toString(), e.failure());
        }

        /// Searches the running operations after a lost response, since the request may have been
        /// accepted. Finding none proves nothing: the operation may have ended already.
        private Ending find(ClientException lost) {
            try {
                return server.operations().list().stream()
                        .filter(this::isOurs)
                        .findFirst()
                        .map(this::follow)
                        .orElseGet(this::unseen);
            } catch (ClientException alsoLost) {
                lost.addSuppressed(alsoLost);
                return unseen();
            }
        }

        private boolean isOurs(Operation operation) {
            return !operation.isFinished()
                    && switch (step.sentence()) {
                        case Sentence.Evacuate(var member, var _) ->
                                is(operation, OperationKind.EVACUATING_MEMBER, member);
                        case Sentence.Restore(var member, var _) ->
                                is(operation, OperationKind.RESTORING_MEMBER, member);
                        case Sentence.StopEphemeral _ -> false;
                    };
        }

        private static boolean is(Operation operation, OperationKind kind, String member) {
            return OperationKind.of(operation) == kind && operation.location().equals(member);
        }

        private Ending follow(Operation operation) {
            var end = new OperationWatch(server, operation).follow(NEWS, silence, this::isOffline);
            return switch (end) {
                case OperationEnd.Done _ -> new Ending.Done();
                case OperationEnd.Failed(var words) -> new Ending.Failed(step.request(), words);
                case OperationEnd.Lost lost when lost.offline() ->
                        new Ending.MemberLost(step.request());
                case OperationEnd.Unknown _, OperationEnd.Cancelled _ -> {
                    LOG.warn("The end of {} was not seen: {}", operation.id(), end);
                    yield unseen();
                }
            };
        }

        /// Returns whether the cluster answers but the member that is being evacuated or restored
        /// is offline; false if the cluster cannot be asked.
        private boolean isOffline() {
            var member = step.sentence().member();
            try {
                var status = server.members().get(member).value().condition();
                return status == MemberStatus.OFFLINE
                        || (status.inMaintenance() && !answers(member));
            } catch (ClientException unknown) {
                return false;
            }
        }

        /// Returns false if the cluster refuses a request that targets the member. This probe is
        /// needed since a maintenance status such as Evacuated hides that the member is offline.
        private boolean answers(String member) {
            try {
                server.server().get(member);
                return true;
            } catch (ClientException failure) {
                return !(failure.failure() instanceof Failure.Refused);
            }
        }

        private Ending unseen() {
            return new Ending.Unseen(step.request());
        }
    }
}
