package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.backup.run.BackupPlan;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports an instance and its volumes as of one moment, by a backup into a temporary folder that
/// only its owner can read.
record SourceMoment(BackupPlan plan, Path folder) {
    private static final Logger LOG = LoggerFactory.getLogger(SourceMoment.class);

    /// The archives of one moment.
    record Archives(StoredBackup backup) {
        ArchiveSource of(Instance instance) {
            return find(
                    item -> item.volume() == null && item.name().equals(instance.name()),
                    instance.name());
        }

        ArchiveSource of(VolumeReading reading) {
            var volume = reading.volume();
            return find(
                    item ->
                            item.volume() != null
                                    && item.pool().equals(reading.pool())
                                    && item.name().equals(volume.name())
                                    && item.member().equals(volume.location()),
                    reading.title());
        }

        private ArchiveSource find(Predicate<BackupItem> wanted, String title) {
            return backup.items().stream()
                    .filter(wanted)
                    .findFirst()
                    .map(backup::file)
                    .orElseThrow(() -> new FailedException(Phrase.of("plan.missing", title)));
        }
    }

    /// Reads the source, and creates nothing; blocks.
    static SourceMoment prepare(TransferSurvey survey, Sources sources) {
        var folder = survey.options().folder().resolve("pileus-copy-" + UUID.randomUUID());
        var scope = new BackupScope(List.of(survey.key().project()), List.of(survey.key().name()));
        var plan =
                BackupPlan.prepare(
                        sources.connection(),
                        new BackupSettings(folder, scope, ""),
                        BackupListing.of(new BackupFolder(folder)),
                        sources.clock());
        return new SourceMoment(plan, folder);
    }

    /// Returns why the archives cannot be written, or would not show one moment.
    List<Remark> obstacles() {
        var preview = plan.preview();
        var expected = plan.expected();
        if (!preview.obstacles().isEmpty() || isOneMoment(expected)) {
            return preview.obstacles();
        }
        var refusals =
                Stream.concat(preview.verdicts().stream().skip(1), preview.cautions().stream())
                        .filter(remark -> remark.tone() == Tone.DANGER);
        var reasons = Stream.concat(faults(expected), refusals).distinct();
        return List.of(new Remark(Tone.DANGER, Phrase.of("transfer.moment.none"), joined(reasons)));
    }

    /// Returns the pauses and stops, also of other instances that write to the volumes.
    List<Effect> interruptions() {
        return plan.preview().interruptions();
    }

    /// Writes the archives; blocks. The caller must [#delete] them, also after a failure.
    ///
    /// @throws FailedException unless all are whole and of one moment
    Archives take(StepContext context, Progress progress) {
        var stored = new AtomicReference<StoredBackup>();
        var completion =
                new BackupPlan.Completion() {
                    @Override
                    public List<Remark> stored(StoredBackup backup) {
                        stored.set(backup);
                        return List.of();
                    }

                    @Override
                    public void failed(Phrase reason) {
                        // Needs no record: the outcome has the reason.
                    }
                };
        var outcome = plan.run(context, withoutRows(progress), completion);
        var backup = stored.get();
        if (context.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        if (backup == null) {
            throw new FailedException(joined(outcome.remarks().stream()));
        }
        var ofRun = new ArrayList<>(outcome.remarks());
        ofRun.removeAll(backup.remarks());
        if (!outcome.isDone() || !isOneMoment(backup)) {
            var reasons = joined(Stream.concat(ofRun.stream(), faults(backup)));
            throw new FailedException(
                    new Phrase.Joined(" ", List.of(Phrase.of("transfer.moment.none"), reasons)));
        }
        ofRun.forEach(remark -> context.readBack().note(remark.sentences()));
        return new Archives(backup);
    }

    private static boolean isOneMoment(StoredBackup backup) {
        return backup.isComplete()
                && backup.items().stream().allMatch(item -> item.capture().isOneMoment());
    }

    private static Stream<Remark> faults(StoredBackup backup) {
        var omissions =
                backup.requireManifest().omissions().stream()
                        .filter(omission -> omission.reason().isFault())
                        .toList();
        return Stream.concat(
                BackupOmission.remarks(omissions).stream(),
                Capture.remarks(backup.items()).stream());
    }

    private static Phrase joined(Stream<Remark> remarks) {
        return new Phrase.Joined(" ", remarks.map(Remark::sentences).toList());
    }

    /// Drops the states of the backup's rows, which the plan of a copy does not have.
    private static Progress withoutRows(Progress progress) {
        return new Progress() {
            @Override
            public void tell(Phrase what, double share) {
                progress.tell(what, -1);
            }

            @Override
            public void tell(Object row, PlanSheet.State state) {}

            @Override
            public boolean isStopped() {
                return progress.isStopped();
            }
        };
    }

    void delete() {
        if (Files.notExists(folder)) {
            return;
        }
        try (var entries = Files.walk(folder)) {
            for (var entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(entry);
            }
        } catch (IOException | UncheckedIOException failure) {
            LOG.warn("Cannot delete {}", folder, failure);
        }
    }
}
