package dev.pileus.model.rolling.report;

import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Turns the successive states of a run into the lines of a log. Not thread-safe.
public final class RunChanges {
    private RunState last;
    private Optional<Phrase> activity = Optional.empty();

    /// The kinds of unmet preconditions that were already logged during the current activity.
    private final Set<Gate.Kind> awaited = new HashSet<>();

    /// Creates a log of the changes that follow the given state.
    ///
    /// @param first the state up to which nothing is reported
    public RunChanges(RunState first) {
        last = first;
    }

    /// Returns the log lines since the previous state: ended steps, new notes, a new activity, and
    /// preconditions that the run has begun to wait for.
    public List<Phrase> next(RunState run, Instant now) {
        var lines = new ArrayList<Phrase>();
        var before = new HashMap<String, Map<Step, StepState>>();
        last.members().forEach(member -> before.put(member.name(), member.steps()));
        for (var member : run.members()) {
            endedSteps(member, before.getOrDefault(member.name(), Map.of()), lines);
        }
        run.notes().stream().skip(last.notes().size()).forEach(note -> lines.add(note.sentences()));
        if (run.status() == RunState.Status.RUNNING) {
            var summary = new RunSummary(run);
            if (!activity.equals(Optional.of(summary.activity()))) {
                activity = Optional.of(summary.activity());
                awaited.clear();
                lines.add(summary.remarks(now).getFirst().headline());
            }
            for (var gate : run.waiting().map(RunState.Waiting::gates).orElse(List.of())) {
                if (!gate.isPassed() && awaited.add(gate.kind())) {
                    lines.add(Phrase.of("rolling.log.waiting", gate.text()));
                }
            }
        }
        last = run;
        return lines;
    }

    private static void endedSteps(
            MemberRun member, Map<Step, StepState> before, List<Phrase> lines) {
        for (var step : Step.values()) {
            var earlier = before.getOrDefault(step, StepState.PENDING);
            member.step(step)
                    .filter(state -> state.isOver() || state.status() == StepState.Status.FAILED)
                    .filter(state ->
                            state.status() != earlier.status()
                                    || state.attempt() != earlier.attempt())
                    .ifPresent(state -> lines.add(line(member, step, state)));
        }
    }

    private static Phrase line(MemberRun member, Step step, StepState state) {
        var line =
                Phrase.of(
                        "rolling.log.step",
                        member.name(),
                        RunWords.step(step),
                        RunWords.status(state.status()));
        return state.note().equals(RunWords.NOTHING)
                ? line
                : new Phrase.Joined("\n", List.of(line, state.note()));
    }
}
