package dev.pileus.model.history.timeline;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterDelta;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.ClusterUpdate.Change;
import dev.pileus.model.history.HistoryTrack;
import dev.pileus.model.history.timeline.TimelineTables.Backlog;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the members and instances of the cluster map in a history file. A cluster image that is
/// not current is not recorded: the time until the next current one becomes a gap. The track keeps
/// no instances in memory, and the work for a change does not grow with their number.
public final class TimelineTrack implements HistoryTrack {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineTrack.class);

    /// The number and size in bytes of changes at which a new checkpoint is written. This bounds
    /// the work to reconstruct a moment.
    private static final Backlog USUAL_LIMIT = new Backlog(2000, 200_000);

    /// How many milliseconds the timestamp of a new history entry may be ahead of the clock, so
    /// that timestamps keep increasing. If the clock is set back further, recording stops until it
    /// has caught up.
    static final long LEEWAY = 2000;

    private final Backlog limit;
    private Backlog backlog = Backlog.NONE;
    private long head;

    /// The last recorded map state without its instances; null during a gap in the recording.
    private @Nullable MapState last;

    public TimelineTrack() {
        this(USUAL_LIMIT);
    }

    TimelineTrack(Backlog limit) {
        this.limit = limit;
    }

    @Override
    public void createTables(Connection database) throws SQLException {
        new TimelineTables(database).create();
    }

    @Override
    public void begin(Connection database, Instant at, ClusterImage image) throws SQLException {
        var tables = new TimelineTables(database);
        last = null;
        head = tables.head().orElse(0L);
        // Ends the recorded interval that the previous session left open. Otherwise deleting old
        // history could move its start into this session, where it would count as recorded time.
        tables.endSpan(Math.max(head, at.toEpochMilli() - 1));
        if (canRecord(at, image)) {
            resume(tables, next(at), image);
        }
    }

    @Override
    public void record(Connection database, Instant at, ClusterUpdate update) throws SQLException {
        var tables = new TimelineTables(database);
        var before = last;
        if (!canRecord(at, update.image())) {
            if (before != null) {
                tables.endSpan(next(at) - 1);
                last = null;
            }
        } else if (before == null) {
            resume(tables, next(at), update.image());
        } else if (concernsMap(update.delta())) {
            change(tables, at, before, update);
        }
    }

    private boolean canRecord(Instant at, ClusterImage image) {
        return MapState.isCurrent(image) && at.toEpochMilli() + LEEWAY > head;
    }

    private long next(Instant at) {
        head = Math.max(head + 1, at.toEpochMilli());
        return head;
    }

    /// Returns whether a cluster update may affect the map: false if only the load, or data that
    /// the map does not show, has changed.
    private static boolean concernsMap(ClusterDelta delta) {
        var members = delta.members();
        return delta.server()
                || !delta.certificates().isEmpty()
                || !delta.instances().isEmpty()
                || !members.added().isEmpty()
                || !members.removed().isEmpty()
                || members.changed().stream()
                        .anyMatch(one ->
                                !one.before().member().equals(one.after().member())
                                        || !one.before()
                                                .reachability()
                                                .equals(one.after().reachability())
                                        || !one.before()
                                                .otherLeader()
                                                .equals(one.after().otherLeader()));
    }

    /// Resumes recording after a gap: begins a span, and stores the net difference from the last
    /// recorded state.
    private void resume(TimelineTables tables, long at, ClusterImage image) throws SQLException {
        var now = MapState.of(image, MapState.instancesOf(image.instances()));
        var before = stateAt(tables, at);
        tables.beginSpan(at, before.map(state -> MapDifference.between(state, now).summary()));
        if (before.isEmpty()) {
            checkpoint(tables, at, image);
        } else {
            backlog = tables.backlog();
            if (!before.get().equals(now)) {
                add(tables, at, ChangeSummary.NONE, StateCodec.encode(before.get(), now), image);
            }
        }
        last = new MapState(now.viewer(), now.members(), Map.of());
    }

    private void change(TimelineTables tables, Instant at, MapState known, ClusterUpdate update)
            throws SQLException {
        var instances = update.delta().instances();
        var old = new ArrayList<Instance>(instances.removed());
        instances.changed().stream().map(Change::before).forEach(old::add);
        var before = new MapState(known.viewer(), known.members(), MapState.instancesOf(old));
        var now = MapState.of(update.image(), MapState.instancesOf(instances.addedOrChanged()));
        if (!now.equals(before)) {
            var summary = MapDifference.between(before, now).summary();
            add(tables, next(at), summary, StateCodec.encode(before, now), update.image());
            last = new MapState(now.viewer(), now.members(), Map.of());
        }
    }

    private void add(
            TimelineTables tables, long at, ChangeSummary summary, byte[] step, ClusterImage image)
            throws SQLException {
        tables.addChange(at, summary, step);
        backlog = new Backlog(backlog.changes() + 1, backlog.bytes() + step.length);
        if (backlog.changes() >= limit.changes() || backlog.bytes() >= limit.bytes()) {
            checkpoint(tables, at, image);
        }
    }

    private void checkpoint(TimelineTables tables, long at, ClusterImage image)
            throws SQLException {
        var state = MapState.of(image, MapState.instancesOf(image.instances()));
        tables.addCheckpoint(at, StateCodec.encode(MapState.EMPTY, state));
        backlog = Backlog.NONE;
    }

    /// Replaces all checkpoints and changes before `oldest` with one checkpoint.
    @Override
    public void prune(Connection database, Instant oldest) throws SQLException {
        var tables = new TimelineTables(database);
        long cut = oldest.toEpochMilli();
        var base = tables.stepBefore(cut);
        if (base.isEmpty()) {
            return;
        }
        var state = stateAt(tables, base.get());
        if (state.isPresent()) {
            tables.addCheckpoint(base.get(), StateCodec.encode(MapState.EMPTY, state.get()));
        } else {
            backlog = limit; // the next change then has a checkpoint
        }
        tables.deleteBefore(cut, state.isPresent() ? base.get() : cut);
        head = Math.max(head, tables.head().orElse(0L));
    }

    /// Returns the state at a moment; empty if there is none, or if it is damaged.
    private static Optional<MapState> stateAt(TimelineTables tables, long at) throws SQLException {
        var steps = tables.steps(at);
        try {
            return steps.isEmpty() ? Optional.empty() : Optional.of(StateCodec.replay(steps));
        } catch (IOException damaged) {
            LOG.warn("Cannot read the map at {}", Instant.ofEpochMilli(at), damaged);
            return Optional.empty();
        }
    }
}
