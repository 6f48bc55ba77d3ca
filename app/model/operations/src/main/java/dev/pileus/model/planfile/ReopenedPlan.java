package dev.pileus.model.planfile;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The plan for a saved file's request, recomputed for the cluster's current state.
///
/// @param objections why the file does not cover this plan; empty if it does
public record ReopenedPlan(
        PlannedChange current, List<Remark> objections, PlanApplication application)
        implements PlannedChange {
    public ReopenedPlan {
        objections = List.copyOf(objections);
    }

    /// Returns the recomputed plan's sheet, headed by the reasons why the file cannot be applied,
    /// or else by the time when it was saved.
    @Override
    public PlanSheet sheet(Messages messages) {
        var sheet = current.sheet(messages);
        var approval = sheet.approval();
        var saved =
                Remark.neutral(
                        "planfile.opened", new Phrase.FullMoment(application.saved().savedAt()));
        return new PlanSheet(
                sheet.title(),
                sheet.subtitle(),
                Stream.concat(
                                objections.isEmpty() ? Stream.of(saved) : objections.stream(),
                                sheet.verdicts().stream())
                        .toList(),
                sheet.heads(),
                sheet.rows(),
                sheet.nothing(),
                sheet.after(),
                sheet.remarks(),
                sheet.commands(),
                sheet.approximate(),
                new PlanSheet.Approval(
                        approval.title(),
                        approval.possible() && objections.isEmpty(),
                        approval.destructive(),
                        approval.acknowledgement()));
    }

    @Override
    public List<Remark> obstacles() {
        return Stream.concat(objections.stream(), current.obstacles().stream()).toList();
    }

    @Override
    public List<Remark> verdicts() {
        return current.verdicts();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return current.effects(image);
    }

    @Override
    public List<Remark> cautions() {
        return current.cautions();
    }

    @Override
    public boolean isDestructive() {
        return current.isDestructive();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return current.acknowledgement();
    }

    @Override
    public List<Phrase> statements() {
        return current.statements();
    }

    @Override
    public Optional<Phrase> otherProduction() {
        return current.otherProduction();
    }

    @Override
    public boolean keepsOriginal() {
        return current.keepsOriginal();
    }

    @Override
    public boolean isEmpty() {
        return objections.isEmpty() && current.isEmpty();
    }

    /// Always requires the user to review the plan, since the file may come from another person.
    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public Optional<Phrase> activity() {
        return current.activity();
    }

    @Override
    public boolean needsWatching() {
        return current.needsWatching();
    }

    @Override
    public Map<Object, PlanSheet.State> states(ClusterImage now) {
        return current.states(now);
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return application.run(current, context, progress);
    }
}
