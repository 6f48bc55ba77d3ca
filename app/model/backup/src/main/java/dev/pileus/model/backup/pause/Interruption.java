package dev.pileus.model.backup.pause;

import dev.pileus.base.Deadline;
import dev.pileus.client.ClientException;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// A group of instances that are paused or stopped together. A thread of its own holds and resumes
/// them, so that neither a blocked nor an interrupted caller delays that. Thread-safe.
public final class Interruption implements AutoCloseable {
    /// Allows for the requests, and for clocks that differ between consoles.
    private static final Duration MARGIN = Duration.ofMinutes(2);

    /// The least time that the server gets to freeze an instance.
    private static final Duration FREEZE = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Interruptions run;
    private final Duration limit;
    private final BooleanSupplier stopped;
    private final List<HeldInstance> instances = new ArrayList<>();
    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CompletableFuture<Boolean> workDone = new CompletableFuture<>();
    private final CompletableFuture<Result> result = new CompletableFuture<>();
    private volatile boolean over;

    /// How an interruption has ended.
    ///
    /// @param intact whether every instance stood still until [#end]; otherwise the work does not
    ///   show one moment
    /// @param length from the first request to pause or stop until the last instance ran again
    public record Result(boolean intact, Duration length) {}

    Interruption(Interruptions run, Duration limit, BooleanSupplier stopped) {
        this.run = run;
        this.limit = limit;
        this.stopped = stopped;
    }

    Interruption begin(List<InterruptionTarget> targets) {
        Thread.ofVirtual()
                .name("interruption")
                .start(() -> {
                    try {
                        result.complete(conduct(targets));
                    } catch (RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                });
        join(CompletableFuture.anyOf(begun, result));
        return this;
    }

    /// Returns whether the instances are being resumed, as at the deadline.
    public boolean isOver() {
        return over;
    }

    /// Resumes the instances, runs their last commands and removes their marks, if that has not
    /// happened yet. Waits for it even if the thread is interrupted. Failures become the run's
    /// [Interruptions#remarks].
    public Result end() {
        workDone.complete(true);
        return join(result);
    }

    @Override
    public void close() {
        end();
    }

    private Result conduct(List<InterruptionTarget> targets) {
        try {
            targets.forEach(target -> instances.add(new HeldInstance(run, target)));
            var longest = longest(targets);
            each(instances, one -> one.mark(longest));
            requireNotStopped();
            each(instances, one -> one.runBefore(stopped));
            requireNotStopped();
            long start = System.nanoTime();
            boolean intact = holdAndResume();
            boolean any = !with(Action.NONE).equals(instances);
            return new Result(intact, Duration.ofNanos(any ? System.nanoTime() - start : 0));
        } catch (ClientException e) {
            throw new FailedException(ErrorTexts.of(e));
        } finally {
            each(instances, HeldInstance::finish);
        }
    }

    private Duration longest(List<InterruptionTarget> targets) {
        var commands =
                targets.stream()
                        .filter(one -> !one.before().isEmpty() || !one.after().isEmpty())
                        .map(InterruptionTarget::commandLimit)
                        .max(Duration::compareTo);
        return limit.plus(MARGIN).plus(longestShutdown()).plus(commands.orElse(Duration.ZERO));
    }

    private Duration longestShutdown() {
        return instances.stream()
                .map(HeldInstance::shutdown)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private boolean holdAndResume() {
        var intact = new AtomicBoolean();
        try {
            each(with(Action.STOP), one -> one.interrupt(longestShutdown(), limit));
            requireNotStopped();
            var end = with(Action.NONE).equals(instances) ? Deadline.never() : Deadline.in(limit);
            each(with(Action.PAUSE), one -> one.interrupt(FREEZE, limit));
            begun.complete(true);
            while (!workDone.isDone() && !end.passed() && !stopped.getAsBoolean()) {
                var slice = end.atMost(POLL_INTERVAL).toNanos();
                workDone.copy().completeOnTimeout(false, slice, TimeUnit.NANOSECONDS).join();
            }
            intact.set(workDone.isDone());
        } finally {
            over = true;
            each(
                    instances,
                    one -> {
                        if (intact.get() && !one.isStill()) {
                            intact.set(false);
                        }
                        one.resume();
                    });
        }
        return intact.get();
    }

    private void requireNotStopped() {
        if (stopped.getAsBoolean()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    private List<HeldInstance> with(Action action) {
        return instances.stream().filter(one -> one.action() == action).toList();
    }

    /// Takes a step on all instances at once. Throws a failure only after every step has ended.
    private static void each(List<HeldInstance> some, Consumer<HeldInstance> step) {
        var steps =
                some.stream()
                        .map(one ->
                                CompletableFuture.runAsync(
                                        () -> step.accept(one), Thread::startVirtualThread));
        join(CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new)));
    }

    private static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
