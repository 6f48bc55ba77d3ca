package dev.pileus.model.backup.pause;

import dev.pileus.model.cluster.InstanceKey;
import java.time.Duration;

/// What an [Interruption] does with one instance. One that is not running is left as it is.
///
/// @param before a shell command to run in the instance first; empty for none
/// @param after a shell command to run in it last, also after a failure; empty for none
/// @param commandLimit the time that each of the commands may take
public record InterruptionTarget(
        InstanceKey key, Action action, String before, String after, Duration commandLimit) {
    /// How an instance is kept from writing.
    public enum Action {
        /// Only the commands run.
        NONE,
        PAUSE,
        /// A clean shutdown. An ephemeral instance, which it would delete, is paused instead.
        STOP
    }
}
