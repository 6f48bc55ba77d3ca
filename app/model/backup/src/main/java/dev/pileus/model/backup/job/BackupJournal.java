package dev.pileus.model.backup.job;

import dev.pileus.model.backup.job.JournalFile.Content;
import dev.pileus.model.backup.job.RecordedRun.Result;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The schedules of one cluster and the outcomes of its runs, which the window and the command line
/// share. Methods block, and throw a [FailedException] with a text for the user. Thread-safe.
public final class BackupJournal {
    private final BackupJournals journals;
    private final JournalFile file;
    private final JournalCluster cluster;

    BackupJournal(BackupJournals journals, JournalFile file, JournalCluster cluster) {
        this.journals = journals;
        this.file = file;
        this.cluster = cluster;
    }

    /// Returns the stable ID by which a schedule names the cluster.
    public String id() {
        return file.id();
    }

    public List<SavedSchedule> schedules() {
        return file.read().map(Content::schedules).orElse(List.of());
    }

    public Optional<SavedSchedule> schedule(String name) {
        return schedules().stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /// Returns the first schedule of backups.
    public Optional<BackupSetup> setup() {
        return schedules().stream()
                .map(SavedSchedule::setup)
                .filter(one -> !one.isTest())
                .findFirst();
    }

    public BackupSetup requireSetup() {
        return setup().orElseThrow(() -> new FailedException(Phrase.of("backupjob.notSetUp")));
    }

    /// Returns the schedule of a name, or without a name the only one.
    public BackupSetup select(Optional<String> name) {
        var all = schedules().stream().map(SavedSchedule::setup).toList();
        var found = all.stream().filter(one -> name.map(one.name()::equals).orElse(true)).toList();
        if (found.size() != 1) {
            throw new FailedException(
                    all.isEmpty()
                            ? Phrase.of("backupjob.notSetUp")
                            : Phrase.of("backupjob.choose", lines(all)));
        }
        return found.getFirst();
    }

    /// Gives a set-up the name of the schedule that does the same with the same folder, which it
    /// will thus replace, or else a free name.
    public BackupSetup withName(BackupSetup setup) {
        return setup.named(
                schedules().stream()
                        .map(SavedSchedule::setup)
                        .filter(one ->
                                one.folder().equals(setup.folder())
                                        && one.scope().equals(setup.scope())
                                        && one.test().equals(setup.test()))
                        .map(BackupSetup::name)
                        .findFirst()
                        .orElseGet(() -> freeName(setup.name())));
    }

    /// Returns a name, or if it is in use the lowest free number from 2.
    public String freeName(String wanted) {
        return Stream.concat(Stream.of(wanted), Stream.iterate(2, n -> n + 1).map(String::valueOf))
                .filter(name -> schedule(name).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /// Saves a schedule in the place of the one of its name, and marks its folder, which must
    /// exist.
    public void save(BackupSetup setup, Instant now) {
        save(setup, Optional.empty(), now);
    }

    void save(BackupSetup setup, Optional<JobAccess> access, Instant now) {
        if (!setup.isTest()) {
            requireOneRetention(setup);
            new FolderHistory(this, journals.store(setup.folder())).requireBackups();
        }
        setup.markFolder();
        change(content -> {
            var all = new LinkedHashMap<String, SavedSchedule>();
            content.schedules().forEach(one -> all.put(one.name(), one));
            all.merge(
                    setup.name(),
                    new SavedSchedule(setup, access, now),
                    (old, _) -> new SavedSchedule(setup, access.or(old::access), old.setUpAt()));
            return content.withSchedules(all.values());
        });
    }

    /// Retention applies to all of a cluster's backups in a folder, so that one schedule would
    /// delete what another is to keep.
    private void requireOneRetention(BackupSetup setup) {
        for (var other : schedules().stream().map(SavedSchedule::setup).toList()) {
            if (!other.isTest()
                    && !other.name().equals(setup.name())
                    && other.folder().equals(setup.folder())
                    && !other.retention().equals(setup.retention())) {
                throw new FailedException(
                        Phrase.of(
                                "backupjob.folder.shared",
                                other.name(),
                                other.folder(),
                                other.retention().words()));
            }
        }
    }

    /// Forgets a schedule, and keeps its backups.
    void remove(String name) {
        change(content ->
                content.withSchedules(
                        content.schedules().stream()
                                .filter(one -> !one.name().equals(name))
                                .toList()));
    }

    /// Returns whether a folder holds none of the backups that were written to it.
    public boolean hasLostBackups(BackupStore store) {
        return new FolderHistory(this, store).isLost();
    }

    /// Accepts a folder that has lost its backups, by forgetting them.
    public void startAfresh(BackupStore store) {
        new FolderHistory(this, store).forgetLost();
    }

    static Phrase lines(List<BackupSetup> setups) {
        return new Phrase.Joined("\n", setups.stream().map(BackupSetup::words).toList());
    }

    /// Returns the journal with a set-up that this connection used to lead to, if this one has
    /// none.
    public Optional<BackupJournal> predecessor() {
        return !schedules().isEmpty()
                ? Optional.empty()
                : journals.all(_ -> {}).stream()
                        .filter(one ->
                                one.cluster.sharesConnection(cluster) && !one.schedules().isEmpty())
                        .findFirst();
    }

    /// Returns the set-up, the runs, and the backups that still exist. Waits at most a few seconds
    /// for a folder that hangs. Reports a failure in the result.
    public BackupStatus status() {
        try {
            var content = current();
            var faults = new ArrayList<Phrase>();
            if (content.schedules().isEmpty()) {
                // An unreadable journal may be this cluster's.
                var _ = journals.all(faults::add);
            }
            var first =
                    content.schedules().stream().filter(one -> !one.setup().isTest()).findFirst();
            var further =
                    content.schedules().stream()
                            .map(Optional::of)
                            .filter(one -> !one.equals(first))
                            .map(one -> status(one, content, List.of(), List.of()))
                            .toList();
            return status(first, content, faults, further);
        } catch (FailedException e) {
            return BackupStatus.unknown(e.words());
        }
    }

    private BackupStatus status(
            Optional<SavedSchedule> schedule,
            Content content,
            List<Phrase> faults,
            List<BackupStatus> further) {
        var setup = schedule.map(SavedSchedule::setup);
        return new BackupStatus(
                setup,
                schedule.map(SavedSchedule::setUpAt).orElse(Instant.EPOCH),
                content.runs(),
                setup.filter(BackupSetup::isTest).isPresent()
                        ? BackupCoverage.EMPTY
                        : BackupCoverage.take(journals::store, file, content.runs(), setup),
                predecessor().isPresent(),
                faults.stream().findFirst(),
                further);
    }

    /// Records the start of a run by hand. Closing the result without an outcome records it as
    /// killed.
    public RunRecorder begin(BackupStore store, BackupScope scope, Instant now) {
        return new RunRecorder(this, store.location(), scope, Optional.empty(), now);
    }

    /// Does the same for a scheduled run.
    public RunRecorder begin(BackupSetup setup, Instant now) {
        return new RunRecorder(this, setup.folder(), setup.scope(), Optional.of(setup.name()), now);
    }

    /// Records a run by hand that has failed before it began.
    public void recordFailure(BackupStore store, BackupScope scope, Phrase reason, Instant now) {
        try (var recorder = begin(store, scope, now)) {
            recorder.failed(reason);
        }
    }

    private Content current() {
        return file.read()
                .map(stored ->
                        stored.seenAs(cluster).equals(stored)
                                        && stored.runs().stream()
                                                .noneMatch(run -> run.result() == Result.RUNNING)
                                ? stored
                                : change(content -> content))
                .orElse(Content.empty(cluster));
    }

    /// Changes the content, after bringing the cluster's identity and killed runs up to date.
    Content change(UnaryOperator<Content> change) {
        return file.change(
                cluster,
                stored ->
                        change.apply(
                                stored.seenAs(cluster)
                                        .withRuns(
                                                stored.runs().stream()
                                                        .map(this::settled)
                                                        .toList())));
    }

    private RecordedRun settled(RecordedRun run) {
        if (run.result() != Result.RUNNING) {
            return run;
        }
        var abandoned = file.lock(run.number());
        abandoned.ifPresent(WriterLock::close);
        return abandoned.isPresent() ? run.ended(Result.KILLED, "", Optional.empty()) : run;
    }

    BackupJournals journals() {
        return journals;
    }

    JournalFile file() {
        return file;
    }

    JournalCluster cluster() {
        return cluster;
    }
}
