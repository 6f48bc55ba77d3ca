package dev.pileus.domain.operations;

import java.util.Map;

/// Lets a running operation report its progress.
public interface Progress {
    /// Discards all reports.
    Progress NONE =
            new Progress() {
                @Override
                public void put(String key, Object value) {}

                @Override
                public void putAll(Map<String, ?> values) {}
            };

    /// Sets a key in the operation's metadata and publishes an operation event.
    ///
    /// @param value anything that JSON can hold
    void put(String key, Object value);

    /// Sets several keys and publishes one event.
    void putAll(Map<String, ?> values);

    /// Refuses cancellation from now on: the rest of the work must not be interrupted.
    ///
    /// @throws InterruptedException if it has been cancelled already
    default void refuseCancellation() throws InterruptedException {}
}
