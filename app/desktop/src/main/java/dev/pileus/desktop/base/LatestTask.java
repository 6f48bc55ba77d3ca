package dev.pileus.desktop.base;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs a background function on the latest input, one call at a time. Of the inputs that arrive
/// during a call, only the last is processed. Use on the FX thread only.
public final class LatestTask<I, O> {
    private final Tasks tasks;
    private final String name;
    private final Lifetime owner;
    private final Function<? super I, ? extends O> work;
    private final Consumer<? super O> succeeded;
    private final Consumer<? super Throwable> failed;
    private boolean busy;
    private Optional<I> waiting = Optional.empty();

    public LatestTask(
            Tasks tasks,
            String name,
            Lifetime owner,
            Function<? super I, ? extends O> work,
            Consumer<? super O> succeeded,
            Consumer<? super Throwable> failed) {
        this.tasks = tasks;
        this.name = name;
        this.owner = owner;
        this.work = work;
        this.succeeded = succeeded;
        this.failed = failed;
    }

    /// Processes an input now or, if a call is running, after it, replacing any waiting input.
    public void take(I input) {
        if (busy) {
            waiting = Optional.of(input);
            return;
        }
        busy = true;
        tasks.<O>start(
                name,
                owner,
                () -> work.apply(input),
                result -> next(() -> succeeded.accept(result)),
                failure -> next(() -> failed.accept(failure)));
    }

    private void next(Runnable outcome) {
        try {
            outcome.run();
        } finally {
            busy = false;
            var input = waiting;
            waiting = Optional.empty();
            input.ifPresent(this::take);
        }
    }
}
