package dev.pileus.domain.operations;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Decision;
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

/// Starts work in the background and tells of it (contract 5). Tasks live in the memory of their
/// member and are forgotten when its daemon ends; tokens live in the database. Safe for use by many
/// threads.
public final class OperationsService implements AutoCloseable {
    /// How long an operation that has ended can still be asked for.
    public static final Duration RETENTION = Duration.ofSeconds(5);

    /// How many a client limited to projects may have under way.
    private static final int GUESTS_TASKS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(OperationsService.class);

    private final Database database;
    private final ThisMember here;
    private final EventHub events;
    private final InstantSource time;
    private final Supplier<UUID> ids;
    private final TokenOperations tokens;
    private final RunningTasks runs = new RunningTasks();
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

    /// Forgets what an earlier daemon of this member was busy with; to be called once, at the
    /// start.
    public void forgetEarlier() {
        database.change(reader -> OperationsRepository.forgetTasks(here.id()));
    }

    /// Starts a task; it runs in the name of the current caller.
    public Operation start(BackgroundTask task) {
        var caller = Caller.current();
        caller.filter(one -> !one.isUnrestricted()).ifPresent(this::demandRoom);
        var run =
                new RunningTask(
                        ids.get().toString(), task, caller, here.name(), time, this::publish);
        var noted =
                OperationsRepository.note(here.id(), run.id(), task, run.snapshot().createdAt());
        database.change(reader -> noted);
        forgetOld();
        runs.add(run);
        publish(run);
        var worker =
                Thread.ofVirtual().name("operation-" + run.id()).unstarted(() -> work(run, caller));
        run.runsOn(worker);
        worker.start();
        return run.snapshot();
    }

    /// What waits keeps the document that asked for it in memory.
    private void demandRoom(Caller caller) {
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
            // whoever waits for it has to be told in any case
            LOG.error("Operation {} ({}) failed", run.id(), run.task().description(), fault);
            run.fail(reason(fault));
        } finally {
            forgetLater(run);
        }
    }

    /// What the clients of a project are told: nothing of the host, such as the paths of files.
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

    /// Others have to find it as long as this member can tell of it.
    private void forgetLater(RunningTask run) {
        try {
            var _ =
                    clock.schedule(
                            () -> Thread.ofVirtual().start(() -> forget(run)),
                            RETENTION.toMillis(),
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("Operation {} is forgotten at the next start", run.id());
        }
    }

    private void forget(RunningTask run) {
        try {
            database.change(reader -> OperationsRepository.forget(run.id()));
        } catch (DatabaseException e) {
            // the next start of this daemon forgets it
            LOG.warn("Cannot forget operation {}: {}", run.id(), e.getMessage());
        }
    }

    /// What this member works on, and every token, as far as the caller may know of it.
    ///
    /// @param project empty: of all projects; what belongs to none is always there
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

    private static boolean isShown(RunningTask run) {
        return Caller.current().map(run::isFor).orElse(true);
    }

    /// Whoever knows a token can become anybody: they are for those who may do everything.
    private List<Operation> tokens() {
        if (!Caller.current().map(Caller::isUnrestricted).orElse(true)) {
            return List.of();
        }
        var known = new ArrayList<>(tokens.endedSince(time.instant().minus(RETENTION)));
        database.read(tokens::open).forEach(token -> known.add(token.running()));
        return known;
    }

    private static boolean isIn(RunningTask run, String project) {
        return run.project().isEmpty() || run.project().equals(project);
    }

    /// What this member knows of it.
    ///
    /// @throws ApiException 404 if that is nothing
    public Operation get(String id) {
        return find(id).orElseThrow(OperationsService::notFound);
    }

    /// What this member knows and the caller may know: its own tasks, and every token.
    public Optional<Operation> find(String id) {
        forgetOld();
        return runs.find(id)
                .filter(OperationsService::isShown)
                .map(RunningTask::shown)
                .or(() -> tokens().stream().filter(token -> token.id().equals(id)).findFirst());
    }

    /// The lines by which clients talk to something this member works on.
    ///
    /// @throws ApiException 404 when it does not, 400 when that takes no lines
    public OperationChannels lines(String id) {
        return runs.find(id)
                .orElseThrow(OperationsService::notFound)
                .task()
                .lines()
                .orElseThrow(() -> new ApiException(400, "This operation can't be connected to"));
    }

    /// The member that works on it, or has just done so; absent when nobody does.
    public Optional<String> memberOf(String id) {
        // it may have begun a moment ago, on a member whose writes are not here yet
        return database.read(reader -> OperationsRepository.member(reader, id))
                .or(() -> database.readLatest(reader -> OperationsRepository.member(reader, id)));
    }

    /// The same, unless it is this one.
    public Optional<String> otherMember(String id) {
        return memberOf(id).filter(member -> !member.equals(here.name()));
    }

    /// Members that work on something.
    public List<String> busyMembers() {
        return database.read(OperationsRepository::busyMembers);
    }

    /// Waits for the end, or for as long as the caller wants; a token ends only by being used or
    /// revoked, and is not waited for.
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

    /// Asks work to stop, or revokes a token.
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

    /// Interrupts what still runs.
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
