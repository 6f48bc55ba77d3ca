package dev.pileus.model.backup.job;

import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Finds the [BackupJournal] of a cluster. All methods block.
///
/// @param configuration the console's configuration directory, which need not exist
public record BackupJournals(Path configuration) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{12}");

    /// Returns the journal of an open cluster, which it asks for its identity.
    public BackupJournal of(ClusterConnection connection) {
        var cluster = connection.identifyCluster();
        // A connection that was opened during an outage has no server information of its own.
        var server =
                connection.isAnswered() ? connection.server() : connection.api().server().get();
        return of(cluster, connection.current().name(), server.environment().serverName());
    }

    /// Returns the journal of a cluster of which an image is at hand.
    public BackupJournal of(ClusterConnection connection, ClusterImage image) {
        var server = image.isRead() ? image.server() : connection.server();
        return of(
                connection.cluster(image),
                connection.current().name(),
                server.environment().serverName());
    }

    BackupJournal of(ClusterIdentity identity, String connection, String server) {
        var cluster = JournalCluster.of(identity.traits(), connection, server);
        var file =
                find(identity, connection)
                        .map(BackupJournal::file)
                        .orElseGet(() -> file(identity.journals().getFirst()));
        return new BackupJournal(this, file, cluster);
    }

    /// Finds the journal of a cluster without asking it. Of several, which earlier releases could
    /// begin, prefers the one of the connection with that name.
    public Optional<BackupJournal> find(ClusterIdentity cluster, String connection) {
        return all(_ -> {}).stream()
                .filter(journal -> cluster.journals().contains(journal.id()))
                .max(
                        Comparator.comparing(
                                journal -> journal.cluster().connections().contains(connection)));
    }

    /// Finds the journal that a schedule names.
    public Optional<BackupJournal> withId(String id) {
        return Optional.of(id)
                .filter(ID.asMatchPredicate())
                .map(this::file)
                .flatMap(file ->
                        file.read()
                                .map(content -> new BackupJournal(this, file, content.cluster())));
    }

    BackupStore store(String location) {
        return BackupStores.of(location, configuration);
    }

    /// Fails if a folder is that of a set-up, and its disk is not mounted.
    void requireMounted(BackupStore store) {
        all(_ -> {}).stream()
                .flatMap(journal -> journal.schedules().stream())
                .map(SavedSchedule::setup)
                .filter(setup -> setup.folder().equals(store.location()))
                .forEach(BackupSetup::requireFolder);
    }

    /// Returns the readable journals, and reports the others.
    List<BackupJournal> all(Consumer<Phrase> unreadable) {
        var journals = new ArrayList<BackupJournal>();
        try (var entries = Files.list(folder())) {
            for (var entry : entries.sorted().toList()) {
                try {
                    withId(new JournalFile(entry).id()).ifPresent(journals::add);
                } catch (FailedException e) {
                    unreadable.accept(e.words());
                }
            }
        } catch (IOException e) {
            if (Files.exists(folder())) {
                unreadable.accept(new JournalFile(folder()).failed(e).words());
            }
        }
        return journals;
    }

    private JournalFile file(String id) {
        return new JournalFile(folder().resolve(id));
    }

    private Path folder() {
        return configuration.toAbsolutePath().resolve("backups");
    }
}
