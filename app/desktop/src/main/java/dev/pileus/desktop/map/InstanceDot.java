package dev.pileus.desktop.map;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.history.timeline.RecordedInstance;

/// An instance, shown as a coloured dot on its member's card in the cluster map.
///
/// @param status the status string from the server
record InstanceDot(String project, String name, String status, Tone tone) {
    /// The status colours of instance dots, in the order in which a card's summary bar stacks them.
    enum Tone {
        RUNNING,
        BUSY,
        FROZEN,
        STOPPED,
        FAULTY,
        /// The instance's status is unknown because its member is not known to answer, or the
        /// instances could not be read; drawn as a ring.
        UNKNOWN
    }

    static InstanceDot of(Instance instance, boolean memberAnswers) {
        return new InstanceDot(
                instance.project(),
                instance.name(),
                instance.status(),
                tone(instance.statusCode(), memberAnswers));
    }

    static InstanceDot of(RecordedInstance instance, boolean memberAnswers) {
        return new InstanceDot(
                instance.key().project(),
                instance.key().name(),
                instance.status(),
                tone(instance.statusCode(), memberAnswers));
    }

    private static Tone tone(int statusCode, boolean memberAnswers) {
        var tone = tone(statusCode);
        // Treats any status but Stopped as unknown if the member does not answer: the server
        // reports Error for every instance that it cannot reach, although it may still run, and
        // Running may be outdated.
        return tone == Tone.STOPPED || memberAnswers ? tone : Tone.UNKNOWN;
    }

    /// Returns whether the instance is known to run, so that a failure of its member stops it.
    boolean isUp() {
        return tone == Tone.RUNNING || tone == Tone.BUSY || tone == Tone.FROZEN;
    }

    /// Returns this dot in red if its instance is stopped although it should run.
    InstanceDot markedIf(boolean shouldRun) {
        return tone == Tone.STOPPED && shouldRun
                ? new InstanceDot(project, name, status, Tone.FAULTY)
                : this;
    }

    InstanceKey key() {
        return new InstanceKey(project, name);
    }

    private static Tone tone(int statusCode) {
        return switch (statusCode) {
            case StatusCode.RUNNING, StatusCode.READY, StatusCode.THAWED -> Tone.RUNNING;
            case StatusCode.FROZEN -> Tone.FROZEN;
            case StatusCode.STOPPED -> Tone.STOPPED;
            case StatusCode.ERROR -> Tone.FAULTY;
            default -> Tone.BUSY;
        };
    }
}
