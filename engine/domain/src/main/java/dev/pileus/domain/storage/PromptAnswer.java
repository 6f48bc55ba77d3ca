package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Asks shared storage a question whose answer the caller can do without.
final class PromptAnswer {
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private PromptAnswer() {}

    /// Returns the answer; empty if it takes more than a second, or is an [ApiException]. A late
    /// question runs to its end, so that a driver can keep the answer for the next caller.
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
