package dev.pileus.model.rolling.report;

import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Describes the progress of a rolling maintenance for display.
public record RunSummary(RunState run) {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String PREPARING = "rolling.doing.prepare";

    /// Returns the stages for a steps bar. The first, the choice of the members, is always done.
    public List<Phrase> stages() {
        return Stream.concat(
                        Stream.of(Phrase.of("rolling.stage.members")),
                        run.request().phases().stream().map(this::stage).distinct())
                .toList();
    }

    /// Returns the index of the current stage; the number of stages once the run has finished.
    public int currentStage() {
        return run.status() == RunState.Status.FINISHED
                ? stages().size()
                : stages().indexOf(stage(run.phase()));
    }

    private Phrase stage(Phase phase) {
        return Phrase.of(
                switch (phase) {
                    case CHECK, BACKUP -> "rolling.stage.checks";
                    case DOWNLOAD, UPDATE, ONE_VERSION -> "rolling.stage.update";
                    case TURNS ->
                            run.request().job().reboots()
                                    ? "rolling.stage.reboot"
                                    : "rolling.stage.command";
                });
    }

    /// Returns the steps to show as table columns: evacuate, reboot and the like while the members
    /// are maintained one after the other; before that, the check, backup and update steps.
    public List<Step> columns() {
        if (run.phase() == Phase.TURNS) {
            return run.request().turnSteps();
        }
        return Stream.of(Step.CHECK, Step.BACKUP, Step.DOWNLOAD, Step.UPDATE)
                .filter(step -> run.members().stream().anyMatch(one -> one.step(step).isPresent()))
                .toList();
    }

    /// Returns the run's status message, followed by the further remarks of a pause or by warnings
    /// about what an ended or interrupted run has left behind.
    public List<Remark> remarks(Instant now) {
        var remarks = new ArrayList<Remark>();
        switch (run.status()) {
            case RUNNING -> remarks.add(new Remark(Tone.ACCENT, withTimeLeft(now)));
            case PAUSED -> run.hold().map(Hold::remarks).ifPresent(remarks::addAll);
            case INTERRUPTED ->
                    remarks.add(
                            new Remark(
                                    Tone.CAUTION,
                                    Phrase.of("rolling.interrupted"),
                                    Phrase.of("rolling.interrupted.detail")));
            case ELSEWHERE ->
                    remarks.add(
                            new Remark(
                                    Tone.ACCENT,
                                    Phrase.of("rolling.elsewhere"),
                                    Phrase.of("rolling.elsewhere.detail")));
            case STOPPED ->
                    remarks.add(
                            new Remark(Tone.CAUTION, Phrase.of("rolling.stopped"), completion()));
            case FINISHED -> remarks.add(result());
        }
        if (run.hasEnded() || run.status() == RunState.Status.INTERRUPTED) {
            remarks.addAll(run.leftBehind());
        }
        return List.copyOf(remarks);
    }

    /// Returns whether the run has finished with every step done, and nothing left behind.
    public boolean isComplete() {
        return run.status() == RunState.Status.FINISHED
                && skipped().isEmpty()
                && run.leftBehind().isEmpty();
    }

    private Remark result() {
        if (!isComplete()) {
            return new Remark(
                    Tone.CAUTION,
                    Phrase.of("rolling.finished.partly"),
                    skipped().isEmpty()
                            ? RunWords.NOTHING
                            : Phrase.of("rolling.finished.skipped", RunWords.names(skipped())));
        }
        var job = run.request().job();
        return new Remark(
                Tone.OK,
                Phrase.of("rolling.finished." + RunWords.word(job), run.members().size()),
                run.versions()
                        .oneVersion()
                        .filter(_ -> job.updates())
                        .map(this::version)
                        .orElse(RunWords.NOTHING));
    }

    private Phrase version(String now) {
        boolean same = run.members().stream().allMatch(one -> one.versionBefore().equals(now));
        return Phrase.of(same ? "rolling.finished.sameVersion" : "rolling.versions.one", now);
    }

    private List<String> skipped() {
        return run.members().stream()
                .filter(member ->
                        member.steps().values().stream()
                                .anyMatch(state -> state.status() == StepState.Status.SKIPPED))
                .map(MemberRun::name)
                .toList();
    }

    private Phrase completion() {
        return run.request().job().turnSteps().isEmpty()
                ? RunWords.NOTHING
                : Phrase.of("rolling.completion", run.completed(), run.members().size());
    }

    private Phrase withTimeLeft(Instant now) {
        return run.remaining(now)
                .map(left ->
                        minutes(left) < 120
                                ? Phrase.of("rolling.left", activity(), minutes(left))
                                : Phrase.of(
                                        "rolling.left.hours",
                                        activity(),
                                        left.plusMinutes(30).toHours()))
                .orElseGet(this::activity);
    }

    private static long minutes(Duration left) {
        return Math.max(1, left.plus(MINUTE.dividedBy(2)).toMinutes());
    }

    /// Returns what the run is busy with, in one sentence.
    public Phrase activity() {
        if (run.phase() != Phase.TURNS) {
            return Phrase.of("rolling.phase." + RunWords.word(run.phase()));
        }
        return run.step()
                .map(step -> doing(isPreparing() ? PREPARING : activityKey(step), run.turn()))
                .or(() -> nextMember().map(next -> doing(PREPARING, List.of(next))))
                .orElseGet(() -> Phrase.of("rolling.phase.turns"));
    }

    private Phrase doing(String key, List<String> members) {
        int total = run.members().size();
        int reached = Math.min(total, run.completed() + members.size());
        return Phrase.of(key, RunWords.names(members), reached, total, members.size());
    }

    private String activityKey(Step step) {
        return step == Step.COMMAND && run.request().upgradesHosts()
                ? "rolling.doing.upgrade"
                : "rolling.doing." + RunWords.word(step);
    }

    /// Returns whether the current members wait for the preconditions of their first step, or for
    /// the Ceph precondition of a later step.
    private boolean isPreparing() {
        var turn = Set.copyOf(run.turn());
        if (waitsForCeph()) {
            return true;
        }
        return !turn.isEmpty()
                && run.members().stream()
                        .filter(member -> turn.contains(member.name()))
                        .allMatch(member -> member.elapsed(run.startedAt()).isEmpty());
    }

    private boolean waitsForCeph() {
        return run.step().filter(step -> step != Step.SETTLE).isPresent()
                && run.waiting().stream()
                        .flatMap(waiting -> waiting.gates().stream())
                        .anyMatch(gate -> gate.kind() == Gate.Kind.CEPH && !gate.isPassed());
    }

    /// Returns the heading of the list of preconditions, such as "Before node2 starts".
    public Phrase gatesTitle() {
        if (run.phase() != Phase.TURNS) {
            return Phrase.of("rolling.gates.phase");
        }
        var next = isPreparing() ? run.turn() : nextMember().stream().toList();
        return next.isEmpty()
                ? Phrase.of("rolling.gates.end")
                : Phrase.of("rolling.gates.member", RunWords.names(next), next.size());
    }

    private Optional<String> nextMember() {
        var turn = Set.copyOf(run.turn());
        return run.members().stream()
                .filter(member -> member.step(Step.SETTLE).filter(one -> !one.isOver()).isPresent())
                .map(MemberRun::name)
                .filter(name -> !turn.contains(name))
                .findFirst();
    }

    /// Returns how long the run has waited for its preconditions, such as "waiting 0:48 of 10:00".
    public Optional<Phrase> waited(Instant now) {
        return run.waiting()
                .map(waiting ->
                        Phrase.of(
                                "rolling.waiting",
                                RunWords.clock(Duration.between(waiting.since(), now)),
                                RunWords.clock(waiting.limit())));
    }

    /// Returns the title of the button that requests a pause or withdraws the request.
    public Phrase pauseTitle() {
        if (run.pauseRequested()) {
            return Phrase.of("rolling.pause.cancel");
        }
        if (run.phase() == Phase.UPDATE || run.phase() == Phase.ONE_VERSION) {
            return Phrase.of("rolling.pause.update");
        }
        return switch (run.turn().size()) {
            case 0 -> Phrase.of("rolling.pause");
            case 1 -> Phrase.of("rolling.pause.member", run.turn().getFirst());
            default -> Phrase.of("rolling.pause.members", run.turn().size());
        };
    }

    /// Returns the notes of a member's steps: reboot proofs, failures and the last lines of command
    /// output.
    public static List<Phrase> output(MemberRun member) {
        var lines = new ArrayList<Phrase>();
        for (var step : Step.values()) {
            member.step(step)
                    .filter(state -> !state.note().equals(RunWords.NOTHING))
                    .ifPresent(state -> {
                        lines.add(
                                Phrase.of(
                                        "rolling.output.step",
                                        RunWords.step(step),
                                        RunWords.status(state.status())));
                        lines.add(state.note());
                    });
        }
        return lines;
    }
}
