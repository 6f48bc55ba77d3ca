package dev.pileus.model.backup.run;

import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What a [BackupPlan] shows before it runs.
///
/// @param cluster the name of the connection
public record BackupPreview(
        String cluster,
        BackupSettings settings,
        BackupSurvey survey,
        CapturePlan capture,
        BackupRoom room,
        List<Remark> poolShortages,
        List<Remark> obstacles) {

    public boolean isIncomplete() {
        return !room.refused().isEmpty()
                || !capture.refused().isEmpty()
                || !Capture.faults(capture.expected()).isEmpty()
                || !survey.blockingProjects().isEmpty()
                || survey.omissions().stream().anyMatch(one -> one.reason().isFault());
    }

    /// Returns the claim on the instances; empty on a standalone server, where nothing moves them.
    public Optional<WorkClaim> claim() {
        var keys =
                survey.candidates().stream()
                        .map(BackupCandidate::instance)
                        .filter(Objects::nonNull)
                        .map(InstanceKey::of)
                        .toList();
        return Optional.of(WorkClaim.of(WorkClaim.Kind.BACKUP).withInstances(keys, List.of()))
                .filter(_ -> survey.members().size() > 1 && !keys.isEmpty());
    }

    public List<Remark> verdicts() {
        var incomplete =
                Stream.of(Remark.danger("backup.plan.incomplete"))
                        .filter(_ -> isIncomplete() && obstacles.isEmpty());
        return Stream.concat(incomplete, room.remarks().stream()).toList();
    }

    public List<Effect> interruptions() {
        var effects = new ArrayList<Effect>();
        for (var group : capture.groups()) {
            for (var target : group.targets()) {
                var instance = Affected.of(target.key());
                switch (target.action()) {
                    case STOP -> effects.add(Effect.restarts(instance));
                    case PAUSE ->
                            effects.add(
                                    Effect.of(
                                            Effect.Kind.RESTARTS,
                                            instance,
                                            "backup.effect.paused"));
                    case NONE -> {}
                }
            }
        }
        return effects;
    }

    public List<Remark> cautions() {
        var cautions = new ArrayList<>(BackupOmission.remarks(survey.omissions()));
        cautions.addAll(survey.settingsNotes());
        survey.blockingProjects()
                .forEach(project -> cautions.add(Remark.danger("backup.plan.blocked", project)));
        cautions.addAll(poolShortages);
        cautions.addAll(new CapturePreview(capture, room, settings).remarks());
        return cautions;
    }

    /// Returns the content of the plan dialog.
    ///
    /// @param after what follows the backup; may be empty
    public PlanSheet sheet(Messages messages, String after) {
        return new PlanSheet(
                messages.text("backup.plan.title", cluster),
                messages.text("backup.plan.subtitle", settings.folder()),
                verdicts(),
                List.of(
                        messages.text("plan.subject"),
                        messages.text("plan.action"),
                        survey.members().isEmpty() ? "" : messages.text("backup.plan.member"),
                        messages.text("backup.plan.size"),
                        ""),
                survey.candidates().stream().map(one -> row(one, messages)).toList(),
                survey.candidates().isEmpty() && obstacles.isEmpty()
                        ? messages.text("backup.plan.nothing")
                        : "",
                after,
                Stream.concat(obstacles.stream(), cautions().stream()).distinct().toList(),
                "",
                new PlanSheet.Approval(
                        messages.text("backup.plan.run"), obstacles.isEmpty(), false, ""));
    }

    private PlanSheet.Row row(BackupCandidate one, Messages messages) {
        return new PlanSheet.Row(
                one.label(),
                messages.text(one.title()),
                messages.text(
                        switch (one.kind()) {
                            case INSTANCE -> "backup.plan.instance";
                            case VOLUME -> "backup.plan.volume";
                            case BUCKET -> "backup.plan.bucket";
                        },
                        one.running() && !capture.refused().containsKey(one.label()) ? 1 : 0,
                        messages.text(Capture.of(capture.method(one)).words())),
                one.member(),
                messages.text(room.sizeWords(one.label())),
                "",
                Tone.OK);
    }
}
