package dev.pileus.model.backup.job;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Repeater;
import dev.pileus.model.connections.ClusterConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Keeps the [BackupStatus] and the [ScheduleStates] recent in a live image. Thread-safe.
public final class BackupWatch implements AutoCloseable {
    private static final Set<BackupWatch> OPEN = ConcurrentHashMap.newKeySet();

    private final BackupJournals journals;
    private final ClusterConnection connection;
    private final Consumer<Record> observations;
    private final Repeater reading =
            new Repeater("backups", Duration.ofMinutes(1), Duration.ofMillis(200), this::read);
    private volatile ClusterImage image = ClusterImage.nothing();

    public BackupWatch(
            Path configuration, ClusterConnection connection, Consumer<Record> observations) {
        this.journals = new BackupJournals(configuration);
        this.connection = connection;
        this.observations = observations;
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
                || !before.link().equals(newest.link())
                || !before.certificates().equals(newest.certificates())) {
            reading.ask();
        }
    }

    private void read() {
        var now = image;
        if (now.isRead()) {
            // Also keeps the registry of clusters current while the window is open.
            publish(journals.of(connection, now));
        } else if (now.link() instanceof Link.Interrupted || !connection.isAnswered()) {
            journals.find(connection.lastCluster(), connection.current().name())
                    .ifPresent(this::publish);
        }
    }

    private void publish(BackupJournal journal) {
        observations.accept(journal.status());
        observations.accept(ScheduleStates.ask(journal));
    }

    @Override
    public void close() {
        OPEN.remove(this);
        reading.close();
    }
}
