package dev.pileus.domain;

import dev.pileus.domain.caller.Caller;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// Runs tasks concurrently, each on its own virtual thread, with the current [Caller] bound.
public final class Parallel {
    /// The concurrency limit for jobs that stop a container, transfer its files or start it.
    public static final int HEAVY_JOBS =
            Math.clamp(Runtime.getRuntime().availableProcessors() * 2L, 4, 16);

    private Parallel() {}

    /// Applies the function to all elements concurrently and waits for the results. The first
    /// failure is rethrown and interrupts the remaining tasks.
    ///
    /// @return the results, in the order of the elements
    /// @throws IllegalStateException if the calling thread was interrupted
    public static <T, R> List<R> map(Collection<T> things, Function<? super T, R> work) {
        var caller = Caller.current();
        Function<T, R> named =
                thing ->
                        caller.isPresent()
                                ? caller.get().call(() -> work.apply(thing))
                                : work.apply(thing);
        var results =
                things.stream().gather(Gatherers.mapConcurrent(Integer.MAX_VALUE, named)).toList();
        // Throws if the thread was interrupted: `mapConcurrent` keeps waiting and only restores the
        // flag, but a caller that is being closed must stop.
        if (Thread.currentThread().isInterrupted()) {
            throw new IllegalStateException("Interrupted while others were busy");
        }
        return results;
    }

    /// Runs the job for each element and waits until all have finished. Jobs must record their
    /// failures instead of throwing.
    ///
    /// @param most the maximum number of concurrent jobs
    /// @throws InterruptedException if interrupted; thrown once the running jobs have ended, and no
    ///   further job starts
    public static <T> void each(Collection<T> things, int most, Job<T> job)
            throws InterruptedException {
        var caller = Caller.current();
        var places = new Semaphore(most);
        var running = new ArrayList<Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var thing : things) {
                places.acquire();
                running.add(
                        threads.submit(() -> {
                            try {
                                return caller.isPresent()
                                        ? caller.get().call(() -> done(job, thing))
                                        : done(job, thing);
                            } finally {
                                places.release();
                            }
                        }));
            }
            for (var one : running) {
                var ignored = one.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("A job has thrown", e.getCause());
        }
    }

    private static <T> T done(Job<T> job, T thing) throws InterruptedException {
        job.run(thing);
        return thing;
    }

    /// The task that is run for each element of a collection, on its own thread.
    @FunctionalInterface
    public interface Job<T> {
        void run(T thing) throws InterruptedException;
    }
}
