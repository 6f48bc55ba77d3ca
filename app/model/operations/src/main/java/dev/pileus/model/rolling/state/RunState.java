package dev.pileus.model.rolling.state;

import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// An immutable snapshot of a rolling maintenance.
///
/// @param members the finished members, then the members being maintained, then the others in the
///   currently expected order
/// @param turn the members being maintained; empty between turns and in other phases
/// @param waiting the preconditions that the run waits for
/// @param hold present exactly while the status is `PAUSED`
/// @param pauseRequested whether the run pauses before the next turn or phase
/// @param versions the members' server versions; empty until they are first read
/// @param notes remarks for the administrator, such as where the backup is
/// @param noout the members for which the run may have set that flag of Ceph, and not cleared it
public record RunState(
        String id,
        RollingRequest request,
        Instant startedAt,
        Status status,
        Phase phase,
        List<MemberRun> members,
        List<String> turn,
        Optional<Waiting> waiting,
        Optional<Hold> hold,
        boolean pauseRequested,
        VersionBoard versions,
        List<Remark> notes,
        RunBaseline baseline,
        List<String> noout) {

    private static final Duration RECENT = Duration.ofMinutes(15);

    public RunState {
        members = List.copyOf(members);
        turn = List.copyOf(turn);
        notes = List.copyOf(notes);
        noout = List.copyOf(noout);
    }

    /// Creates the state of a run that has set no Ceph `noout` flag.
    public RunState(
            String id,
            RollingRequest request,
            Instant startedAt,
            Status status,
            Phase phase,
            List<MemberRun> members,
            List<String> turn,
            Optional<Waiting> waiting,
            Optional<Hold> hold,
            boolean pauseRequested,
            VersionBoard versions,
            List<Remark> notes,
            RunBaseline baseline) {
        this(
                id,
                request,
                startedAt,
                status,
                phase,
                members,
                turn,
                waiting,
                hold,
                pauseRequested,
                versions,
                notes,
                baseline,
                List.of());
    }

    /// The execution status of a rolling maintenance.
    public enum Status {
        RUNNING,
        /// The run is paused for the reason in [RunState#hold].
        PAUSED,
        /// No console executes the run: its console was closed, or could not save the state.
        INTERRUPTED,
        /// Another console on this computer executes the run.
        ELSEWHERE,
        STOPPED,
        FINISHED
    }

    /// The phases of a rolling maintenance, in order; see [RollingRequest#phases].
    public enum Phase {
        CHECK,
        BACKUP,
        DOWNLOAD,
        UPDATE,
        ONE_VERSION,
        TURNS
    }

    /// The preconditions that the run waits for, as of the latest poll.
    ///
    /// @param limit the waiting time after which the run pauses
    public record Waiting(List<Gate> gates, Instant since, Duration limit) {
        public Waiting {
            gates = List.copyOf(gates);
        }
    }

    public boolean hasEnded() {
        return status == Status.STOPPED || status == Status.FINISHED;
    }

    /// Returns when a step last began or ended; the start of the run before the first step.
    public Instant lastStepAt() {
        return members.stream()
                .flatMap(member -> member.steps().values().stream())
                .flatMap(step -> Stream.concat(step.began().stream(), step.ended().stream()))
                .max(Comparator.naturalOrder())
                .orElse(startedAt);
    }

    /// Returns whether the last step is recent enough for the run to resume without asking the
    /// administrator. Later, the agreed maintenance window may be over.
    public boolean isRecent(Instant now) {
        // Compares the absolute time between the last step and now: a step far in the future means
        // that the clock was changed, so its age is unknown.
        return Duration.between(lastStepAt(), now).abs().compareTo(RECENT) <= 0;
    }

    public Optional<MemberRun> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /// Returns the current step of the members being maintained; empty between turns.
    public Optional<Step> step() {
        var current = inTurn();
        return request.turnSteps().stream()
                .filter(step -> current.stream().anyMatch(member -> member.needs(step)))
                .findFirst();
    }

    /// Returns the number of members whose maintenance is finished or was skipped.
    public int completed() {
        return (int)
                members.stream()
                        .filter(one -> one.step(Step.SETTLE).filter(StepState::isOver).isPresent())
                        .count();
    }

    /// Estimates the time left from the members maintained so far; empty before the first is
    /// finished.
    public Optional<Duration> remaining(Instant now) {
        var done =
                members.stream().filter(one -> one.is(Step.SETTLE, StepState.Status.DONE)).toList();
        if (done.isEmpty() || hasEnded()) {
            return Optional.empty();
        }
        // Counts the duration of members maintained together once; they share the same end time.
        var turns = new HashMap<Optional<Instant>, Duration>();
        done.forEach(one ->
                turns.merge(
                        one.state(Step.SETTLE).ended(),
                        one.elapsed(now).orElse(Duration.ZERO),
                        (a, b) -> a.compareTo(b) > 0 ? a : b));
        var each =
                turns.values().stream()
                        .reduce(Duration.ZERO, Duration::plus)
                        .dividedBy(done.size());
        return Optional.of(each.multipliedBy(members.size() - (long) completed()));
    }

    /// Returns warnings about what remains if the run ends now, such as evacuated members or a
    /// half-done update; empty if all members are untouched or done.
    public List<Remark> leftBehind() {
        return LeftBehind.of(this);
    }

    public List<MemberRun> inTurn() {
        var names = Set.copyOf(turn);
        return members.stream().filter(member -> names.contains(member.name())).toList();
    }

    public List<MemberRun> needing(Step step) {
        var among = phase == Phase.TURNS ? inTurn() : members;
        return among.stream().filter(member -> member.needs(step)).toList();
    }

    public RunState edit(Consumer<RunDraft> change) {
        var draft = new RunDraft(this);
        change.accept(draft);
        return draft.state();
    }

    public boolean hasUpdateBegun() {
        return members.stream()
                .flatMap(member -> member.step(MemberRun.Step.UPDATE).stream())
                .anyMatch(state -> !state.isPending() || state.attempt() > 1);
    }
}
