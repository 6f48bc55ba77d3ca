package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.history.HistoryFault.Kind;
import dev.pileus.model.history.HistoryRecorder.Heard;
import dev.pileus.model.history.HistoryRecorder.State;
import dev.pileus.model.history.HistoryRecorder.Status;
import dev.pileus.model.history.RecordedPeriod.Ending;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Begins and ends the recording periods of a history file, keeps the file within its size limit,
/// and recovers from its faults. Not thread-safe.
final class HistoryWriter {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    /// The largest backward jump of the clock that does not end a recording period.
    private static final Duration SLACK = Duration.ofSeconds(2);

    private final HistoryFile file;
    private final List<HistoryTrack> tracks;
    private final long sizeLimit;
    private final WriterLock lock;
    private @Nullable PeriodWriter period;
    private Status status = Status.WAITING;
    private Optional<HistoryFault> fault = Optional.empty();
    private Optional<Path> setAside = Optional.empty();
    private Instant lastPass = Instant.EPOCH;
    private Instant lastWrite = Instant.EPOCH;
    private Instant failed = Instant.EPOCH;
    private boolean verified;
    private String stamp = "";

    /// The ID of the recording period whose end could not be written; 0 for none.
    private long unended;

    HistoryWriter(HistoryFile file, List<HistoryTrack> tracks, long sizeLimit) {
        this.file = file;
        this.tracks = List.copyOf(tracks);
        this.sizeLimit = sizeLimit;
        lock = new WriterLock(file.beside(".lock"));
    }

    State state() {
        return new State(status, status == Status.FAILING ? fault : Optional.empty(), setAside);
    }

    /// Writes a batch of events and the cluster state, if recording is on, the cluster is readable
    /// and this console holds the writer lock.
    ///
    /// @return whether this or another console has changed the file since the last call
    boolean write(Instant clock, ClusterImage image, List<Heard> events, boolean overflowed) {
        boolean jumped =
                clock.isBefore(lastPass.minus(SLACK))
                        || clock.isAfter(lastPass.plus(RecordedPeriod.SILENCE));
        var now = jumped || clock.isAfter(lastPass) ? clock : lastPass;
        var written = lastWrite;
        try {
            if (period != null && (!file.exists() || lock.isLost())) {
                forget();
            }
            if (period != null && file.takeDamage()) {
                throw new HistoryFault(Kind.DAMAGED, file.path(), "found by a read", null);
            }
            if (jumped || overflowed) {
                end(lastPass, jumped ? Ending.SUSPENDED : Ending.OVERLOADED);
            }
            if (file.isOff()) {
                end(now, Ending.TURNED_OFF);
                idleAndReleaseLock(Status.OFF);
            } else if (period != null) {
                extend(period, now, image, events);
            } else {
                begin(now, image, events);
            }
        } catch (HistoryFault failure) {
            recover(now, failure);
        } catch (IOException | RuntimeException failure) {
            recover(now, file.unwritable(failure));
        }
        lastPass = now;
        var before = stamp;
        stamp = file.stamp();
        return !stamp.equals(before) || !events.isEmpty() || !written.equals(lastWrite);
    }

    /// Discards the current recording period without ending it, because its history file was
    /// deleted or replaced.
    void forget() {
        period = null;
        unended = 0;
        failed = Instant.EPOCH;
        idleAndReleaseLock(Status.WAITING);
    }

    void close(Instant now) {
        try {
            if (file.exists()) {
                end(now.isBefore(lastPass) ? lastPass : now, Ending.CLOSED);
            }
        } catch (HistoryFault failure) {
            LOG.warn("The history's period was not ended: {}", failure.getMessage());
        } finally {
            lock.close();
        }
    }

    private void begin(Instant now, ClusterImage image, List<Heard> events)
            throws HistoryFault, IOException {
        if (status == Status.FAILING && Duration.between(failed, now).abs().compareTo(RETRY) < 0) {
            return;
        }
        if (!(image.link() instanceof Link.Connected) || !image.pending().isEmpty()) {
            idleAndReleaseLock(Status.WAITING);
            return;
        }
        if (!lock.acquire()) {
            status = Status.ELSEWHERE;
            return;
        }
        // Drops the queued events when taking over from another console, which has recorded them.
        var news = status == Status.ELSEWHERE ? List.<Heard>of() : events;
        file.prepare(!verified || file.takeDamage());
        verified = true;
        var next = new PeriodWriter(tracks, now, image);
        file.write(database -> {
            PeriodTable.extend(database, unended, lastWrite, Ending.UNWRITABLE);
            next.begin(database, status == Status.FAILING);
            next.write(database, now, image, news);
            return prune(database, now);
        });
        period = next;
        unended = 0;
        lastWrite = now;
        status = Status.RECORDING;
    }

    private void extend(PeriodWriter running, Instant now, ClusterImage image, List<Heard> events)
            throws HistoryFault {
        boolean due = !now.isBefore(lastWrite.plus(RecordedPeriod.HEARTBEAT));
        if (!due && events.isEmpty() && image.equals(running.image())) {
            return;
        }
        boolean found =
                file.write(database -> {
                    if (!PeriodTable.isRunning(database, running.id())) {
                        return false;
                    }
                    running.write(database, now, image, events);
                    // Extends the period only if rows were written or the heartbeat is due, so that
                    // new load figures alone cause no write to the disk.
                    if (due || Sql.number(database, "SELECT total_changes()") > 0) {
                        PeriodTable.extend(database, running.id(), now, Ending.NONE);
                        prune(database, now);
                    }
                    return true;
                });
        if (!found) {
            forget();
            return;
        }
        if (due || !file.stamp().equals(stamp)) {
            lastWrite = now;
        }
        if (image.link() instanceof Link.Interrupted) {
            end(now, Ending.LINK_LOST);
            idleAndReleaseLock(Status.WAITING);
        }
    }

    private void end(Instant at, Ending ending) throws HistoryFault {
        var running = period;
        if (running != null) {
            file.write(database -> {
                running.end(database);
                return PeriodTable.extend(database, running.id(), at, ending);
            });
            period = null;
        }
    }

    /// Sets an idle status and releases the writer lock, so that another console can record.
    private void idleAndReleaseLock(Status reason) {
        status = reason;
        lock.close();
    }

    private void recover(Instant now, HistoryFault failure) {
        if (period != null) {
            unended = period.id();
            period = null;
        }
        var lasting = failure;
        if (failure.kind() == Kind.DAMAGED) {
            LOG.warn("The history is set aside: {}", failure.getMessage());
            try {
                setAside = Optional.of(file.setAside());
                forget();
                return;
            } catch (HistoryFault stuck) {
                verified = false;
                lasting = stuck;
            }
        }
        var kind = lasting.kind();
        if (status != Status.FAILING || fault.filter(old -> old.kind() == kind).isEmpty()) {
            LOG.warn("The history is not recorded", lasting);
            fault = Optional.of(lasting);
        }
        failed = now;
        idleAndReleaseLock(Status.FAILING);
    }

    /// If the file exceeds its size limit, repeatedly deletes the oldest tenth of the recorded time
    /// until it uses at most 90 % of the limit.
    private boolean prune(Connection database, Instant now) throws SQLException {
        if (used(database) <= sizeLimit) {
            return false;
        }
        long oldest = Sql.number(database, "SELECT min(began) FROM period");
        while (used(database) > sizeLimit * 9 / 10 && oldest < now.toEpochMilli()) {
            oldest += Math.max(1, (now.toEpochMilli() - oldest) / 10);
            var cut = Instant.ofEpochMilli(oldest);
            EntryTable.prune(database, cut);
            PeriodTable.prune(database, cut);
            for (var track : tracks) {
                track.prune(database, cut);
            }
        }
        return true;
    }

    private static long used(Connection database) throws SQLException {
        return (Sql.number(database, "PRAGMA page_count")
                        - Sql.number(database, "PRAGMA freelist_count"))
                * Sql.number(database, "PRAGMA page_size");
    }
}
