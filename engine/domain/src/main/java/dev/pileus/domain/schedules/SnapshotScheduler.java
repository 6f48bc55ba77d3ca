package dev.pileus.domain.schedules;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.options.SnapshotSchedule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes the snapshots that `snapshots.schedule` specifies for this member's instances and custom
/// volumes. Snapshots that were due while the daemon was not running are skipped. Not thread-safe.
public final class SnapshotScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);

    /// The longest time for which a poll catches up on missed snapshots after a stall, a lost
    /// quorum or a clock jump.
    private static final Duration LONGEST_DELAY = Duration.ofHours(1);

    private final Clock clock;
    private final Supplier<List<Subject>> subjects;
    private final Predicate<Operation> isRunning;

    /// The last scheduled snapshot operation of each instance or volume, by its URL.
    private final Map<String, Operation> started = new HashMap<>();

    /// The last minute for which the snapshot schedules have been evaluated.
    private Instant handled;

    /// An instance or volume that has a schedule.
    ///
    /// @param take starts an operation that takes a snapshot; empty if none is wanted now
    record Subject(long id, String url, String schedule, Supplier<Optional<Operation>> take) {}

    SnapshotScheduler(
            Clock clock, Supplier<List<Subject>> subjects, Predicate<Operation> isRunning) {
        this.clock = clock;
        this.subjects = subjects;
        this.isRunning = isRunning;
        this.handled = clock.instant().truncatedTo(ChronoUnit.MINUTES);
    }

    /// Creates the scheduler of a member.
    ///
    /// @param clock in the server's time zone
    public static SnapshotScheduler of(
            Clock clock, ScheduledObjects objects, OperationsService operations) {
        return new SnapshotScheduler(
                clock, objects::all, operation -> isRunning(operations, operation));
    }

    private static boolean isRunning(OperationsService operations, Operation operation) {
        try {
            return !operations.await(operation.id(), Duration.ZERO).isFinished();
        } catch (ApiException expired) {
            return false;
        }
    }

    /// Starts one snapshot of each instance or volume whose schedule has become due since the last
    /// call. Skips those whose previous snapshot is still waiting or running.
    public void poll() {
        var now = clock.instant().truncatedTo(ChronoUnit.MINUTES);
        var minutes =
                Stream.iterate(now, handled::isBefore, minute -> minute.minusSeconds(60))
                        .limit(LONGEST_DELAY.toMinutes())
                        .map(minute -> minute.atZone(clock.getZone()))
                        .toList();
        if (minutes.isEmpty()) {
            return;
        }
        var all = subjects.get();
        handled = now;
        started.values().removeIf(isRunning.negate());
        for (var subject : all) {
            try {
                if (!started.containsKey(subject.url())
                        && minutes.stream()
                                .anyMatch(
                                        SnapshotSchedule.of(subject.schedule(), subject.id())
                                                ::isDue)) {
                    subject.take()
                            .get()
                            .ifPresent(operation -> started.put(subject.url(), operation));
                }
            } catch (ApiException | DatabaseException | IllegalArgumentException e) {
                LOG.warn(
                        "Cannot take the scheduled snapshot of {}: {}",
                        subject.url(),
                        e.getMessage());
            }
        }
    }
}
