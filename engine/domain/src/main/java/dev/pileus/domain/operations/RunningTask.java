package dev.pileus.domain.operations;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.domain.caller.Caller;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The state of a running or recently finished task on this member. Thread-safe.
final class RunningTask implements Progress {
    /// The metadata keys shown only to the initiating client: channel secrets and exec environment.
    private static final Set<String> PRIVATE = Set.of("fds", "control", "fs", "environment");

    private final String id;
    private volatile BackgroundTask task;
    private final Optional<Caller> starter;
    private final String location;
    private final Instant createdAt;
    private final InstantSource time;
    private final Consumer<RunningTask> changed;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Map<String, JsonNode> metadata = new TreeMap<>();
    private OperationPhase phase = OperationPhase.RUNNING;
    private Instant updatedAt;
    private String fault = "";
    private @Nullable Thread thread;
    private boolean cancellable;

    /// Creates the state of a task that is about to run.
    ///
    /// @param starter the caller that requested it; empty if the server started it
    /// @param changed called after each change, outside of any lock
    RunningTask(
            String id,
            BackgroundTask task,
            Optional<Caller> starter,
            String location,
            InstantSource time,
            Consumer<RunningTask> changed) {
        this.id = id;
        this.task = task;
        this.starter = starter;
        this.location = location;
        this.time = time;
        this.changed = changed;
        this.createdAt = time.instant();
        this.updatedAt = createdAt;
        this.cancellable = task.cancellable();
        store(task.metadata());
    }

    String id() {
        return id;
    }

    BackgroundTask task() {
        return task;
    }

    String project() {
        return task.project();
    }

    /// Returns whether the caller may see the task: it has access to the project or started the
    /// task.
    boolean isFor(Caller caller) {
        return caller.mayUse(project()) || isBy(caller);
    }

    boolean isBy(Caller caller) {
        return starter.filter(caller::isSameAs).isPresent();
    }

    synchronized boolean isRunning() {
        return !phase.isFinal();
    }

    /// Returns the operation including its channel secrets, only for the response that starts it.
    Operation snapshot() {
        return snapshot(Set.of());
    }

    /// Returns the operation without its secrets, for listings and events.
    Operation shown() {
        return snapshot(task.lines().isPresent() ? PRIVATE : Set.of());
    }

    private synchronized Operation snapshot(Set<String> hidden) {
        var told = new TreeMap<>(metadata);
        told.keySet().removeAll(hidden);
        return new Operation(
                id,
                task.kind().title(),
                task.description(),
                createdAt,
                updatedAt,
                phase.word(),
                phase.code(),
                task.resources(),
                told,
                cancellable && !phase.isFinal(),
                fault,
                location);
    }

    @Override
    public void put(String key, Object value) {
        putAll(Map.of(key, value));
    }

    @Override
    public void putAll(Map<String, ?> values) {
        synchronized (this) {
            store(values);
            updatedAt = time.instant();
        }
        changed.accept(this);
    }

    private void store(Map<String, ?> values) {
        values.forEach((key, value) -> metadata.put(key, Json.mapper().valueToTree(value)));
    }

    synchronized void runsOn(Thread worker) {
        thread = worker;
    }

    /// Interrupts a cancellable task. It stays in CANCELLING until its thread finishes.
    void cancel() {
        interrupt(false);
    }

    /// Interrupts the task even if it is not cancellable, because the daemon is shutting down.
    void abort() {
        interrupt(true);
    }

    private void interrupt(boolean always) {
        synchronized (this) {
            if (phase != OperationPhase.RUNNING || !(always || cancellable)) {
                return;
            }
            phase = OperationPhase.CANCELLING;
            updatedAt = time.instant();
            if (thread != null) {
                thread.interrupt();
            }
        }
        changed.accept(this);
    }

    @Override
    public synchronized void refuseCancellation() throws InterruptedException {
        if (phase == OperationPhase.CANCELLING) {
            Thread.interrupted(); // the exception takes the place of the flag
            throw new InterruptedException();
        }
        cancellable = false;
    }

    void succeed() {
        end(OperationPhase.SUCCESS, "");
    }

    void fail(String text) {
        end(OperationPhase.FAILURE, text);
    }

    void endCancelled() {
        end(OperationPhase.CANCELLED, "");
    }

    /// Records the final phase. A task that completes despite a cancellation request is not
    /// reported as cancelled.
    private void end(OperationPhase last, String text) {
        synchronized (this) {
            phase = last;
            fault = text;
            updatedAt = time.instant();
            thread = null;
            task = task.over();
        }
        changed.accept(this);
        ended.countDown();
    }

    CountDownLatch ended() {
        return ended;
    }

    synchronized boolean endedBefore(Instant moment) {
        return phase.isFinal() && updatedAt.isBefore(moment);
    }

    /// The status of an operation (contract 5.3).
    enum OperationPhase {
        RUNNING("Running", StatusCode.RUNNING),
        CANCELLING("Cancelling", StatusCode.CANCELLING),
        SUCCESS("Success", StatusCode.SUCCESS),
        FAILURE("Failure", StatusCode.FAILURE),
        CANCELLED("Cancelled", StatusCode.CANCELLED);

        private final String word;
        private final int code;

        OperationPhase(String word, int code) {
            this.word = word;
            this.code = code;
        }

        String word() {
            return word;
        }

        int code() {
            return code;
        }

        boolean isFinal() {
            return code >= StatusCode.SUCCESS;
        }
    }
}
