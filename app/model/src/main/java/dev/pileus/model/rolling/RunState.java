package dev.pileus.model.rolling;

import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.rolling.MemberRun.StepState;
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

/// An immutable snapshot of a run.
///
/// @param members those that have had their turn, then those whose turn it is, then the others in
///   the order that is expected now
/// @param turn the members whose turn it is; empty between turns and in other phases
/// @param waiting the gates that the run looks at now
/// @param hold present exactly while the status is `PAUSED`
/// @param pauseRequested whether the run pauses before the next turn or phase
/// @param versions empty before the first look
/// @param notes what is worth keeping, such as where the backup is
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

    /// Creates the state of a run that has set no flag in Ceph.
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

    /// Whether a run goes on.
    public enum Status {
        RUNNING,
        /// See [RunState#hold].
        PAUSED,
        /// No console drives it: the one that did was closed, or could not save.
        INTERRUPTED,
        /// Another console on this computer drives it.
        ELSEWHERE,
        STOPPED,
        FINISHED
    }

    /// The parts of a run, in order; see [RollingRequest#phases].
    public enum Phase {
        CHECK,
        BACKUP,
        DOWNLOAD,
        UPDATE,
        ONE_VERSION,
        TURNS
    }

    /// The gates at the newest look.
    ///
    /// @param limit after which the run pauses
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

    /// Returns whether the last step is so recent that the run may resume without a question.
    /// Later, the time that was agreed for the maintenance may be over.
    public boolean isRecent(Instant now) {
        // a step that lies far ahead shows that the clock was set, so its age is unknown
        return Duration.between(lastStepAt(), now).abs().compareTo(RECENT) <= 0;
    }

    public Optional<MemberRun> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /// Returns the step that the members whose turn it is are at.
    public Optional<Step> step() {
        var current = inTurn();
        return request.job().turnSteps().stream()
                .filter(step -> current.stream().anyMatch(member -> member.needs(step)))
                .findFirst();
    }

    /// Returns the number of members that have had their turn, or were skipped.
    public int completed() {
        return (int)
                members.stream()
                        .filter(one -> one.step(Step.SETTLE).filter(StepState::isOver).isPresent())
                        .count();
    }

    /// Estimates the time left from the turns so far; empty before the first has ended.
    public Optional<Duration> remaining(Instant now) {
        var done =
                members.stream().filter(one -> one.is(Step.SETTLE, StepState.Status.DONE)).toList();
        if (done.isEmpty() || hasEnded()) {
            return Optional.empty();
        }
        // members of one turn settle at the same instant, and share its time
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

    /// Returns the state in which the members are left if the run ends now; empty if all are as
    /// they were found, or done.
    public List<Remark> leftBehind() {
        return LeftBehind.of(this);
    }

    List<MemberRun> inTurn() {
        var names = Set.copyOf(turn);
        return members.stream().filter(member -> names.contains(member.name())).toList();
    }

    List<MemberRun> needing(Step step) {
        var among = phase == Phase.TURNS ? inTurn() : members;
        return among.stream().filter(member -> member.needs(step)).toList();
    }

    RunState edit(Consumer<RunDraft> change) {
        var draft = new RunDraft(this);
        change.accept(draft);
        return draft.state();
    }
}
