package dev.pileus.model.backupjob.internal;

import dev.pileus.model.backup.internal.BackupScope;
import dev.pileus.model.backup.internal.BackupSettings;
import dev.pileus.model.backupjob.internal.JournalFile.Content;
import dev.pileus.model.backupjob.internal.RecordedRun.Result;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.internal.WriterLock;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The backup set-up of one cluster and the outcomes of its runs, which the window and the command
/// line share. Methods block, and throw a [FailedException] with a text for the user. Thread-safe.
public final class BackupJournal {
    private final BackupJournals journals;
    private final JournalFile file;
    private final ClusterTraits cluster;

    BackupJournal(BackupJournals journals, JournalFile file, ClusterTraits cluster) {
        this.journals = journals;
        this.file = file;
        this.cluster = cluster;
    }

    /// Returns the stable ID by which a schedule names the cluster.
    public String id() {
        return file.id();
    }

    public Optional<BackupSetup> setup() {
        return file.read().flatMap(Content::setup);
    }

    public BackupSetup requireSetup() {
        return setup().orElseThrow(() -> new FailedException(Phrase.of("backupjob.notSetUp")));
    }

    /// Returns the set-up, or fails if its folder is gone.
    public BackupSetup mountedSetup() {
        var setup = requireSetup();
        setup.requireFolder();
        return setup;
    }

    /// Returns how scheduled runs connect.
    public Optional<JobAccess> access() {
        return file.read().flatMap(Content::access);
    }

    /// Saves the set-up, and marks its folder, which must exist.
    public void save(BackupSetup setup, Instant now) {
        setup.markFolder();
        change(content ->
                content.withSetup(
                        Optional.of(setup), content.setup().isPresent() ? content.setUpAt() : now));
    }

    /// Forgets the set-up, and keeps the backups.
    public void removeSetup() {
        change(content -> content.withSetup(Optional.empty(), Instant.EPOCH));
    }

    /// Returns the journal with a set-up that this connection used to lead to, if this one has
    /// none.
    public Optional<BackupJournal> predecessor() {
        return setup().isPresent()
                ? Optional.empty()
                : journals.all(_ -> {}).stream()
                        .filter(one ->
                                one.cluster.sharesConnection(cluster) && one.setup().isPresent())
                        .findFirst();
    }

    /// Returns the set-up, the runs, and the backups that still exist. Waits at most a few seconds
    /// for a folder that hangs. Reports a failure in the result.
    public BackupStatus status() {
        try {
            var content = current();
            var faults = new ArrayList<Phrase>();
            if (content.setup().isEmpty()) {
                // An unreadable journal may be this cluster's.
                var _ = journals.all(faults::add);
            }
            return new BackupStatus(
                    content.setup(),
                    content.setUpAt(),
                    content.runs(),
                    BackupCoverage.take(file, content.runs(), BackupStatus.scope(content.setup())),
                    predecessor().isPresent(),
                    faults.stream().findFirst());
        } catch (FailedException e) {
            return BackupStatus.unknown(e.words());
        }
    }

    /// Records the start of a run. Closing the result without an outcome records it as killed.
    public RunRecorder begin(Path folder, BackupScope scope, boolean scheduled, Instant now) {
        return new RunRecorder(this, folder, scope, scheduled, now);
    }

    /// Records a run by hand that has failed before it began.
    public void recordFailure(BackupSettings settings, Phrase reason, Instant now) {
        try (var recorder = begin(settings.folder(), settings.scope(), false, now)) {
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
        abandoned.ifPresent(WriterLock::release);
        return abandoned.isPresent() ? run.ended(Result.KILLED, "", Optional.empty()) : run;
    }

    BackupJournals journals() {
        return journals;
    }

    JournalFile file() {
        return file;
    }

    ClusterTraits cluster() {
        return cluster;
    }
}
