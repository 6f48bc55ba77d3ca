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

/// A task on its way. Thread-safe.
final class RunningTask implements Progress {
    /// The secrets of its lines, and what a command is started with.
    private static final Set<String> PRIVATE = Set.of("fds", "environment");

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

    /// @param starter who asked for it; absent when the server acts by itself
    /// @param changed is told after each change, outside of any lock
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

    /// Whether somebody may know of it: who may use its project, and who has started it.
    boolean isFor(Caller caller) {
        return caller.mayUse(project()) || isBy(caller);
    }

    boolean isBy(Caller caller) {
        return starter.filter(caller::isSameAs).isPresent();
    }

    synchronized boolean isRunning() {
        return !phase.isFinal();
    }

    /// With the secrets of its lines: for the answer to whoever starts it, and for nobody else.
    Operation snapshot() {
        return snapshot(Set.of());
    }

    /// What everybody sees who may know of it.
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

    /// Asks the work to stop; its thread decides when it has.
    void cancel() {
        interrupt(false);
    }

    /// Interrupts also work that cannot be cancelled: the daemon is ending.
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

    /// Work that was asked to stop and came to its end all the same has not been cancelled.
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

    /// Where an operation stands (contract 5.3).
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
