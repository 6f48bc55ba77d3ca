package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Function;

/// Runs a task for several servers in parallel.
final class EachServer {
    private EachServer() {}

    /// Applies a function to every item, each in a thread of its own, and waits for all of them.
    ///
    /// @throws CloudException if this thread is interrupted, after the others have ended
    static <T, R> List<R> map(List<T> items, Function<T, R> work) {
        var calls = items.stream().<Callable<R>>map(item -> () -> work.apply(item)).toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = new ArrayList<R>();
            for (var future : threads.invokeAll(calls)) {
                results.add(future.get());
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CloudException(Notice.error("os.interrupted"), e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException fault
                    ? fault
                    : new IllegalStateException(e);
        }
    }
}
