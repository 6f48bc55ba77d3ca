package dev.pileus.model.history.timeline;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.timeline.TimelineTables.Backlog;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// A console that records into a real history file, by a clock that the test turns.
public final class Recording implements AutoCloseable {
    static final Instant START = Instant.parse("2026-11-20T08:00:00Z");

    private final HistoryStore store;
    private final long sizeLimit;
    private Instant now = START;
    private TimelineTrack track;
    private HistoryRecorder recorder;

    Recording(Path folder) {
        this(folder, HistoryRecorder.SIZE_LIMIT);
    }

    Recording(Path folder, long sizeLimit) {
        this.sizeLimit = sizeLimit;
        store = new HistoryStore(folder.resolve("cluster.db"));
        open();
    }

    private void open() {
        track = new TimelineTrack(new Backlog(4, 10_000));
        recorder = new HistoryRecorder(store, List.of(track), () -> now, sizeLimit);
    }

    /// Records an image a second later, and returns that moment.
    Instant see(ClusterImage image) {
        pass(Duration.ofSeconds(1));
        recorder.see(image);
        recorder.flush();
        return now;
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    Instant now() {
        return now;
    }

    /// Closes the console and opens it again later.
    void reopenAfter(Duration time) {
        recorder.close();
        pass(time);
        open();
    }

    void prune(Instant oldest) throws SQLException {
        try (var database = connect()) {
            track.createTables(database);
            track.prune(database, oldest);
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + store.path());
    }

    /// Returns a reader that shares nothing but the file with the recorder.
    Timeline timeline() {
        return new Timeline(new HistoryStore(store.path()), () -> now);
    }

    @Override
    public void close() {
        recorder.close();
    }
}
