package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Runs an optional query against shared storage with a one-second timeout, so that a slow pool
/// does not block the caller.
final class TimedQuery {
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private TimedQuery() {}

    /// Returns the query's result; empty if it takes more than a second or throws an
    /// [ApiException]. A slow query still runs to completion, so that a driver can cache the result
    /// for the next caller.
    static <T> Optional<T> of(Supplier<T> question) {
        var task = new FutureTask<>(question::get);
        Thread.startVirtualThread(task);
        try {
            return Optional.of(task.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException late) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException) {
                return Optional.empty();
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
