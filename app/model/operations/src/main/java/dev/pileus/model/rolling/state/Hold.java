package dev.pileus.model.rolling.state;

import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A pause of a rolling maintenance: its reason and the administrator's choices. Stopping the run
/// is always possible.
///
/// @param members the members that it concerns; may be empty
/// @param step the step that `RETRY`, `SKIP` and `CONFIRM` apply to
/// @param remarks at least one; the first is the reason
/// @param commands what to run by hand, by member; empty unless the kind is `MANUAL`
/// @param choices the most likely one first; may be empty
/// @param accepts the keys that `APPROVE` adds to the run's [RunBaseline]; not for display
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

    /// The reason why the run is paused.
    public enum Kind {
        /// The administrator has asked for a pause.
        REQUESTED,
        /// The administrator must approve the maintenance of the next members.
        APPROVAL,
        /// There is a caution that the administrator has not seen.
        CAUTION,
        /// The administrator has to do a step on the hosts.
        MANUAL,
        /// A member has not come back, or a command has not ended, within the time limit.
        OVERDUE,
        /// A precondition of the next step has stayed unmet.
        GATE,
        /// A step has failed or was refused.
        FAILED
    }

    /// The administrator's answer to a paused run.
    public enum Choice {
        /// Checks again, and continues the run if the cause of the pause is gone. Repeats no
        /// command.
        RESUME,
        /// Starts the maintenance of the next members, or accepts the warnings that paused the run.
        APPROVE,
        /// States that the step was done by hand.
        CONFIRM,
        /// Runs the step again, even if it is a host command or a reboot.
        RETRY,
        /// Skips the step and the steps that depend on it: skipping an evacuation also skips the
        /// reboot, and skipping an ordered but unproven reboot also skips the restore.
        SKIP
    }

    public static Hold of(
            Kind kind, List<String> members, Step step, Remark reason, Choice... choices) {
        return new Hold(kind, members, step, List.of(reason), Map.of(), List.of(choices), Set.of());
    }

    public Remark reason() {
        return remarks.getFirst();
    }

    /// Returns whether the paused run keeps polling, and continues by itself once the awaited step
    /// is seen to be done.
    public boolean isWatching() {
        return kind == Kind.MANUAL || kind == Kind.OVERDUE;
    }

    /// Returns whether both holds ask the administrator the same question, so that one answer
    /// applies to both.
    public boolean asksTheSame(Hold other) {
        return kind == other.kind
                && members.equals(other.members)
                && step == other.step
                && choices.equals(other.choices)
                && accepts.equals(other.accepts);
    }

    public Hold with(List<Remark> more, Set<String> accepted) {
        var all = Stream.concat(remarks.stream(), more.stream()).toList();
        return new Hold(kind, members, step, all, commands, choices, accepted);
    }

    public Hold showing(Map<String, String> byMember) {
        return new Hold(kind, members, step, remarks, byMember, choices, accepts);
    }
}
