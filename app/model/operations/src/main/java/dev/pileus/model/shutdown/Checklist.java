package dev.pileus.model.shutdown;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;

/// A plan whose few steps each concern the whole cluster, so that its rows begin with the action.
interface Checklist extends StepPlan {
    /// Creates a step.
    ///
    /// @param kind the end of its message keys
    /// @param names of what it concerns
    /// @param argument that of the text that says how
    static Step step(String kind, List<String> names, Task task, Object argument) {
        var key = "shutdown.step." + kind;
        int shown = Math.min(3, names.size());
        var subject =
                String.join(", ", names.subList(0, shown))
                        + (names.size() > shown ? " +" + (names.size() - shown) : "");
        return new Step(subject, Phrase.of(key), Phrase.of(key + ".how", argument), "", task);
    }

    @Override
    default List<String> heads() {
        return List.of(
                "shutdown.head.step",
                "shutdown.head.for",
                "plan.goesTo",
                "shutdown.head.how",
                "plan.why");
    }

    /// A plan file holds no names, since a step concerns whatever runs or answers at its time.
    @Override
    default List<PlanSheet.Row> rows(Messages messages) {
        return steps().stream()
                .map(step ->
                        new PlanSheet.Row(
                                step,
                                messages.text(step.action()),
                                step.subject(),
                                "",
                                messages.text(step.effect()),
                                "",
                                Tone.OK,
                                List.of(messages.text(step.action()))))
                .toList();
    }

    @Override
    default Phrase failure(Step step) {
        return Phrase.of("shutdown.failed", step.action());
    }

    @Override
    default boolean leadsWithTable() {
        return true;
    }
}
