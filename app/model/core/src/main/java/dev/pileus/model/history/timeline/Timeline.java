package dev.pileus.model.history.timeline;

import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.timeline.Coverage.Span;
import dev.pileus.model.history.timeline.Overview.Mark;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the history of the cluster map that a [TimelineTrack] has recorded, in this console or in
/// another. All reads block. Thread-safe.
public final class Timeline {
    /// The maximum number of change marks, and of recording gaps, on the time slider.
    public static final int MOST_MARKS = 60;

    private static final Logger LOG = LoggerFactory.getLogger(Timeline.class);

    /// The shortest time range that the time slider shows.
    private static final Duration SHORTEST = Duration.ofMinutes(1);

    private final HistoryStore store;
    private final InstantSource time;

    public Timeline(HistoryStore store, InstantSource time) {
        this.store = store;
        this.time = time;
    }

    /// Reconstructs the cluster map as it was at a past moment.
    public PastMoment at(Instant moment) throws HistoryFault {
        return at(moment, new Replayer());
    }

    PastMoment at(Instant moment, Replayer replayer) throws HistoryFault {
        var now = time.instant();
        var coverage = coverage(now);
        if (!coverage.covers(moment)) {
            return new PastMoment.Unrecorded(
                    moment,
                    coverage.gaps(now).stream()
                            .filter(gap -> gap.from().isBefore(moment))
                            .reduce((_, later) -> later));
        }
        var steps = read(tables -> tables.steps(moment.toEpochMilli()), List.<byte[]>of());
        try {
            return steps.isEmpty()
                    ? new PastMoment.Unrecorded(moment, Optional.empty())
                    : new PastMoment.Recorded(moment, replayer.replay(steps));
        } catch (IOException damaged) {
            LOG.warn("Cannot read the map at {} from {}", moment, store.path(), damaged);
            return new PastMoment.Damaged(moment);
        }
    }

    /// Returns the change marks and recording gaps for the time slider, up to now; empty if nothing
    /// is recorded.
    ///
    /// @param range how far back to look; cut to what is recorded
    public Optional<Overview> overview(Duration range) throws HistoryFault {
        var now = time.instant();
        var coverage = coverage(now);
        if (coverage.first().isEmpty()) {
            return Optional.empty();
        }
        var first = coverage.first().get();
        var recorded = Duration.between(first, now);
        var length = range.compareTo(recorded) < 0 ? range : recorded;
        var from = now.minus(length.compareTo(SHORTEST) < 0 ? SHORTEST : length);
        var lead =
                from.isBefore(first)
                        ? Stream.of(new Gap(from, first, Optional.empty()))
                        : Stream.<Gap>empty();
        var gaps =
                Stream.concat(lead, coverage.gaps(now).stream())
                        .filter(gap -> gap.to().isAfter(from))
                        .sorted(Comparator.comparing(gap -> Duration.between(gap.to(), gap.from())))
                        .limit(MOST_MARKS)
                        .sorted(Comparator.comparing(Gap::from))
                        .toList();
        var marks = read(tables -> marks(tables, from, now), List.<Mark>of());
        return Optional.of(new Overview(from, now, marks, gaps, coverage.running()));
    }

    /// Returns one slider mark for each time slot that has changes. The slot bounds stay fixed as
    /// time passes, so that marks do not jump.
    private static List<Mark> marks(TimelineTables tables, Instant from, Instant to)
            throws SQLException {
        long first = from.toEpochMilli();
        long end = to.toEpochMilli() + 1;
        long slot = 2 * Long.highestOneBit(Math.ceilDiv(end - first, MOST_MARKS - 1));
        var marks = new ArrayList<Mark>();
        for (long start = first - Math.floorMod(first, slot); start < end; start += slot) {
            tables.changes(Math.max(start, first), Math.min(start + slot, end))
                    .map(all ->
                            new Mark(
                                    Instant.ofEpochMilli(all.at()), all.summary(), all.count() - 1))
                    .ifPresent(marks::add);
        }
        return marks;
    }

    /// Returns the latest time before `moment` at which the cluster map changed or recording
    /// resumed.
    public Optional<Instant> previous(Instant moment) throws HistoryFault {
        var change =
                read(tables -> tables.changeBefore(moment.toEpochMilli()), Optional.<Long>empty());
        return stops(change).filter(moment::isAfter).max(Comparator.naturalOrder());
    }

    /// Returns the earliest time after `moment` at which the cluster map changed or recording
    /// resumed.
    public Optional<Instant> next(Instant moment) throws HistoryFault {
        var change =
                read(tables -> tables.changeAfter(moment.toEpochMilli()), Optional.<Long>empty());
        return stops(change).filter(moment::isBefore).min(Comparator.naturalOrder());
    }

    private Stream<Instant> stops(Optional<Long> change) throws HistoryFault {
        return Stream.concat(
                change.map(Instant::ofEpochMilli).stream(),
                coverage(time.instant()).spans().stream().map(Span::began));
    }

    private Coverage coverage(Instant now) throws HistoryFault {
        // Queries the recorded map intervals first and the recording sessions second, so that each
        // interval's session is in the result even if a recorder writes in between.
        var spans = read(TimelineTables::spans, List.<TimelineTables.StoredSpan>of());
        return Coverage.of(spans, store.periods(), now);
    }

    private interface Query<T> {
        T from(TimelineTables tables) throws SQLException;
    }

    private <T> T read(Query<T> query, T nothing) throws HistoryFault {
        return store.read(
                        database -> {
                            var tables = new TimelineTables(database);
                            return tables.exist() ? query.from(tables) : nothing;
                        })
                .orElse(nothing);
    }
}
