package dev.pileus.desktop.backup;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupWatch;
import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.proof.NewestCopy;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupSummary;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// The folder and the backup that the view shows. Reads them in the background. FX thread only.
final class BackupBrowser {
    private final ClusterContext context;
    private final Path configuration;
    private final InstantSource time;
    private final ObjectProperty<Shown> shown = new SimpleObjectProperty<>(new Shown.NoFolder());
    private final Map<String, List<Phrase>> damage = new ConcurrentHashMap<>();
    private Optional<String> folder = Optional.empty();
    private Optional<BackupSummary> opened = Optional.empty();
    private Lifetime reading = new Lifetime();
    private boolean visible;

    /// What the view shows.
    sealed interface Shown {
        record NoFolder() implements Shown {}

        /// Names the folder, so that turning to another one is a change.
        record Reading(String folder) implements Shown {}

        record Unreadable(Phrase reason) implements Shown {}

        /// The content of a folder.
        ///
        /// @param unread why the results of its tests are missing
        record Listed(List<BackupSummary> backups, List<NewestCopy> copies, Optional<Phrase> unread)
                implements Shown {}

        /// One backup.
        ///
        /// @param failedTests the cautions of [BackupWorth#cautions]
        record Opened(StoredBackup backup, BackupSummary summary, List<Remark> failedTests)
                implements Shown {}
    }

    BackupBrowser(ClusterContext context, BackupJob job) {
        this.time = job.clock();
        this.context = context;
        this.configuration = job.configuration();
    }

    ObservableValue<Shown> shown() {
        return shown;
    }

    Optional<String> folder() {
        return folder;
    }

    /// Returns the opened backup, or else the newest of the list that has a manifest.
    Optional<BackupSummary> current() {
        return switch (shown.get()) {
            case Shown.Opened one -> Optional.of(one.summary());
            case Shown.Listed all ->
                    all.backups().stream()
                            .filter(one -> one.scope().isPresent())
                            .filter(one -> !StoredBackup.isFuture(one.startedAt(), time.instant()))
                            .findFirst();
            default -> Optional.empty();
        };
    }

    /// Shows the backups in a folder.
    void list(String other) {
        folder = Optional.of(other);
        turnTo(Optional.empty());
    }

    void open(BackupSummary backup) {
        turnTo(Optional.of(backup));
    }

    void backToList() {
        turnTo(Optional.empty());
    }

    /// Remembers the result of a verification; no problems clear an earlier one.
    void verified(StoredBackup backup, List<Phrase> problems) {
        damage.put(backup.location(), problems);
        refresh();
    }

    /// Reads the folder again, and also the status that Health and plans use.
    void refresh() {
        BackupWatch.refreshAll();
        read();
    }

    /// Sets whether the view is on the screen. A hidden view reads nothing.
    void setVisible(boolean now) {
        visible = now;
        if (now) {
            BackupWatch.refreshAll();
        }
        read();
    }

    /// Reads the folder again. Abandons an earlier reading, which a dead mount may block.
    void read() {
        reading.close();
        if (visible && folder.isPresent()) {
            var location = folder.get();
            var wanted = opened;
            reading = context.lifetime().child();
            context.tasks()
                    .<Shown>start(
                            "read backups",
                            reading,
                            () -> load(BackupStores.of(location, configuration), wanted),
                            shown::set,
                            failure -> shown.set(new Shown.Unreadable(ErrorTexts.of(failure))));
        }
    }

    private void turnTo(Optional<BackupSummary> backup) {
        opened = backup;
        shown.set(new Shown.Reading(folder.orElseThrow()));
        read();
    }

    private Shown load(BackupStore source, Optional<BackupSummary> wanted) {
        return wanted.filter(one ->
                        source.single().isPresent()
                                || (one.store().exists()
                                        && one.store().names().contains(one.name())))
                .map(one -> StoredBackup.read(one.store(), one.name()))
                .map(this::opened)
                .orElseGet(() -> listed(source));
    }

    private Shown opened(StoredBackup backup) {
        var worth = BackupWorth.read(configuration, backup.store());
        return new Shown.Opened(
                backup, summary(backup, worth), worth.cautions(backup, backup.items()));
    }

    private Shown listed(BackupStore source) {
        var backups = backups(source);
        var worth =
                BackupWorth.read(
                        configuration, source.single().map(StoredBackup::store).orElse(source));
        var copies =
                new NewestCopy.Collector(
                        worth.results(), new ClusterRegistry(configuration).read());
        var summaries = new ArrayList<BackupSummary>();
        backups.forEach(backup -> {
            summaries.add(summary(backup, worth));
            if (summaries.getLast().state() != StoredBackup.State.DAMAGED
                    && !backup.isFuture(time.instant())) {
                copies.add(backup);
            }
        });
        return new Shown.Listed(summaries, copies.copies(), worth.unread());
    }

    /// Also accepts the folder of a single backup, which may be all that was carried off site.
    private static Stream<StoredBackup> backups(BackupStore source) {
        return Stream.concat(source.single().stream(), source.stream());
    }

    private BackupSummary summary(StoredBackup backup, BackupWorth worth) {
        return BackupSummary.of(backup, damage.getOrDefault(backup.location(), List.of()), worth);
    }
}
