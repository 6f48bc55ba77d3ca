package dev.pileus.model.rolling.state;

import dev.pileus.model.text.Phrase;
import java.util.List;

/// A precondition that must hold before a rolling maintenance continues.
///
/// @param text the condition if it holds, else what is wrong
public record Gate(Kind kind, State state, Phrase text) {

    /// The subject that a precondition checks.
    public enum Kind {
        /// The cluster can be read, and this run owns the marker profile that locks it.
        CLUSTER,
        /// The database keeps its quorum without the members that are maintained next.
        QUORUM,
        /// The other members answer and are not in maintenance.
        OTHERS_BACK,
        /// The instances can be evacuated, and fit elsewhere.
        CAPACITY,
        HEALTH,
        /// Ceph can do without the members to be maintained, or their Ceph daemons are back
        /// afterwards.
        CEPH,
        /// The member responds, and has no instance or operation running that the next step would
        /// break.
        MEMBER,
        REBOOTED,
        INSTANCES_BACK,
        /// As many database voters respond as at the start of the run.
        VOTERS_BACK,
        ONE_VERSION,
        COMMAND,
        SETTLED
    }

    /// The result of checking a precondition. Only `PASSED` lets the run continue.
    public enum State {
        PASSED,
        /// The precondition does not hold, or not yet.
        OPEN,
        UNKNOWN
    }

    public static Gate passed(Kind kind, Phrase text) {
        return new Gate(kind, State.PASSED, text);
    }

    public static Gate open(Kind kind, Phrase text) {
        return new Gate(kind, State.OPEN, text);
    }

    public static Gate unknown(Kind kind, Phrase text) {
        return new Gate(kind, State.UNKNOWN, text);
    }

    public boolean isPassed() {
        return state == State.PASSED;
    }

    public static boolean allPassed(List<Gate> gates) {
        return gates.stream().allMatch(Gate::isPassed);
    }
}
