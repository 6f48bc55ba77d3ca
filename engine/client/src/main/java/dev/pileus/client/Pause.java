package dev.pileus.client;

import dev.pileus.base.internal.Retry;
import java.time.Duration;

/// An interruptible delay between retries, for a server that responded too early or not at all,
/// where no event signals when to try again.
public final class Pause {
    private Pause() {}

    /// Sleeps for the given time.
    ///
    /// @return false if the thread was interrupted; its interrupt flag remains set
    /// @deprecated use [Thread#sleep(Duration)]
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // Retry is not offered as API
    public static boolean of(Duration length) {
        return Retry.pause(length);
    }
}
