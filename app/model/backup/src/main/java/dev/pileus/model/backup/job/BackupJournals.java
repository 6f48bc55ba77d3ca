package dev.pileus.model.backup.job;

import dev.pileus.api.Certificate;
import dev.pileus.client.ClientException;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Finds the [BackupJournal] of a cluster. All methods block.
///
/// @param configuration the console's configuration directory, which need not exist
public record BackupJournals(Path configuration) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{12}");

    /// Returns the journal of an open cluster, which it asks for its certificates.
    public BackupJournal of(ClusterConnection connection) {
        List<Certificate> trusted;
        try {
            trusted = connection.api().certificates().list();
        } catch (ClientException hidden) {
            trusted = List.of();
        }
        // A connection that was opened during an outage has no server information of its own.
        var server =
                connection.isAnswered() ? connection.server() : connection.api().server().get();
        return of(ClusterTraits.of(connection.current(), server, trusted));
    }

    /// Returns the journal of a cluster whose server and certificates have been read.
    public BackupJournal of(SavedConnection connection, ClusterImage image) {
        return of(ClusterTraits.of(connection, image.server(), image.certificates()));
    }

    BackupJournal of(ClusterTraits cluster) {
        var file =
                all(_ -> {}).stream()
                        .filter(one -> one.cluster().matches(cluster))
                        .max(Comparator.comparing(one -> one.cluster().sharesConnection(cluster)))
                        .map(BackupJournal::file)
                        .orElseGet(() -> file(cluster.newId()));
        return new BackupJournal(this, file, cluster);
    }

    /// Finds the journal for a connection that cannot be opened; empty if that is ambiguous.
    public Optional<BackupJournal> find(SavedConnection connection) {
        return connection
                .pin()
                .map(pin -> seenAs(connection.name(), pin.hex()))
                .orElseGet(() -> only(one -> one.connections().contains(connection.name())));
    }

    /// Finds the journal of a cluster that cannot be asked. Requires the connection's name as well
    /// as the fingerprint, since clusters may share a wildcard certificate.
    public Optional<BackupJournal> seenAs(String connection, String fingerprint) {
        return only(one ->
                one.connections().contains(connection) && one.certificates().contains(fingerprint));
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

    private Optional<BackupJournal> only(Predicate<ClusterTraits> wanted) {
        var found = all(_ -> {}).stream().filter(one -> wanted.test(one.cluster())).toList();
        return found.stream().filter(_ -> found.size() == 1).findFirst();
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
