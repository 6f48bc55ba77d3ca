package dev.pileus.model.rolling;

import dev.pileus.model.text.Phrase;
import java.util.List;

/// A condition that must hold before a run goes on.
///
/// @param text the condition if it holds, else what is wrong
public record Gate(Kind kind, State state, Phrase text) {

    /// What a gate is about.
    public enum Kind {
        /// The cluster can be read, and this run holds its marker.
        CLUSTER,
        /// Enough voters answer without the members whose turn it is.
        QUORUM,
        /// The other members answer and are not in maintenance.
        OTHERS_BACK,
        /// The instances can be evacuated, and fit elsewhere.
        CAPACITY,
        HEALTH,
        /// Ceph can do without the members whose turn it is, or has them back.
        CEPH,
        /// The member answers, and nothing runs on it that the step would break.
        MEMBER,
        REBOOTED,
        INSTANCES_BACK,
        /// The database has as many answering voters as at the start.
        VOTERS_BACK,
        ONE_VERSION,
        COMMAND,
        SETTLED
    }

    /// Only `PASSED` lets a run go on.
    public enum State {
        PASSED,
        /// Does not hold, or not yet.
        OPEN,
        UNKNOWN
    }

    static Gate passed(Kind kind, Phrase text) {
        return new Gate(kind, State.PASSED, text);
    }

    static Gate open(Kind kind, Phrase text) {
        return new Gate(kind, State.OPEN, text);
    }

    static Gate unknown(Kind kind, Phrase text) {
        return new Gate(kind, State.UNKNOWN, text);
    }

    public boolean isPassed() {
        return state == State.PASSED;
    }

    static boolean allPassed(List<Gate> gates) {
        return gates.stream().allMatch(Gate::isPassed);
    }
}
