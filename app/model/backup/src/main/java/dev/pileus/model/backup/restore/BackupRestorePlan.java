package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Restores from a backup. Succeeds only if nothing that was asked for is left out.
///
/// @param essential the steps whose failure ends the restore
/// @param remarks obstacles, cautions and notes
/// @param statements what the user must acknowledge
/// @param restored the instances and volumes of this run and of interrupted ones
public record BackupRestorePlan(
        StoredBackup backup,
        Phrase target,
        List<Step> steps,
        Set<Step> essential,
        List<Omitted> omitted,
        List<Remark> remarks,
        List<Phrase> statements,
        List<ApiObject> restored,
        RestoreJournal journal,
        Findings findings,
        Footprint footprint)
        implements StepPlan {
    /// What the plan and its result say about the archives.
    ///
    /// @param backups the IDs of those that hold them
    /// @param whole false if an archive may lack files
    record Findings(List<String> backups, List<Remark> cautions, boolean whole) {}

    /// Returns whether all that was asked for comes back.
    public boolean isWhole() {
        return omitted.isEmpty() && findings.whole();
    }

    /// Returns whether nothing is restored only because the cluster has it already.
    public boolean existsAlready() {
        var exists = Phrase.of("restore.item.exists");
        return !omitted.isEmpty() && omitted.stream().allMatch(left -> left.why().equals(exists));
    }

    /// Returns how what is restored differs from what was saved.
    public List<Remark> differences() {
        return findings.cautions();
    }

    /// Something that will not be restored.
    record Omitted(String subject, Phrase why) {
        Phrase sentence() {
            return Phrase.of("restore.omitted.why", subject, why);
        }
    }

    @Override
    public String key() {
        return "restore.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                String.join(", ", findings.backups()),
                backup.manifest().orElseThrow().cluster().name(),
                new Phrase.FullMoment(backup.startedAt()),
                restored.size(),
                target);
    }

    @Override
    public List<String> identities() {
        var all = new ArrayList<>(List.of(backup.identity()));
        for (var step : steps) {
            if (step.task() instanceof ArchiveTask task) {
                all.add(task.item().label() + " " + task.item().sha256());
            }
        }
        return all;
    }

    @Override
    public String effectHead() {
        return "restore.plan.details";
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public boolean goesOnAfterFailure(Step failed) {
        return !essential.contains(failed);
    }

    @Override
    public List<Remark> obstacles() {
        return remarks.stream().filter(TargetCheck::isObstacle).toList();
    }

    @Override
    public List<Remark> cautions() {
        var left =
                omitted.isEmpty() || steps.isEmpty()
                        ? Stream.<Remark>empty()
                        : Stream.of(Remark.caution("restore.omitted.planned", omittedNames()));
        return Stream.concat(
                        Stream.concat(left, findings.cautions().stream()),
                        remarks.stream()
                                .filter(one -> !TargetCheck.isObstacle(one))
                                .sorted(Comparator.comparing(one -> one.tone() == Tone.NEUTRAL)))
                .toList();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return statements.isEmpty()
                ? Optional.empty()
                : Optional.of(new Phrase.Joined(" ", statements));
    }

    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        return Stream.concat(
                        StepPlan.super.rows(messages).stream(),
                        omitted.stream()
                                .map(one ->
                                        new PlanSheet.Row(
                                                one,
                                                one.subject(),
                                                messages.text("restore.step.omit"),
                                                "",
                                                messages.text(one.why()),
                                                "",
                                                Tone.CAUTION)))
                .toList();
    }

    @Override
    public Phrase failure(Step step) {
        return Phrase.of("restore.plan.failed", step.subject(), step.action());
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        var open =
                steps.stream()
                        .filter(one ->
                                one.task() instanceof DefinitionTask.Constrain
                                        && !done.contains(one))
                        .map(Step::subject)
                        .toList();
        return Optional.of(
                new Remark(
                        Tone.CAUTION,
                        Phrase.of(
                                findings.backups().size() > 1
                                        ? "restore.plan.restOfSeveral"
                                        : "restore.plan.rest",
                                done.size(),
                                steps.size(),
                                backup.id()),
                        open.isEmpty()
                                ? Phrase.verbatim("")
                                : Phrase.of(
                                        "restore.plan.unconstrained", RestoreDraft.some(open))));
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        Outcome outcome;
        try (var _ = backup.hold()) {
            outcome = StepPlan.super.run(context, progress);
        }
        var report =
                Optional.of(outcome).filter(Outcome::isDone).map(_ -> context.readBack().confirm());
        // The journal lets the next run start again what has not kept running.
        if (report.filter(ResultReport::isAsPlanned).isPresent()) {
            restored.forEach(journal::forget);
        }
        return conclude(outcome, report);
    }

    /// Adds to the outcome of the steps what the restore lacks.
    ///
    /// @param report empty if a step has failed
    Outcome conclude(Outcome outcome, Optional<ResultReport> report) {
        // The runner reports an unconfirmed result only of a plan that is done.
        var doubts = report.filter(found -> !found.isAsPlanned() && !isWhole());
        var told = new ArrayList<>(doubts.map(ResultReport::remarks).orElse(outcome.remarks()));
        // Beside a message of success, the result would count as done in part.
        doubts.ifPresent(_ -> told.removeIf(remark -> remark.tone() == Tone.OK));
        if (!omitted.isEmpty() && outcome.isDone() && doubts.isEmpty()) {
            var names = RestoreDraft.some(restored.stream().map(ApiObject::title).toList());
            told.addFirst(
                    Remark.caution(
                            "restore.omitted.partly",
                            restored.isEmpty() ? Phrase.of("restore.omitted.definitions") : names,
                            omittedNames(),
                            String.join(", ", findings.backups())));
        } else if (!omitted.isEmpty()) {
            told.add(Remark.caution("restore.omitted.result", omittedNames()));
        }
        if (outcome.isDone()) {
            told.addAll(
                    findings.whole() || doubts.isPresent() ? told.size() : 0, findings.cautions());
        }
        return new Outcome(outcome.isDone() && isWhole(), told, outcome.states(), Optional.empty());
    }

    private Phrase omittedNames() {
        return RestoreDraft.some(omitted.stream().map(Omitted::subject).distinct().toList());
    }
}
