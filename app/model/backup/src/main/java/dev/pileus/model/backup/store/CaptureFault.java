package dev.pileus.model.backup.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pileus.model.text.Phrase;
import java.util.Objects;

/// Why an archive does not show one moment although it should. Makes its backup incomplete.
///
/// @param needed the seconds that `too_large` needs, or the bytes that `pool_full` needs; else 0
/// @param detail a pool, a project, an instance, or an error in English; may be empty
public record CaptureFault(Cause cause, long needed, String detail) {
    /// What has prevented the pause or the snapshot.
    public enum Cause {
        /// Copying the disks would outlast the longest pause.
        @JsonProperty("too_large")
        TOO_LARGE("backup.fault.large"),
        @JsonProperty("timed_out")
        TIMED_OUT("backup.fault.timeout"),
        @JsonProperty("pool_full")
        POOL_FULL("backup.fault.pool"),
        /// The pool uses more than it has free, so that a copy of unknown size could fill it.
        @JsonProperty("size_unknown")
        SIZE_UNKNOWN("backup.fault.unsized"),
        /// The member has no room for an export that includes the snapshot.
        @JsonProperty("member_full")
        MEMBER_FULL("backup.fault.member"),
        /// The project forbids snapshots.
        @JsonProperty("forbidden")
        FORBIDDEN("backup.fault.forbidden"),
        /// An instance that shares a volume must not be interrupted.
        @JsonProperty("exempt")
        EXEMPT("backup.fault.exempt"),
        /// The backup runs inside an instance that it would pause, and could not resume it.
        @JsonProperty("own_host")
        OWN_HOST("backup.fault.own"),
        /// An instance that is not listed may write to the volume.
        @JsonProperty("hidden_writer")
        HIDDEN_WRITER("backup.fault.hidden"),
        /// An instance was started or resumed meanwhile.
        @JsonProperty("started")
        STARTED("backup.fault.started"),
        @JsonProperty("failed")
        FAILED("backup.fault.failed");

        private final String key;

        Cause(String key) {
            this.key = key;
        }
    }

    public CaptureFault {
        Objects.requireNonNull(cause, "cause");
        Objects.requireNonNull(detail, "detail");
    }

    public static CaptureFault of(Cause cause) {
        return of(cause, "");
    }

    public static CaptureFault of(Cause cause, String detail) {
        return new CaptureFault(cause, 0, detail);
    }

    /// Returns the cause and its remedy.
    public Phrase words() {
        return Phrase.of(
                cause.key, detail, cause == Cause.POOL_FULL ? new Phrase.Bytes(needed) : needed);
    }
}
