package dev.pileus.model.internal.backup.job;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Repeater;
import dev.pileus.model.store.internal.ObservationSink;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the [BackupStatus] and the [ScheduleStates] recent in a live image. Thread-safe.
public final class BackupWatch implements AutoCloseable {
    private static final Set<BackupWatch> OPEN = ConcurrentHashMap.newKeySet();

    private final BackupJournals journals;
    private final ClusterConnection connection;
    private final ObservationSink sink;
    private final Repeater reading =
            new Repeater("backups", Duration.ofMinutes(1), Duration.ofMillis(200), this::read);
    private volatile ClusterImage image = ClusterImage.nothing();

    public BackupWatch(Path configuration, ClusterConnection connection, ObservationSink sink) {
        this.journals = new BackupJournals(configuration);
        this.connection = connection;
        this.sink = sink;
        OPEN.add(this);
        reading.start();
    }

    /// Makes all watches of this process read again. Returns at once.
    public static void refreshAll() {
        OPEN.forEach(watch -> watch.reading.ask());
    }

    /// Accepts the newest image. Returns at once.
    public void show(ClusterImage newest) {
        var before = image;
        image = newest;
        if (!before.server().equals(newest.server())
                || !before.certificates().equals(newest.certificates())) {
            reading.ask();
        }
    }

    private void read() {
        var now = image;
        if (now.isRead()) {
            var journal = journals.of(connection.current(), now);
            sink.observe(journal.status());
            sink.observe(ScheduleStates.ask(journal));
        }
    }

    @Override
    public void close() {
        OPEN.remove(this);
        reading.close();
    }
}
