package dev.pileus.model.change.expected;

import dev.pileus.model.cluster.InstanceKey;

/// The state of one instance after a plan has run.
///
/// @param location the instance's member; empty if the instance no longer exists
/// @param running whether the instance is running or frozen

public record InstanceResult(
        InstanceKey instance, Verdict verdict, String location, boolean running) {
    /// How the state of an instance compares with the plan.
    public enum Verdict {
        AS_PLANNED,
        /// The instance was moved, but to a different member than predicted.
        ELSEWHERE,
        /// The instance is still on its original member and was not handled.
        NOT_MOVED,
        /// The instance is stopped and needs a manual start: it was planned to run, or it ran
        /// before and no restore will start it.
        LEFT_STOPPED,
        /// The instance is on its planned member, but runs although it was planned to be stopped.
        STILL_RUNS,
        /// There is no such instance any more.
        GONE
    }

    public static InstanceResult gone(InstanceKey instance) {
        return new InstanceResult(instance, Verdict.GONE, "", false);
    }

    /// Returns whether the instance needs further action: it was not moved, or was left stopped.
    public boolean isOpen() {
        return verdict == Verdict.NOT_MOVED || verdict == Verdict.LEFT_STOPPED;
    }
}
