package dev.pileus.model.rolling.state;

import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.rolling.state.RunState.Waiting;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// A [RunState] while it is being changed.
public final class RunDraft {
    private final RunState before;
    private final Map<String, MemberRun> members = new LinkedHashMap<>();
    private final List<Remark> notes;
    private final Set<String> noout;
    private RollingRequest request;
    private RunState.Status status;
    private Phase phase;
    private List<String> turn;
    private Optional<Waiting> waiting;
    private Optional<Hold> hold;
    private boolean pauseRequested;
    private VersionBoard versions;
    private RunBaseline baseline;

    RunDraft(RunState before) {
        this.before = before;
        before.members().forEach(member -> members.put(member.name(), member));
        notes = new ArrayList<>(before.notes());
        noout = new TreeSet<>(before.noout());
        request = before.request();
        status = before.status();
        phase = before.phase();
        turn = before.turn();
        waiting = before.waiting();
        hold = before.hold();
        pauseRequested = before.pauseRequested();
        versions = before.versions();
        baseline = before.baseline();
    }

    RunState state() {
        return new RunState(
                before.id(),
                request,
                before.startedAt(),
                status,
                phase,
                List.copyOf(members.values()),
                turn,
                waiting,
                hold,
                pauseRequested,
                versions,
                notes,
                baseline,
                List.copyOf(noout));
    }

    public void member(String name, UnaryOperator<MemberRun> change) {
        members.computeIfPresent(name, (_, member) -> change.apply(member));
    }

    public void step(String member, Step step, UnaryOperator<StepState> change) {
        member(member, one -> one.with(step, change));
    }

    /// Moves the named members to the end of the member list, in the given order.
    public void order(List<String> names) {
        for (var name : names) {
            Optional.ofNullable(members.remove(name)).ifPresent(one -> members.put(name, one));
        }
    }

    /// Sets a status other than `PAUSED`, and clears the pause reason and the awaited
    /// preconditions.
    public void status(RunState.Status other) {
        status = other;
        hold = Optional.empty();
        waiting = Optional.empty();
    }

    /// Sets the status to `RUNNING` and ends any pause or wait, after a step has made progress or
    /// the administrator has answered.
    public void proceed() {
        status(RunState.Status.RUNNING);
    }

    public void hold(Hold why) {
        status = RunState.Status.PAUSED;
        hold = Optional.of(why);
    }

    public void phase(Phase next) {
        phase = next;
        proceed();
    }

    public void turn(List<String> names) {
        turn = names;
    }

    public void waiting(Waiting now) {
        waiting = Optional.of(now);
    }

    public void notWaiting() {
        waiting = Optional.empty();
    }

    public void pauseRequested(boolean wanted) {
        pauseRequested = wanted;
    }

    public void request(UnaryOperator<RollingRequest> change) {
        request = change.apply(request);
    }

    public void versions(VersionBoard board) {
        versions = board;
    }

    public void note(Remark note) {
        notes.add(note);
    }

    public void noout(String member, boolean set) {
        if (set) {
            noout.add(member);
        } else {
            noout.remove(member);
        }
    }

    public void accept(Collection<String> keys) {
        baseline = baseline.with(keys);
    }
}
