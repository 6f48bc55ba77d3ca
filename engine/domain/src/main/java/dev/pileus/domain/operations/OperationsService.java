package dev.pileus.domain.operations;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.base.Deadline;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Decision;
import dev.pileus.database.WriteOutcome;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.events.EventHub;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs background operations and publishes their events (contract 5). A task's state is kept in
/// its member's memory and lost when the daemon exits; tokens are stored in the database.
/// Thread-safe.
public final class OperationsService implements AutoCloseable {
    /// How long a finished operation can still be queried.
    public static final Duration RETENTION = Duration.ofSeconds(5);

    /// How long the row of an expired operation waits for others, to be deleted in one write.
    private static final Duration GATHERING = Duration.ofMillis(500);

    /// The maximum number of running operations per restricted client.
    private static final int GUESTS_TASKS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(OperationsService.class);

    private final Database database;
    private final ThisMember here;
    private final EventHub events;
    private final InstantSource time;
    private final Supplier<UUID> ids;
    private final TokenOperations tokens;
    private final RunningTasks runs = new RunningTasks();

    /// When the rows of finished operations expire, by operation ID.
    private final Map<String, Deadline> retained = new ConcurrentHashMap<>();

    private volatile boolean draining;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("operations").factory());

    public OperationsService(
            Database database,
            ThisMember here,
            EventHub events,
            InstantSource time,
            Supplier<UUID> ids,
            TokenOperations tokens) {
        this.database = database;
        this.here = here;
        this.events = events;
        this.time = time;
        this.ids = ids;
        this.tokens = tokens;
    }

    /// Deletes the task rows left by this member's previous daemon. Call once, at startup.
    public void forgetEarlier() {
        database.change(reader -> OperationsRepository.forgetTasks(here.id()));
    }

    /// Starts a task on a virtual thread, on behalf of the current caller. Only the returned
    /// operation includes the WebSocket secrets.
    ///
    /// @throws ApiException 429 if a restricted caller has too many running operations, 503 after
    ///   [#drain]
    public Operation start(BackgroundTask task) {
        if (draining) {
            throw new ApiException(503, "This server is shutting down");
        }
        var caller = Caller.current();
        caller.filter(one -> !one.isUnrestricted()).ifPresent(this::requireRoom);
        var run =
                new RunningTask(
                        ids.get().toString(), task, caller, here.name(), time, this::publish);
        var noted =
                OperationsRepository.note(here.id(), run.id(), task, run.snapshot().createdAt());
        store(noted);
        forgetOld();
        runs.add(run);
        publish(run);
        var worker =
                Thread.ofVirtual().name("operation-" + run.id()).unstarted(() -> work(run, caller));
        run.runsOn(worker);
        worker.start();
        return run.snapshot();
    }

    /// Writes a batch that depends on no read, and so needs no check for the newest state.
    private void store(Batch batch) {
        var outcome = database.write(batch);
        if (!(outcome instanceof WriteOutcome.Applied)) {
            throw new DatabaseException("cannot record an operation: " + outcome);
        }
    }

    /// Limits a caller's operations, since each waiting one keeps its request body in memory.
    private void requireRoom(Caller caller) {
        var running =
                runs.all().stream().filter(run -> run.isRunning() && run.isBy(caller)).count();
        if (running >= GUESTS_TASKS) {
            throw new ApiException(
                    429,
                    "%d operations of this client are running: wait until some of them have ended"
                            .formatted(running));
        }
    }

    private void work(RunningTask run, Optional<Caller> caller) {
        try {
            if (caller.isPresent()) {
                caller.get()
                        .call(() -> {
                            run.task().work().run(run);
                            return run;
                        });
            } else {
                run.task().work().run(run);
            }
            run.succeed();
        } catch (InterruptedException cancelled) {
            run.endCancelled();
        } catch (ApiException refused) {
            run.fail(refused.text());
        } catch (RuntimeException | Error fault) {
            // Logs the fault and fails the operation even after an `Error`, so that waiting clients
            // do not hang.
            LOG.atLevel(clock.isShutdown() ? Level.DEBUG : Level.ERROR)
                    .setCause(fault)
                    .log("Operation {} ({}) failed", run.id(), run.task().description());
            run.fail(reason(fault));
        } finally {
            forgetLater(run);
        }
    }

    /// Returns the error message for clients, without host details such as file paths.
    private String reason(Throwable fault) {
        var words =
                switch (fault instanceof UncheckedIOException ? fault.getCause() : fault) {
                    case FileSystemException file -> file.getReason();
                    case IOException broken -> broken.getMessage();
                    case DatabaseException database -> database.getMessage();
                    case null, default -> null;
                };
        return words == null || words.contains("/")
                ? "Internal error: see the server's log"
                : words;
    }

    /// Schedules the deletion of a finished operation's database row after the retention time;
    /// until then other members need it to find the operation.
    private void forgetLater(RunningTask run) {
        retained.put(run.id(), Deadline.in(RETENTION));
        try {
            var _ =
                    clock.schedule(
                            () -> forgetWithExpired(run.id()),
                            RETENTION.plus(GATHERING).toMillis(),
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("Operation {} is forgotten at the next start", run.id());
        }
    }

    /// Deletes an operation's row, unless that is done, and in the same write all expired ones.
    private void forgetWithExpired(String id) {
        if (!retained.containsKey(id)) {
            return;
        }
        var batch = Batch.builder();
        retained.forEach((other, end) -> {
            if (end.passed()) {
                retained.remove(other);
                batch.add(OperationsRepository.forget(other));
            }
        });
        Thread.ofVirtual().start(() -> forget(batch.build()));
    }

    private void forget(Batch batch) {
        try {
            store(batch);
        } catch (DatabaseException e) {
            LOG.warn("Finished operations are forgotten at the next start: {}", e.getMessage());
        }
    }

    /// Returns this member's tasks and all tokens, as far as the caller may see them, oldest first.
    ///
    /// @param project empty for all projects; operations without a project are always included
    public List<Operation> list(String project) {
        forgetOld();
        var operations = new ArrayList<Operation>();
        runs.all().stream()
                .filter(run -> project.isEmpty() || isIn(run, project))
                .filter(OperationsService::isShown)
                .map(RunningTask::shown)
                .forEach(operations::add);
        operations.addAll(tokens());
        operations.sort(Comparator.comparing(Operation::createdAt));
        return operations;
    }

    /// Returns the number of this member's running tasks, whatever the caller may see of them.
    public long countRunning() {
        return runs.all().stream().filter(RunningTask::isRunning).count();
    }

    private static boolean isShown(RunningTask run) {
        return Caller.current().map(run::isFor).orElse(true);
    }

    /// Returns the unexpired tokens, for unrestricted callers only: a token can grant full access.
    private List<Operation> tokens() {
        if (!Caller.current().map(Caller::isUnrestricted).orElse(true)) {
            return List.of();
        }
        var known = new ArrayList<>(tokens.endedSince(time.instant().minus(RETENTION)));
        database.read(tokens::open).stream()
                .filter(token -> !token.isExpired(time.instant()))
                .forEach(token -> known.add(token.running()));
        return known;
    }

    private static boolean isIn(RunningTask run, String project) {
        return run.project().isEmpty() || run.project().equals(project);
    }

    /// Returns a task of this member or any token operation, if the caller may see it.
    ///
    /// @throws ApiException 404 if there is none
    public Operation get(String id) {
        return find(id).orElseThrow(OperationsService::notFound);
    }

    /// Finds a task of this member or any token, if the caller may see it.
    public Optional<Operation> find(String id) {
        forgetOld();
        return runs.find(id)
                .filter(OperationsService::isShown)
                .map(RunningTask::shown)
                .or(() -> tokens().stream().filter(token -> token.id().equals(id)).findFirst());
    }

    /// Returns the WebSocket channels of an operation on this member.
    ///
    /// @throws ApiException 404 if this member has no such task, 400 if it has no channels
    public OperationChannels lines(String id) {
        return runs.find(id)
                .orElseThrow(OperationsService::notFound)
                .task()
                .lines()
                .orElseThrow(() -> new ApiException(400, "This operation can't be connected to"));
    }

    /// Returns the channels of a task on this member, if other servers may connect to them.
    public Optional<OperationChannels> serverChannels(String id) {
        return runs.find(id)
                .flatMap(run -> run.task().lines())
                .filter(OperationChannels::isForServers);
    }

    /// Returns the name of the member that runs or recently ran the operation, or empty if unknown.
    public Optional<String> memberOf(String id) {
        // Falls back to the leader's state: the local replica may not have an operation that
        // another member just started.
        return database.read(reader -> OperationsRepository.member(reader, id))
                .or(() -> database.readLatest(reader -> OperationsRepository.member(reader, id)));
    }

    /// Returns the name of the other member that runs or recently ran the operation; empty if the
    /// operation is unknown or belongs to this member.
    public Optional<String> otherMember(String id) {
        return memberOf(id).filter(member -> !member.equals(here.name()));
    }

    /// Returns the names of the members that have running or recently finished tasks.
    public List<String> busyMembers() {
        return database.read(OperationsRepository::busyMembers);
    }

    /// Waits until the operation ends or the timeout expires, and returns its state. Returns at
    /// once for a token, which ends only when it is used or revoked.
    ///
    /// @throws ApiException 404 if the operation is unknown
    public Operation await(String id, Duration timeout) {
        var run = runs.find(id);
        if (run.isEmpty()) {
            return get(id);
        }
        try {
            var inTime = run.get().ended().await(timeout.toMillis(), TimeUnit.MILLISECONDS);
            LOG.debug("Waited for operation {}, ended: {}", id, inTime);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return run.get().shown();
    }

    /// Requests the cancellation of a task, or revokes a token.
    ///
    /// @throws ApiException 404 if the operation is unknown, 400 if it cannot be cancelled
    public void cancel(String id) {
        if (find(id).isEmpty()) {
            throw notFound();
        }
        var run = runs.find(id);
        if (run.isPresent()) {
            if (!run.get().snapshot().mayCancel()) {
                throw new ApiException(400, "This operation can't be cancelled");
            }
            run.get().cancel();
            return;
        }
        var token =
                database.decide(reader ->
                        tokens.open(reader).stream()
                                .filter(open -> open.id().equals(id))
                                .findFirst()
                                .map(open -> new Decision<>(tokens.end(open), open))
                                .orElseThrow(OperationsService::notFound));
        tokens.tellEnded(token);
    }

    private void publish(RunningTask run) {
        events.publish(run.shown(), run.project());
    }

    private void forgetOld() {
        runs.forgetEndedBefore(time.instant().minus(RETENTION));
    }

    private static ApiException notFound() {
        return new ApiException(404, "Operation not found");
    }

    /// Refuses new tasks from now on, and cancels those that can be cancelled.
    ///
    /// @return the tasks that are still running
    public List<Operation> drain() {
        draining = true;
        runs.all().forEach(RunningTask::cancel);
        return runs.all().stream().filter(RunningTask::isRunning).map(RunningTask::shown).toList();
    }

    /// Interrupts all running tasks.
    @Override
    public void close() {
        clock.shutdownNow();
        runs.all().forEach(RunningTask::abort);
    }

    /// The tasks of this member: those that run, and those that have just ended.
    static final class RunningTasks {
        private final Map<String, RunningTask> runs = new ConcurrentHashMap<>();

        void add(RunningTask run) {
            runs.put(run.id(), run);
        }

        Optional<RunningTask> find(String id) {
            return Optional.ofNullable(runs.get(id));
        }

        List<RunningTask> all() {
            return List.copyOf(runs.values());
        }

        void forgetEndedBefore(Instant moment) {
            runs.values().removeIf(run -> run.endedBefore(moment));
        }
    }
}
