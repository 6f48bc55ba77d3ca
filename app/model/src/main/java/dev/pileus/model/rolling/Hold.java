package dev.pileus.model.rolling;

import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Why a run does not go on, and what the administrator can do. Stopping is always possible.
///
/// @param members those that it concerns; may be empty
/// @param step the step that `RETRY`, `SKIP` and `CONFIRM` apply to
/// @param remarks at least one; the first is the reason
/// @param commands what to run by hand, by member; empty unless the kind is `MANUAL`
/// @param choices the most likely one first; may be empty
/// @param accepts what `APPROVE` adds to the run's [RunBaseline]; not for display
public record Hold(
        Kind kind,
        List<String> members,
        Step step,
        List<Remark> remarks,
        Map<String, String> commands,
        List<Choice> choices,
        Set<String> accepts) {

    public Hold {
        members = List.copyOf(members);
        remarks = List.copyOf(remarks);
        commands = Map.copyOf(commands);
        choices = List.copyOf(choices);
        accepts = Set.copyOf(accepts);
    }

    /// The cause of a hold.
    public enum Kind {
        /// The administrator has asked for a pause.
        REQUESTED,
        /// The next members wait for their approval.
        APPROVAL,
        /// There is a caution that the administrator has not seen.
        CAUTION,
        /// The administrator has to do a step on the hosts.
        MANUAL,
        /// A member or a command is overdue.
        OVERDUE,
        /// A gate has stayed closed.
        GATE,
        /// A step has failed or was refused.
        FAILED
    }

    /// An answer to a hold.
    public enum Choice {
        /// Looks again, and goes on if the cause is gone. Repeats no command.
        RESUME,
        /// Lets the next members go, or accepts what the remarks warn of.
        APPROVE,
        /// States that the step was done by hand.
        CONFIRM,
        /// Runs the step again, also a command or a reboot.
        RETRY,
        /// Leaves the step out. A member is neither rebooted without its evacuation, nor restored
        /// after a reboot that was not proven.
        SKIP
    }

    static Hold of(Kind kind, List<String> members, Step step, Remark reason, Choice... choices) {
        return new Hold(kind, members, step, List.of(reason), Map.of(), List.of(choices), Set.of());
    }

    public Remark reason() {
        return remarks.getFirst();
    }

    /// Returns whether the run keeps looking, and goes on by itself once it has the proof.
    public boolean isWatching() {
        return kind == Kind.MANUAL || kind == Kind.OVERDUE;
    }

    /// Returns whether an answer to the other hold is also one to this.
    public boolean asksTheSame(Hold other) {
        return kind == other.kind
                && members.equals(other.members)
                && step == other.step
                && choices.equals(other.choices)
                && accepts.equals(other.accepts);
    }

    Hold with(List<Remark> more, Set<String> accepted) {
        var all = Stream.concat(remarks.stream(), more.stream()).toList();
        return new Hold(kind, members, step, all, commands, choices, accepted);
    }

    Hold showing(Map<String, String> byMember) {
        return new Hold(kind, members, step, remarks, byMember, choices, accepts);
    }
}
