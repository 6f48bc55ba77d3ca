package dev.pileus.model.join.cloud;

import dev.pileus.cloud.Notice;
import dev.pileus.cloud.plan.BuildStep;
import dev.pileus.cloud.plan.CloudBuild;
import dev.pileus.cloud.plan.CloudPlan;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The progress of a cluster build, as a table of servers and phases. Immutable.
public final class BuildProgress {
    private final List<BuildStep> steps;
    private final Map<BuildStep, State> states;

    private BuildProgress(List<BuildStep> steps, Map<BuildStep, State> states) {
        this.steps = steps;
        this.states = states;
    }

    /// The state of a step, or of a server's steps in one phase.
    public enum State {
        /// The server has no step in the phase.
        ABSENT(Tone.NEUTRAL),
        PENDING(Tone.NEUTRAL),
        RUNNING(Tone.ACCENT),
        DONE(Tone.OK),
        FAILED(Tone.DANGER);

        private final Tone tone;

        State(Tone tone) {
            this.tone = tone;
        }

        public Tone tone() {
            return tone;
        }
    }

    /// A row of the progress table, for one server or for the steps that concern the whole cluster.
    ///
    /// @param phases one state for each of the [#columns]
    /// @param step the title of the step that is running or has failed; otherwise empty
    /// @param spoken the row's text for a screen reader
    public record Row(Phrase name, List<State> phases, Phrase step, Phrase spoken) {
        public Row {
            phases = List.copyOf(phases);
        }
    }

    public static BuildProgress of(CloudPlan plan) {
        return new BuildProgress(plan.steps(), Map.of());
    }

    BuildProgress with(BuildStep step, CloudBuild.State state) {
        var changed = new HashMap<>(states);
        changed.put(
                step,
                switch (state) {
                    case RUNNING -> State.RUNNING;
                    case DONE -> State.DONE;
                    case FAILED -> State.FAILED;
                });
        return new BuildProgress(steps, changed);
    }

    /// Returns a copy for a build that has ended, in which every step that was still running is
    /// marked as failed.
    public BuildProgress stopped() {
        var changed = new HashMap<>(states);
        changed.replaceAll((_, state) -> state == State.RUNNING ? State.FAILED : state);
        return new BuildProgress(steps, changed);
    }

    /// Returns a status message with the number of completed steps and the title of the first
    /// running step.
    public Remark summary() {
        var current = steps.stream().filter(step -> state(step) == State.RUNNING).findFirst();
        var done = steps.stream().filter(step -> state(step) == State.DONE).count();
        return new Remark(
                Tone.ACCENT,
                Phrase.of("cloud.build.running", done, steps.size()),
                current.map(BuildProgress::title).orElse(Phrase.of("cloud.state.running")));
    }

    public boolean isComplete() {
        return state(steps) == State.DONE;
    }

    /// Returns the titles of the phases that the plan has.
    public List<Phrase> columns() {
        return phases().stream().map(BuildProgress::title).toList();
    }

    /// Returns a row for each server, followed by a row for the steps that concern the whole
    /// cluster.
    public List<Row> rows() {
        var phases = phases();
        return steps.stream()
                .collect(
                        Collectors.groupingBy(
                                BuildStep::member, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().isEmpty()))
                .map(entry -> row(entry.getKey(), entry.getValue(), phases))
                .toList();
    }

    /// Returns an error message with the build's failed step, the causes and advice; empty if the
    /// build is complete.
    public static Optional<Remark> failure(CloudBuild.Outcome outcome) {
        if (outcome.isDone()) {
            return Optional.empty();
        }
        var causes =
                outcome.notices().stream().filter(Notice::isError).map(NoticeTexts::of).toList();
        var advice = outcome.notices().stream().filter(one -> !one.isError()).map(NoticeTexts::of);
        var headline =
                outcome.failed()
                        .map(step -> Phrase.of("cloud.build.failedAt", title(step)))
                        .orElse(Phrase.of("cloud.build.failed"));
        return Optional.of(
                new Remark(
                        Tone.DANGER,
                        headline,
                        new Phrase.Joined(
                                "\n",
                                Stream.concat(Stream.of(NoticeTexts.firstLines(causes)), advice)
                                        .toList())));
    }

    /// Returns a build step's title, prefixed with the name of its server.
    static Phrase title(BuildStep step) {
        return Phrase.of("cloud.review.step", name(step.member()), NoticeTexts.of(step.title()));
    }

    private static Phrase title(BuildStep.Phase phase) {
        return Phrase.of("cloud.phase." + phase.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    private static Phrase name(String member) {
        return member.isEmpty() ? Phrase.of("cloud.build.cluster") : Phrase.verbatim(member);
    }

    private List<BuildStep.Phase> phases() {
        return steps.stream().map(BuildStep::phase).distinct().sorted().toList();
    }

    private Row row(String member, List<BuildStep> own, List<BuildStep.Phase> phases) {
        var marks =
                phases.stream()
                        .map(phase ->
                                state(own.stream().filter(step -> step.phase() == phase).toList()))
                        .toList();
        var current =
                own.stream()
                        .filter(step -> state(step) == State.RUNNING || state(step) == State.FAILED)
                        .findFirst();
        var spoken = new ArrayList<>(List.of(name(member)));
        for (int index = 0; index < phases.size(); index++) {
            if (marks.get(index) != State.ABSENT) {
                spoken.add(
                        Phrase.of(
                                "cloud.review.step",
                                title(phases.get(index)),
                                Phrase.of(
                                        "cloud.state."
                                                + marks.get(index)
                                                        .name()
                                                        .toLowerCase(Locale.ROOT))));
            }
        }
        return new Row(
                name(member),
                marks,
                current.map(step -> NoticeTexts.of(step.title())).orElse(Phrase.verbatim("")),
                new Phrase.Joined(", ", spoken));
    }

    private State state(BuildStep step) {
        return states.getOrDefault(step, State.PENDING);
    }

    /// Returns the combined state of a phase's steps; `DONE` only if all of them are done.
    private State state(List<BuildStep> phase) {
        var all = phase.stream().map(this::state).toList();
        return Stream.of(State.FAILED, State.RUNNING, State.PENDING, State.DONE)
                .filter(all::contains)
                .findFirst()
                .orElse(State.ABSENT);
    }
}
