package dev.pileus.model.internal.backup.job;

import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.backup.retention.Retention;
import dev.pileus.model.internal.backup.retention.RetentionDecision;
import dev.pileus.model.internal.backup.run.BackupPlan;
import dev.pileus.model.internal.backup.store.StoredBackup;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Takes a backup, records the run, and then deletes old backups.
///
/// @param forecast what retention will do if the backup succeeds
/// @param recording records the start of the run
record RecordedBackupPlan(
        BackupPlan backup,
        Retention retention,
        List<RetentionDecision> forecast,
        Supplier<RunRecorder> recording)
        implements PlannedChange {
    @Override
    public PlanSheet sheet(Messages messages) {
        var sheet = backup.sheet(messages);
        long thinned = forecast.stream().filter(RetentionDecision::isThinned).count();
        var after =
                retention.policy().keepsAll()
                        ? ""
                        : messages.text(
                                        Phrase.of(
                                                "retention.afterwards",
                                                retention.policy().words(),
                                                forecast.stream()
                                                        .filter(one -> !one.isKept())
                                                        .count()))
                                + " "
                                + messages.text(RetentionDecision.deleted(forecast))
                                + (thinned == 0
                                        ? ""
                                        : "\n"
                                                + messages.text(
                                                        Phrase.of(
                                                                "retention.afterwards.thin",
                                                                thinned)));
        return new PlanSheet(
                sheet.title(),
                sheet.subtitle(),
                sheet.verdicts(),
                sheet.heads(),
                sheet.rows(),
                sheet.nothing(),
                (sheet.after() + "\n" + after).strip(),
                sheet.remarks(),
                sheet.commands(),
                sheet.approval());
    }

    @Override
    public List<Remark> verdicts() {
        return backup.verdicts();
    }

    @Override
    public List<Remark> cautions() {
        return backup.cautions();
    }

    @Override
    public List<Remark> obstacles() {
        return backup.obstacles();
    }

    @Override
    public Optional<Phrase> activity() {
        return backup.activity();
    }

    @Override
    public Outcome run(PlanRunner.Permit permit, Progress progress) {
        try (var recorder = recording.get()) {
            return backup.then(
                            new BackupPlan.Completion() {
                                @Override
                                public List<Remark> stored(StoredBackup stored) {
                                    recorder.wrote(stored);
                                    var remarks = new ArrayList<>(prune(progress));
                                    remarks.stream()
                                            .filter(one -> one.tone() == Tone.DANGER)
                                            .forEach(one -> recorder.failed(one.sentences()));
                                    recorder.fault().ifPresent(remarks::add);
                                    return remarks;
                                }

                                @Override
                                public void failed(Phrase reason) {
                                    recorder.failed(reason);
                                }
                            })
                    .run(permit, progress);
        }
    }

    private List<Remark> prune(Progress progress) {
        try {
            return retention.policy().keepsAll() || progress.isStopped()
                    ? List.of()
                    : retention.delete(retention.decide(Retention.Listener.of(progress)));
        } catch (FailedException e) {
            return List.of(
                    Remark.danger(
                            "retention.failed", retention.folder().path().toString(), e.words()));
        }
    }
}
