package dev.pileus.model.backup.retention;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Deletes and thins old backups, and never removes an archive that it has shown as staying.
///
/// @param unfinished whether an earlier deletion has not yet freed its room
public record PrunePlan(Retention retention, List<RetentionDecision> shown, boolean unfinished)
        implements PlannedChange {
    public PrunePlan {
        shown = List.copyOf(shown);
    }

    /// Reads the store, but no archive; blocks.
    public static PrunePlan of(Retention retention) {
        var store = retention.store();
        return new PrunePlan(retention, retention.forecast(), store.exists() && store.isSweepDue());
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return RetentionDecision.effects(shown);
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        var rows =
                shown.stream()
                        .map(one ->
                                new PlanSheet.Row(
                                        one.name(),
                                        one.name(),
                                        messages.text(one.action()),
                                        messages.moments().full(one.backup().startedAt()),
                                        messages.text(one.scope()),
                                        messages.text(one.why()),
                                        one.removes() ? Tone.DANGER : Tone.OK))
                        .toList();
        return new PlanSheet(
                messages.text("retention.title"),
                messages.text(Phrase.of("retention.subtitle", retention.policy().words())),
                List.of(),
                List.of(
                        messages.text("retention.backup"),
                        messages.text("plan.action"),
                        messages.text("retention.started"),
                        messages.text("retention.scope"),
                        messages.text("plan.why")),
                rows,
                "",
                "",
                Stream.concat(obstacles().stream(), RetentionDecision.lastCopies(shown).stream())
                        .toList(),
                "",
                new PlanSheet.Approval(
                        messages.text("retention.delete"), obstacles().isEmpty(), true, ""));
    }

    @Override
    public List<String> identities() {
        return RetentionDecision.removals(shown);
    }

    @Override
    public List<Remark> obstacles() {
        return !unfinished && shown.stream().noneMatch(RetentionDecision::removes)
                ? List.of(
                        Remark.neutral(shown.isEmpty() ? "retention.noneOwn" : "retention.nothing"))
                : List.of();
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public Optional<Phrase> activity() {
        return Optional.of(Phrase.of("retention.title"));
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var agreed =
                shown.stream()
                        .filter(RetentionDecision::removes)
                        .collect(
                                Collectors.toMap(
                                        one -> one.backup().name(),
                                        RetentionDecision::remainingFiles));
        Predicate<RetentionDecision> isAgreed =
                one ->
                        Optional.ofNullable(agreed.get(one.backup().name()))
                                .filter(one.remainingFiles()::containsAll)
                                .isPresent();
        try (var _ = retention.store().lock()) {
            var decisions =
                    retention.decide(Retention.Listener.of(progress)).stream()
                            .filter(one -> !one.removes() || isAgreed.test(one))
                            .toList();
            var remarks = new ArrayList<>(retention.delete(decisions));
            spared(decisions).ifPresent(remarks::add);
            if (Retention.succeeded(remarks)) {
                var left = retention.store().names();
                decisions.stream()
                        .filter(one -> !one.isThinned())
                        .map(one -> result(one, left))
                        .map(List::of)
                        .forEach(context.readBack()::expect);
            } else {
                // A notice shows only the first remark.
                remarks.sort(Comparator.comparing(Remark::tone, Effect.WORST_TONE_FIRST));
            }
            return new Outcome(Retention.succeeded(remarks), remarks, Map.of(), Optional.empty());
        } catch (FailedException e) {
            return Outcome.failed(List.of(new Remark(Tone.DANGER, e.words())));
        }
    }

    /// Names the backups whose removal the verification has stopped or narrowed.
    private Optional<Remark> spared(List<RetentionDecision> decisions) {
        var removed = RetentionDecision.removals(decisions);
        var names =
                shown.stream()
                        .filter(planned ->
                                !removed.containsAll(RetentionDecision.removals(List.of(planned))))
                        .map(RetentionDecision::name)
                        .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Remark.neutral("retention.spared", Phrase.firstOf(names, 5, ", ")));
    }

    private static Postcondition result(RetentionDecision one, List<String> left) {
        var stored =
                StoredObjects.ifPresent(
                        Phrase.verbatim(one.name()), _ -> left.contains(one.backup().name()));
        return one.isKept() ? stored.exists() : stored.isGone();
    }
}
