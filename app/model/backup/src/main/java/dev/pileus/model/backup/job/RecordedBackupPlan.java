package dev.pileus.model.backup.job;

import dev.pileus.model.backup.retention.Retention;
import dev.pileus.model.backup.retention.RetentionDecision;
import dev.pileus.model.backup.run.BackupPlan;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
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
public record RecordedBackupPlan(
        BackupPlan backup,
        Retention retention,
        List<RetentionDecision> forecast,
        Supplier<RunRecorder> recording)
        implements PlannedChange {
    /// Returns this plan for a run whose recording has begun.
    RecordedBackupPlan recordedBy(RunRecorder begun) {
        return new RecordedBackupPlan(backup, retention, forecast, () -> begun);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(backup.preview().interruptions());
        effects.addAll(RetentionDecision.effects(forecast));
        return effects;
    }

    /// Returns false although old backups may go, since that is what the retention policy asks for.
    @Override
    public boolean isDestructive() {
        return false;
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        return backup.preview()
                .sheet(messages, retention.policy().keepsAll() ? "" : afterwards(messages));
    }

    private String afterwards(Messages messages) {
        long deleted = forecast.stream().filter(one -> !one.isKept()).count();
        long thinned = forecast.stream().filter(RetentionDecision::isThinned).count();
        var text =
                messages.text(
                                Phrase.of(
                                        "retention.afterwards",
                                        retention.policy().words(),
                                        deleted))
                        + " "
                        + messages.text(RetentionDecision.deleted(forecast));
        return thinned == 0
                ? text.strip()
                : text + "\n" + messages.text(Phrase.of("retention.afterwards.thin", thinned));
    }

    @Override
    public List<Remark> verdicts() {
        return backup.preview().verdicts();
    }

    @Override
    public List<Remark> cautions() {
        return backup.preview().cautions();
    }

    @Override
    public List<String> identities() {
        return RetentionDecision.removals(forecast);
    }

    @Override
    public List<Remark> obstacles() {
        return backup.preview().obstacles();
    }

    @Override
    public Optional<WorkClaim> claim() {
        return backup.preview().claim();
    }

    @Override
    public Optional<Phrase> activity() {
        return Optional.of(Phrase.of("backup.plan.activity", backup.preview().cluster()));
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        try (var recorder = recording.get()) {
            return backup.run(
                    context,
                    progress,
                    new BackupPlan.Completion() {
                        @Override
                        public List<Remark> stored(StoredBackup stored) {
                            recorder.wrote(stored);
                            if (stored.isComplete()) {
                                // The store was read again to tell that state.
                                context.readBack()
                                        .found(
                                                ResultFinding.holds(
                                                        Phrase.of("backup.readback", stored.id())));
                            }
                            var remarks = new ArrayList<>(prune(progress));
                            remarks.stream()
                                    .filter(one -> one.tone() == Tone.DANGER)
                                    .forEach(one -> recorder.failed(one.sentences()));
                            recorder.fault().ifPresent(remarks::add);
                            stored.store()
                                    .orphans()
                                    .forEach(text -> remarks.add(new Remark(Tone.CAUTION, text)));
                            return remarks;
                        }

                        @Override
                        public void failed(Phrase reason) {
                            recorder.failed(reason);
                        }
                    });
        }
    }

    private List<Remark> prune(Progress progress) {
        try {
            return retention.policy().keepsAll() || progress.isStopped()
                    ? List.of()
                    : retention.delete(retention.decide(Retention.Listener.of(progress)));
        } catch (FailedException e) {
            return List.of(
                    Remark.danger("retention.failed", retention.store().location(), e.words()));
        }
    }
}
