package dev.pileus.model.backup.run;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.api.Instance;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// How a running instance is brought to one moment for its backup. Can be stored as JSON.
///
/// @param maxPauseSeconds how long the instance may be paused or stopped
/// @param before a shell command that runs in the instance before its snapshots; may be empty
/// @param after one that runs after them, also after a failure; may be empty
public record Consistency(Mode mode, int maxPauseSeconds, String before, String after) {
    public static final Consistency DEFAULT = new Consistency(Mode.AUTO, 120, "", "");

    static final String MODE_KEY = "user.pileus.backup.consistency";
    static final String MAX_PAUSE_KEY = "user.pileus.backup.max-pause";
    static final String BEFORE_KEY = "user.pileus.backup.before";
    static final String AFTER_KEY = "user.pileus.backup.after";

    private static final int LONGEST_PAUSE = 86_400;

    /// What may be done to an instance.
    public enum Mode {
        /// Pauses it unless one snapshot is enough. If that is not possible, reads it as `SNAPSHOT`
        /// does, with a fault.
        AUTO,
        /// Never interrupts it, and accepts archives of several moments.
        SNAPSHOT,
        PAUSE,
        STOP;

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Returns the mode with an ID.
        ///
        /// @throws FailedException if there is none
        public static Mode parse(String id) {
            return Arrays.stream(values())
                    .filter(one -> one.id().equals(id))
                    .findFirst()
                    .orElseThrow(
                            () -> new FailedException(Phrase.of("backup.consistency.unknown", id)));
        }
    }

    /// Checks the values.
    ///
    /// @throws FailedException if the pause is out of range
    public Consistency {
        Objects.requireNonNull(mode, "mode");
        before = before.strip();
        after = after.strip();
        if (maxPauseSeconds < 1 || maxPauseSeconds > LONGEST_PAUSE) {
            throw badPause(String.valueOf(maxPauseSeconds));
        }
    }

    public Duration maxPause() {
        return Duration.ofSeconds(maxPauseSeconds);
    }

    /// Returns these options, overridden by the keys of an instance.
    ///
    /// @throws FailedException if a key has a bad value
    Consistency overriddenBy(Map<String, String> config) {
        var seconds = config.getOrDefault(MAX_PAUSE_KEY, String.valueOf(maxPauseSeconds)).strip();
        if (!seconds.matches("\\d{1,9}")) {
            throw badPause(seconds);
        }
        return new Consistency(
                Mode.parse(config.getOrDefault(MODE_KEY, mode.id()).strip()),
                Integer.parseInt(seconds),
                config.getOrDefault(BEFORE_KEY, before),
                config.getOrDefault(AFTER_KEY, after));
    }

    /// Returns whether an instance's key, or else these options, choose a mode.
    boolean chooses(Mode wanted, Instance instance) {
        return instance.expandedConfig()
                .getOrDefault(MODE_KEY, mode.id())
                .strip()
                .equals(wanted.id());
    }

    private static FailedException badPause(String value) {
        return new FailedException(Phrase.of("backup.consistency.pause", value));
    }
}
