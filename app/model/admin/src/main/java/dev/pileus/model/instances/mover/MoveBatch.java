package dev.pileus.model.instances.mover;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// Runs the moves of an evacuation or a restore, a few at a time. The replicas of a service move
/// one after the other, and none moves after one has failed. Use it once.
public final class MoveBatch {
    private static final int AT_ONCE = 3;
    private static final State MOVING = new State(Phrase.of("plan.stage.moving"), Tone.OK);
    private static final State FAILED = new State(Phrase.of("plan.stage.failed"), Tone.DANGER);

    private final AtomicBoolean abandoned = new AtomicBoolean();
    private final AtomicInteger begun = new AtomicInteger();
    private final StepContext context;
    private final Progress progress;
    private final Semaphore turns = new Semaphore(AT_ONCE, true);
    private final Lock bulk = new ReentrantLock(true);
    private final Map<InstanceKey, Duration> downtimes = new ConcurrentHashMap<>();
    private final Queue<Phrase> failures = new ConcurrentLinkedQueue<>();

    /// What the moves have done.
    ///
    /// @param failures empty if all instances have arrived
    public record Result(Map<InstanceKey, Duration> downtimes, List<Phrase> failures) {}

    /// Prepares the moves.
    ///
    /// @param progress is told of each move that begins or ends, with its instances as rows
    public MoveBatch(StepContext context, Progress progress) {
        this.context = context.stoppedAlsoBy(abandoned::get).withShare(_ -> {});
        this.progress = progress;
    }

    /// Works as [#run], but moves nothing if one of the moves is certain to be refused, or if their
    /// volumes together lack room.
    public Result runUnlessHindered(List<PlannedMove> moves) throws InterruptedException {
        var doubtful = moves.stream().filter(MoveCheck::mayRefuse).toList();
        if (moves.size() > 1 && !doubtful.isEmpty()) {
            progress.tell(Phrase.of("move.checking"), -1);
            var capabilities = Capabilities.of(context.server().server().get());
            var room = new NeededRoom();
            ParallelReads.forEach(doubtful, AT_ONCE, move -> check(move, capabilities, room));
            if (!failures.isEmpty()) {
                return result();
            }
            room.require(context.server());
        }
        return run(moves);
    }

    private void check(PlannedMove move, Capabilities capabilities, NeededRoom room) {
        try {
            new Mover(context, move).check(capabilities, room);
        } catch (ClientException | FailedException failure) {
            failures.add(ErrorTexts.of(failure));
        }
    }

    /// Blocks until all moves have ended.
    ///
    /// @throws InterruptedException at once; the moves are then cancelled, and end by themselves
    public Result run(List<PlannedMove> moves) throws InterruptedException {
        var all = new ArrayList<CompletableFuture<Boolean>>();
        var lastOfService = new HashMap<String, CompletableFuture<Boolean>>();
        for (var move : moves) {
            var earlier =
                    move.services().stream()
                            .map(lastOfService::get)
                            .filter(Objects::nonNull)
                            .toList();
            var arrival =
                    CompletableFuture.supplyAsync(
                            () ->
                                    earlier.stream().allMatch(CompletableFuture::join)
                                            && run(move, moves.size()),
                            Thread::startVirtualThread);
            move.services().forEach(service -> lastOfService.put(service, arrival));
            all.add(arrival);
        }
        try {
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).get();
        } catch (InterruptedException interrupted) {
            abandoned.set(true);
            throw interrupted;
        } catch (ExecutionException unexpected) {
            throw new IllegalStateException(unexpected.getCause());
        }
        return result();
    }

    private Result result() {
        return new Result(Map.copyOf(downtimes), failures.stream().distinct().toList());
    }

    private boolean run(PlannedMove move, int all) {
        try {
            turns.acquireUninterruptibly();
            try {
                if (context.isStopped()) {
                    throw new FailedException(Phrase.of("plan.stopped"));
                }
                var moving =
                        Phrase.of("move.moving", InstanceTexts.names(move.instances()), move.to());
                progress.tell(
                        Phrase.of("plan.underway.count", moving, begun.incrementAndGet(), all), -1);
                tell(move, MOVING);
                downtimes.putAll(new Mover(context, move, bulk).run());
            } finally {
                turns.release();
            }
            if (move.awaited()) {
                move.parts().stream()
                        .filter(PlannedMove.Part::up)
                        .forEach(part -> awaitReady(context, part.instance()));
            }
            tell(move, State.DONE);
            return true;
        } catch (ClientException | FailedException failure) {
            failures.add(ErrorTexts.of(failure));
            tell(move, FAILED);
            return false;
        }
    }

    private void tell(PlannedMove move, State state) {
        move.instances().forEach(instance -> progress.tell(instance, state));
    }

    /// Waits until a moved replica runs and has passed its readiness command, if it has one.
    public static void awaitReady(StepContext context, InstanceKey instance) {
        var work = new InstanceWork(context);
        BooleanSupplier stopped =
                () -> context.isStopped() || Thread.currentThread().isInterrupted();
        var failure =
                ReadinessCheck.of(work.read(instance), ReadinessCheck.LIMIT)
                        .flatMap(check ->
                                check.await(context.server(), instance, stopped).failure());
        if (failure.isEmpty() && !work.read(instance).isRunning()) {
            failure = Optional.of(Phrase.of("readback.leftStopped", instance.title()));
        }
        if (failure.isPresent()) {
            throw new FailedException(
                    Phrase.of("replicas.unready", instance.title(), failure.get()));
        }
    }
}
