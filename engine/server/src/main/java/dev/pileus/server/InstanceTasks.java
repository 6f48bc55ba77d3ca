package dev.pileus.server;

import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.Interrupts.Work;
import dev.pileus.domain.confinement.ConfinementWarnings;
import dev.pileus.domain.instances.creation.ImageVolumes;
import dev.pileus.domain.instances.lifecycle.Autostart;
import dev.pileus.domain.instances.lifecycle.InstanceSupervisor;
import dev.pileus.domain.networks.FanService;
import dev.pileus.domain.networks.NetworkHost;
import dev.pileus.domain.networks.NetworkWarnings;
import dev.pileus.domain.quotas.SizeWarnings;
import dev.pileus.domain.recovery.RecordWriter;
import dev.pileus.domain.schedules.SnapshotScheduler;
import dev.pileus.domain.volumes.UnknownDataWarnings;
import dev.pileus.domain.volumes.VolumeRecovery;
import dev.pileus.server.peers.CoalescingTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs the background tasks for this member's instances and networks: startup recovery,
/// reconciliation and cleanup.
final class InstanceTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceTasks.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIDY = Duration.ofMinutes(1);

    /// The cleanup interval for interrupted moves and evacuations; short, since a user may be
    /// waiting for the instance.
    private static final Duration CLEAR_UP = Duration.ofSeconds(10);

    /// The interval of the search for data that the database does not know, which lists all pools.
    private static final Duration UNKNOWN_DATA = Duration.ofMinutes(5);

    /// The time for which changes of profiles are collected before the records of instances follow.
    private static final Duration RECORDS_DELAY = Duration.ofSeconds(10);

    /// The maximum number of concurrent reconciliation passes.
    private static final int LOOKS = 8;

    /// The retry delay of startup steps while the database is unavailable.
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private static final Duration FIRST_AUTOSTART_PAUSE = Duration.ofSeconds(5);

    private final InstanceSupervisor keeper;
    private final NetworkHost networks;
    private final ImageVolumes images;
    private final Database database;
    private final List<ChangeSubscription> changes = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService clock = clock("instances-");

    /// Runs cleanup on separate threads, since deleting files may take hours.
    private final ScheduledExecutorService tidying = clock("tidying-");

    /// Polls the fan networks on separate threads, since that blocks while the cluster has no
    /// quorum.
    private final ScheduledExecutorService fans = clock("fans-");

    /// Gives each start task its own thread, since one may wait for days and must not block others.
    private final ExecutorService starts = Executors.newVirtualThreadPerTaskExecutor();

    private final Semaphore looks = new Semaphore(LOOKS);

    InstanceTasks(
            InstanceSupervisor keeper,
            NetworkHost networks,
            ImageVolumes images,
            Database database) {
        this.keeper = keeper;
        this.networks = networks;
        this.images = images;
        this.database = database;
    }

    private static ScheduledExecutorService clock(String name) {
        return Executors.newScheduledThreadPool(
                2, Thread.ofPlatform().daemon().name(name, 0).factory());
    }

    /// Runs the work after changes of the tables; changes before a run begins share that run.
    private ChangeSubscription follow(Set<String> tables, Work work) {
        var isQueued = new AtomicBoolean();
        Runnable run =
                () -> {
                    isQueued.set(false);
                    attempt(work);
                };
        return database.watch(
                TableListener.of(
                        tables,
                        () -> {
                            if (!clock.isShutdown() && !isQueued.getAndSet(true)) {
                                clock.execute(run);
                            }
                        }));
    }

    void start(
            MoveWiring moves,
            VolumeRecovery volumes,
            NetworkWarnings warnings,
            UnknownDataWarnings unknownData,
            RecordWriter records) {
        var reporter = reporter("network-warnings", warnings::reconcile);
        Work followNetworks =
                () -> {
                    networks.follow();
                    reporter.ask();
                };
        changes.add(follow(NetworkHost.TABLES, followNetworks));
        changes.add(follow(Set.of("instances"), networks::followInstances));
        changes.add(follow(FanService.TABLES, networks.fans()::invalidate));
        changes.add(follow(InstanceSupervisor.TABLES, keeper::follow));
        changes.add(follow(ImageVolumes.TABLES, images::follow));
        var steps = new ArrayList<>(moves.recovery());
        steps.addAll(
                List.of(
                        volumes::run,
                        this::startInstances,
                        () -> attempt(followNetworks),
                        () -> repeat(moves, volumes)));
        steps.add(() -> every(tidying, Duration.ZERO, UNKNOWN_DATA, alone(unknownData::reconcile)));
        steps.add(() -> everyAlone(CLEAR_UP, unknownData::reconcileIfOutdated));
        steps.add(() -> keepCurrent(records));
        begin(clock, steps);
    }

    /// Writes the outdated records of instances at once, after changes of profiles, and every
    /// minute.
    private void keepCurrent(RecordWriter records) {
        var writer = reporter("instance-records", records::reconcile);
        changes.add(
                database.watch(
                        TableListener.of(
                                Set.of("profiles"), () -> writer.askAfter(RECORDS_DELAY))));
        writer.ask();
    }

    /// Returns a task that runs an update on request and every minute. It has its own thread, since
    /// a write blocks while the cluster has no quorum.
    private CoalescingTask reporter(String name, Work update) {
        var task =
                CoalescingTask.start(name, () -> attempt(() -> runIgnoringDatabaseErrors(update)));
        changes.add(task::close);
        every(clock, TIDY, task::ask);
        return task;
    }

    /// Updates the warnings about confinement, at once and then every minute.
    void schedule(ConfinementWarnings warnings) {
        begin(tidying, List.of(warnings::reconcile, () -> everyAlone(TIDY, warnings::reconcile)));
    }

    /// Updates the warnings about sizes, after changes of disks and every minute.
    void schedule(SizeWarnings warnings) {
        var reporter = reporter("size-warnings", warnings::reconcile);
        changes.add(database.watch(TableListener.of(SizeWarnings.TABLES, reporter::ask)));
    }

    /// Polls the snapshot schedules, several times a minute.
    void schedule(SnapshotScheduler snapshots) {
        every(
                clock,
                CLEAR_UP,
                () -> {
                    try {
                        snapshots.poll();
                    } catch (DatabaseException e) {
                        LOG.debug("Takes scheduled snapshots later: {}", e.getMessage());
                    }
                });
    }

    /// Runs the steps in order. On a database error, retries the failed and the remaining steps
    /// later; on any other error, retries only the failed step and continues with the rest.
    static void begin(ScheduledExecutorService clock, List<Work> steps) {
        clock.execute(() -> {
            for (var i = 0; i < steps.size(); i++) {
                var left = steps.subList(i, steps.size());
                try {
                    steps.get(i).run();
                } catch (DatabaseException e) {
                    LOG.debug("Starts instances later: {}", e.getMessage());
                    later(clock, AGAIN, left);
                    return;
                } catch (InterruptedException e) {
                    return;
                } catch (RuntimeException e) {
                    if (clock.isShutdown()) {
                        return;
                    }
                    LOG.error("Cannot do all that the start of this member needs", e);
                    later(clock, TIDY, left.subList(0, 1));
                }
            }
        });
    }

    private static void later(ScheduledExecutorService clock, Duration delay, List<Work> steps) {
        var _ = clock.schedule(() -> begin(clock, steps), delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void startInstances() throws InterruptedException {
        keeper.begin().forEach(project -> autostart(project, FIRST_AUTOSTART_PAUSE));
    }

    /// Repeats an autostart until it is complete, with pauses that double up to a minute.
    private void autostart(Autostart project, Duration pause) {
        var next = Collections.min(List.of(pause.multipliedBy(2), TIDY));
        starts.execute(() ->
                attempt(() -> {
                    if (!project.attempt()) {
                        later(clock, pause, List.of(() -> autostart(project, next)));
                    }
                }));
    }

    private void repeat(MoveWiring moves, VolumeRecovery volumes) {
        everyAlone(TIDY, networks::retry);
        every(fans, POLL_INTERVAL, networks.fans()::poll);
        every(clock, POLL_INTERVAL, this::reconcileAsync);
        every(tidying, TIDY, keeper::tidy);
        every(tidying, TIDY, images::prune);
        every(
                tidying,
                TIDY,
                () -> {
                    volumes.run();
                    volumes.deleteExpired();
                });
        every(tidying, CLEAR_UP, moves::clearUp);
        moves.shared.schedule(this::everyAlone);
    }

    /// Runs a task periodically, each run on a thread of its own, since shared storage may not
    /// answer for a long time. Skips a run while the previous one is still in progress.
    private void everyAlone(Duration period, Work work) {
        every(clock, period, alone(work));
    }

    private Work alone(Work work) {
        var free = new Semaphore(1);
        return () -> {
            if (free.tryAcquire()) {
                starts.execute(() -> {
                    try {
                        attempt(() -> runIgnoringDatabaseErrors(work));
                    } finally {
                        free.release();
                    }
                });
            }
        };
    }

    private static void runIgnoringDatabaseErrors(Work work) throws InterruptedException {
        try {
            work.run();
        } catch (DatabaseException e) {
            LOG.debug("Repeats a periodic task later: {}", e.getMessage());
        }
    }

    private static void every(ScheduledExecutorService clock, Duration period, Work work) {
        every(clock, period, period, work);
    }

    private static void every(
            ScheduledExecutorService clock, Duration first, Duration period, Work work) {
        var _ =
                clock.scheduleWithFixedDelay(
                        () -> attempt(work),
                        first.toMillis(),
                        period.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /// Starts a reconciliation pass on its own thread, so that later passes handle the other
    /// instances while one is slow to start.
    private void reconcileAsync() {
        if (looks.tryAcquire()) {
            starts.execute(() -> {
                try {
                    attempt(keeper::reconcile);
                } finally {
                    looks.release();
                }
            });
        }
    }

    private static void attempt(Work work) {
        try {
            work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.atLevel(level(e)).setCause(e).log("Cannot look after instances and their networks");
        }
    }

    /// Returns the log level of a failure: debug if the daemon is stopping, which shows as an
    /// interrupt or as a task rejected by a stopped executor.
    static Level level(RuntimeException failure) {
        return Thread.currentThread().isInterrupted()
                        || failure instanceof RejectedExecutionException
                ? Level.DEBUG
                : Level.ERROR;
    }

    /// Stops the background tasks and the instances, and releases the networks, for a host
    /// shutdown.
    void end() {
        close();
        attempt(keeper::end);
        attempt(networks::release);
    }

    @Override
    public void close() {
        changes.forEach(ChangeSubscription::close);
        for (var executor : List.of(starts, fans, tidying, clock)) {
            executor.shutdownNow();
        }
    }
}
