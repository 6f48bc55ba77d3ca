package dev.pileus.cloud;

import org.jspecify.annotations.Nullable;

/// An expected failure while setting up a cluster or administering Ceph, such as an error on a
/// server or a lost connection to it. Carries a localizable [Notice], which is sent over the
/// network unchanged.
public final class CloudException extends RuntimeException {
    private final transient Notice notice;
    private final Kind kind;

    /// The failures that callers handle differently. The kind is not sent over the network.
    public enum Kind {
        /// A call got no answer.
        CONNECTION_LOST,
        /// A program did not end in time.
        TIMED_OUT,
        /// No daemon's socket exists.
        NO_DAEMON,
        OTHER
    }

    public CloudException(Notice notice) {
        this(notice, Kind.OTHER, null);
    }

    public CloudException(Notice notice, Throwable cause) {
        this(notice, Kind.OTHER, cause);
    }

    public CloudException(Notice notice, Kind kind, @Nullable Throwable cause) {
        super(notice.text(), cause);
        this.notice = notice;
        this.kind = kind;
    }

    /// Returns an exception with the error message that has the given resource bundle key and
    /// arguments.
    public static CloudException of(String key, Object... arguments) {
        return new CloudException(Notice.error(key, arguments));
    }

    /// Returns the failure of a call that got no answer, and so may or may not have taken effect.
    public static CloudException connectionLost(Notice notice, @Nullable Throwable cause) {
        return new CloudException(notice, Kind.CONNECTION_LOST, cause);
    }

    public Kind kind() {
        return kind;
    }

    public Notice notice() {
        return notice;
    }

    /// Returns whether the server did not answer, as opposed to reporting a failure.
    public boolean isConnectionLost() {
        return kind == Kind.CONNECTION_LOST;
    }
}
