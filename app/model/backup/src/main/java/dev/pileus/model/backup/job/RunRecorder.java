package dev.pileus.model.backup.job;

import dev.pileus.model.backup.job.JournalFile.Holding;
import dev.pileus.model.backup.job.RecordedRun.Result;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Records one run in a [BackupJournal]. Holds a file lock meanwhile, by which readers tell a
/// running backup from a killed one. Not thread-safe.
public final class RunRecorder implements AutoCloseable {
    /// How many runs without a backup are remembered, of each scope and way of starting.
    private static final int REMEMBERED = 10;

    private BackupJournal journal;
    private Optional<WriterLock> lock = Optional.empty();
    private RecordedRun run;
    private Optional<Phrase> fault = Optional.empty();

    RunRecorder(
            BackupJournal journal,
            String folder,
            BackupScope scope,
            Optional<String> schedule,
            Instant now) {
        this.journal = journal;
        run =
                new RecordedRun(
                        0,
                        now,
                        folder,
                        scope,
                        schedule.isPresent(),
                        schedule.orElse(""),
                        Result.RUNNING,
                        "",
                        Map.of(),
                        0);
        attempt(() -> journal.change(this::begin));
    }

    private JournalFile.Content begin(JournalFile.Content content) {
        run = run.numbered(content.runs().isEmpty() ? 1 : content.runs().getFirst().number() + 1);
        lock = journal.file().lock(run.number());
        return content.withRuns(Stream.concat(Stream.of(run), content.runs().stream()).toList());
    }

    /// Keeps a journal that cannot be written from stopping the backup.
    private void attempt(Runnable write) {
        try {
            if (fault.isEmpty()) {
                write.run();
            }
        } catch (FailedException e) {
            fault = Optional.of(e.words());
        }
    }

    /// Returns a warning if the run could not be recorded.
    Optional<Remark> fault() {
        return fault.map(why -> new Remark(Tone.CAUTION, Phrase.of("backupjob.unrecorded"), why));
    }

    /// Checks that the cluster which has answered is that of the run, and from then on records its
    /// present certificates.
    public void confirm(BackupJournal connected) {
        if (!connected.id().equals(journal.id())) {
            throw new FailedException(Phrase.of("backupjob.replaced"));
        }
        journal = connected;
    }

    /// Records the backup that the run has written.
    public void wrote(StoredBackup backup) {
        attempt(() -> record(backup));
    }

    private void record(StoredBackup backup) {
        journal.file().writeHoldings(run.number(), holdings(backup));
        var lacking =
                backup.manifest().stream()
                        .flatMap(manifest -> manifest.omissions().stream())
                        .filter(one -> one.reason().isFault())
                        .map(BackupOmission::remark)
                        .findFirst()
                        .or(() -> Capture.faults(backup.items()).stream().findFirst())
                        .map(Remark::sentences);
        end(
                run.ended(
                                backup.isComplete() ? Result.COMPLETE : Result.INCOMPLETE,
                                backup.name(),
                                lacking)
                        .adding(ResticStore.added(backup).orElse(0)),
                deleted(backup.store()));
    }

    /// Returns the runs whose backups have left a store. Lists it only if one is in doubt.
    private Set<RecordedRun> deleted(BackupStore store) {
        var doubtful =
                journal.file().read().stream()
                        .flatMap(content -> content.runs().stream())
                        .filter(one -> one.folder().equals(run.folder()) && !one.backup().isEmpty())
                        .filter(one -> !store.holds(one.backup()))
                        .collect(Collectors.toCollection(HashSet::new));
        if (!doubtful.isEmpty()) {
            var left = store.names();
            doubtful.removeIf(one -> left.contains(one.backup()));
        }
        return doubtful;
    }

    /// Records a test that has passed.
    public void passed() {
        attempt(() -> end(run.ended(Result.COMPLETE, "", Optional.empty()), Set.of()));
    }

    /// Records a failure, unless one is recorded. A backup that was written still counts.
    public void failed(Phrase reason) {
        if (run.problem().isEmpty()) {
            attempt(() ->
                    end(
                            run.ended(
                                    run.backup().isEmpty() ? Result.FAILED : run.result(),
                                    run.backup(),
                                    Optional.of(reason)),
                            Set.of()));
        }
    }

    @Override
    public void close() {
        lock.ifPresent(WriterLock::close);
    }

    private void end(RecordedRun ended, Set<RecordedRun> deleted) {
        journal.change(content -> {
            var counts = new HashMap<List<Object>, Integer>();
            var kept = new ArrayList<RecordedRun>();
            for (var one : content.runs()) {
                boolean recent =
                        counts.merge(
                                        List.of(one.scope(), one.scheduled() ? one.schedule() : ""),
                                        1,
                                        Integer::sum)
                                <= REMEMBERED;
                if (one.number() == ended.number()) {
                    kept.add(ended);
                } else if (recent
                        || one.result() == Result.RUNNING
                        || (!one.backup().isEmpty() && !deleted.contains(one))) {
                    kept.add(one);
                }
            }
            return content.withRuns(kept);
        });
        run = ended;
    }

    private static List<Holding> holdings(StoredBackup backup) {
        var definitions = backup.definitions();
        long size = definitionsSize(backup);
        var defined =
                Stream.concat(
                        definitions.pools().stream()
                                .map(pool -> DataIdentity.pool(pool.definition().name())),
                        definitions.projects().stream()
                                .map(project -> DataIdentity.project(project.name())));
        return Stream.concat(
                        backup.items().stream()
                                .map(item ->
                                        new Holding(
                                                item.identity(),
                                                item.file(),
                                                item.bytes(),
                                                !item.capture().isOneMoment())),
                        defined.map(data -> new Holding(data, BackupDefinitions.FILE, size, false)))
                .toList();
    }

    private static long definitionsSize(StoredBackup backup) {
        try {
            return backup.files().readAll(BackupDefinitions.FILE).length;
        } catch (IOException unreadable) {
            return 0;
        }
    }
}
