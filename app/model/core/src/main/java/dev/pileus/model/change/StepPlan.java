package dev.pileus.model.change;

import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.ShutdownLimit.Stopping;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A change that consists of steps, run in order by default. An implementation is a record that
/// supplies the steps and texts; the dialog, execution and outcome are shared.
public interface StepPlan extends PlannedChange {
    /// Returns the prefix of the plan's message keys, e.g. `members.remove.`. The suffixes are
    /// `title`, `subtitle`, `run` (the button), `activity`, `done`, and `failed`, which has the
    /// subject of the failed step as `{0}`.
    String key();

    /// Returns the format arguments of the plan's messages, such as `title` and `done`. The message
    /// `failed` does not use them.
    List<Object> arguments();

    List<Step> steps();

    /// Returns whether the remaining steps still run after one has failed.
    default boolean goesOnAfterFailure() {
        return false;
    }

    /// Returns whether the remaining steps still run after this one has failed.
    default boolean goesOnAfterFailure(Step failed) {
        return goesOnAfterFailure();
    }

    /// Returns how many steps run concurrently. Above 1, the steps must be independent, and a
    /// failure does not stop the others.
    default int atOnce() {
        return 1;
    }

    /// Returns the headline for a failed step, shown before the server's error message.
    default Phrase failure(Step step) {
        return Phrase.of(key() + "failed", step.subject());
    }

    default Phrase subtitle() {
        return text("subtitle");
    }

    /// Returns the message shown after all steps have succeeded. One with the tone `OK` disappears
    /// after a timeout, so a result that the user must act on needs another tone.
    default Remark result() {
        return new Remark(Tone.OK, text("done"));
    }

    /// Describes the state in which the completed steps leave the cluster after a failure.
    ///
    /// @param done the steps that were carried out
    default Optional<Remark> leftBehind(Set<Step> done) {
        return Optional.empty();
    }

    /// Returns the change to offer after all steps have succeeded, such as an undo.
    default Optional<FollowUp> followUp() {
        return Optional.empty();
    }

    /// Returns the change to offer after a step has failed, such as an undo of the others.
    ///
    /// @param done the steps that were carried out
    default Optional<FollowUp> followUp(Set<Step> done) {
        return Optional.empty();
    }

    /// Returns the message key for the header of the column that shows each step's effect.
    default String effectHead() {
        return "plan.effect";
    }

    /// Returns the message keys for the headers of the five columns. An empty key hides the second.
    default List<String> heads() {
        return List.of("plan.subject", "plan.action", "plan.goesTo", effectHead(), "plan.why");
    }

    /// Returns whether the console's own mover runs a step, which no stock command equals.
    default boolean usesMover() {
        return false;
    }

    /// Returns the rows of the plan dialog's table; by default, one per step.
    default List<PlanSheet.Row> rows(Messages messages) {
        return steps().stream().map(step -> step.row(messages)).toList();
    }

    /// One step as the user sees it, which may take several requests.
    ///
    /// @param subject the name of the affected object
    /// @param effect the consequence, or the impact on users meanwhile; may be empty
    /// @param command the stock command that does the same, ready for a POSIX shell; may be empty
    record Step(String subject, Phrase action, Phrase effect, String command, Task task) {
        /// Returns the table row for this step, with the step as its key.
        public PlanSheet.Row row(Messages messages) {
            return new PlanSheet.Row(
                    this, subject, messages.text(action), "", messages.text(effect), "", Tone.OK);
        }
    }

    /// Thrown when a step was started but did not complete.
    class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Optional<Phrase> result;
        private final transient Phrase words;

        /// Creates an exception that is shown under the plan's usual failure headline.
        ///
        /// @param words the error message; the server's own if it sent one
        public FailedException(Phrase words) {
            this(Optional.empty(), words);
        }

        /// Creates an exception with its own headline.
        ///
        /// @param result describes the resulting state, in place of [StepPlan#failure]
        public FailedException(Phrase result, Phrase words) {
            this(Optional.of(result), words);
        }

        private FailedException(Optional<Phrase> result, Phrase words) {
            super(words.toString());
            this.result = result;
            this.words = words;
        }

        Optional<Phrase> result() {
            return result;
        }

        /// Returns the error message to show to the user.
        public Phrase words() {
            return words;
        }

        /// Returns the error message to show for any exception.
        public static Phrase wordsOf(Throwable failure) {
            return ErrorTexts.of(failure);
        }
    }

    /// Returns the plan's message with the given key suffix, formatted with its arguments.
    default Phrase text(String kind) {
        return Phrase.of(key() + kind, arguments().toArray());
    }

    /// Returns the effects of the steps' tasks. A plan whose tasks have effects adds its own to
    /// these.
    @Override
    default List<Effect> effects(ClusterImage image) {
        return steps().stream().flatMap(step -> step.task().effects(image).stream()).toList();
    }

    @Override
    default boolean isEmpty() {
        return steps().isEmpty();
    }

    @Override
    default Optional<Phrase> activity() {
        return Optional.of(text("activity"));
    }

    @Override
    default PlanSheet sheet(Messages messages) {
        var rows = rows(messages);
        var obstacles = obstacles();
        var steps = steps();
        var heads = heads();
        var limits = steps.stream().flatMap(step -> Stopping.of(step.task()).stream()).toList();
        return new PlanSheet(
                messages.text(text("title")),
                messages.text(subtitle()),
                verdicts(),
                List.of(
                        messages.text(heads.get(0)),
                        heads.get(1).isEmpty() ? "" : messages.text(heads.get(1)),
                        head(heads.get(2), rows, PlanSheet.Row::place, messages),
                        head(heads.get(3), rows, PlanSheet.Row::meanwhile, messages),
                        head(heads.get(4), rows, PlanSheet.Row::why, messages)),
                rows,
                "",
                "",
                Stream.of(obstacles, cautions(), ShutdownLimit.remarks(limits))
                        .flatMap(List::stream)
                        .toList(),
                steps.stream()
                        .map(Step::command)
                        .filter(command -> !command.isEmpty())
                        .collect(Collectors.joining("\n")),
                usesMover(),
                new PlanSheet.Approval(
                        messages.text(text("run")),
                        obstacles.isEmpty(),
                        isDestructive(),
                        acknowledgement().map(messages::text).orElse("")));
    }

    /// Returns a column's header; empty, which hides the column, if all its cells are empty.
    private static String head(
            String key,
            List<PlanSheet.Row> rows,
            Function<PlanSheet.Row, String> cell,
            Messages messages) {
        return rows.stream().map(cell).allMatch(String::isEmpty) ? "" : messages.text(key);
    }

    @Override
    default Outcome run(StepContext context, Progress progress) {
        return runSteps(context, progress, Step::task);
    }

    /// Runs the steps with other tasks than their own, which may share state for one run.
    default Outcome runSteps(StepContext context, Progress progress, Function<Step, Task> tasks) {
        return new StepExecutor(this, context, progress, tasks).run();
    }
}
