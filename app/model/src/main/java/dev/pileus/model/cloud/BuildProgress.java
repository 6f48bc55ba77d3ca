package dev.pileus.model.cloud;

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

/// How far a build is, as a table of servers and phases. Immutable.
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

    /// A server, or the whole cluster.
    ///
    /// @param phases one state for each of the [#columns]
    /// @param step the one that runs or has failed; else empty
    /// @param spoken the row for a screen reader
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

    /// Returns the progress of a build that has ended: a step that was running has failed.
    public BuildProgress stopped() {
        var changed = new HashMap<>(states);
        changed.replaceAll((_, state) -> state == State.RUNNING ? State.FAILED : state);
        return new BuildProgress(steps, changed);
    }

    /// Returns how many steps are done, and the first one that runs.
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

    /// Returns a row for each server, and last one for the steps that concern all.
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

    /// Returns the failed step with the causes and the advice; empty if the build is complete.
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

    /// Returns what a step does, after the name of its server.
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

    /// A phase is done only when all its steps are.
    private State state(List<BuildStep> phase) {
        var all = phase.stream().map(this::state).toList();
        return Stream.of(State.FAILED, State.RUNNING, State.PENDING, State.DONE)
                .filter(all::contains)
                .findFirst()
                .orElse(State.ABSENT);
    }
}
