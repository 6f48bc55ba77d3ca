package dev.pileus.model.instances.forms;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.SharedConfig.Field;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Sets or removes the same `user.*` keys on several instances, and can be undone.
///
/// @param undos the step that undoes each step; empty if this is an undo
public record InstanceKeysPlan(
        String key, List<Object> arguments, List<Step> steps, List<Step> undos, KindReview review)
        implements StepPlan {
    private static final String TEXTS = "config.plan.";
    private static final int NAMED = 4;

    public InstanceKeysPlan {
        arguments = List.copyOf(arguments);
        steps = List.copyOf(steps);
        undos = List.copyOf(undos);
    }

    /// Plans a step for each instance whose own config differs.
    ///
    /// @param values by key; an empty value removes the key
    public static InstanceKeysPlan of(
            List<InstanceKey> instances, Map<String, String> values, PlanFacts facts) {
        var commands = new StockCommands(facts.image().server().product(), facts.remote());
        var steps = new ArrayList<Step>();
        var undos = new ArrayList<Step>();
        var review = KindReview.NONE;
        for (var instance : instances) {
            var subject = new Entity.Instance(instance.project(), instance.name());
            var listed = FormTarget.of(subject).orElseThrow().listed(facts.image());
            if (listed.isEmpty()) {
                var unlisted = Phrase.of("config.shared.unlisted", instance.title());
                review = review.and(KindReview.refusal(unlisted));
                continue;
            }
            var changes = new ArrayList<FieldChange>();
            new TreeMap<>(values)
                    .forEach((key, value) -> {
                        var field = Field.ofKey(key);
                        var after = value.isEmpty() ? Map.<String, String>of() : Map.of("", value);
                        changes.add(new FieldChange(field, listed.get().get(field), after));
                    });
            changes.removeIf(change -> change.keys().isEmpty());
            if (!changes.isEmpty()) {
                steps.add(step(instance, changes, commands));
                undos.add(
                        step(
                                instance,
                                changes.stream().map(FieldChange::reversed).toList(),
                                commands));
            }
        }
        return plain(steps, undos, review);
    }

    private static InstanceKeysPlan plain(List<Step> steps, List<Step> undos, KindReview review) {
        var names = Phrase.firstOf(steps.stream().map(Step::subject).toList(), NAMED, ", ");
        return new InstanceKeysPlan(TEXTS, List.of(names), steps, undos, review);
    }

    private static Step step(
            InstanceKey instance, List<FieldChange> changes, StockCommands commands) {
        var subject = new Entity.Instance(instance.project(), instance.name());
        return new Step(
                instance.title(),
                new Phrase.Joined(", ", changes.stream().map(InstanceKeysPlan::action).toList()),
                Phrase.verbatim(""),
                new FieldCommands(commands, subject).of(changes),
                FormTarget.of(subject).orElseThrow().write(changes));
    }

    private static Phrase action(FieldChange change) {
        var key = change.field().key();
        return change.after().isEmpty()
                ? Phrase.of("forms.keys.unset", key)
                : Phrase.of("forms.keys.set", key + "=" + change.after().get(""));
    }

    /// Returns a copy with texts of its own, which need no `subtitle`, and further remarks.
    public InstanceKeysPlan worded(String prefix, List<Object> values, KindReview more) {
        return new InstanceKeysPlan(prefix, values, steps, undos, review.and(more));
    }

    @Override
    public Phrase subtitle() {
        return Phrase.of("forms.plan.subtitle");
    }

    @Override
    public List<Remark> verdicts() {
        return review.effects();
    }

    @Override
    public List<Remark> cautions() {
        return review.cautions();
    }

    @Override
    public List<Remark> obstacles() {
        return review.obstacles();
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public Optional<FollowUp> followUp() {
        return followUp(Set.copyOf(steps));
    }

    @Override
    public Optional<FollowUp> followUp(Set<Step> done) {
        var changed = done.stream().map(Step::subject).toList();
        var back = undos.stream().filter(undo -> changed.contains(undo.subject())).toList();
        return back.isEmpty()
                ? Optional.empty()
                : Optional.of(new FollowUp(FollowUp.UNDO, plain(back, List.of(), KindReview.NONE)));
    }
}
