package dev.pileus.cloud.ceph;

import dev.pileus.base.Retry;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Waits for states of Ceph and systemd, which announce no events.
final class Polling {
    private static final Retry RETRY =
            Retry.every(Duration.ofSeconds(1))
                    .within(Duration.ofMinutes(5))
                    .onInterrupt(() -> CloudException.of("os.interrupted"));
    private static final int CONNECT_MILLIS = 5000;

    private Polling() {}

    /// Polls once a second until the condition holds.
    ///
    /// @throws CloudException with the notice `late`, after five minutes
    static void until(BooleanSupplier condition, Notice late) {
        if (!RETRY.until(condition)) {
            throw new CloudException(late);
        }
    }

    /// Returns whether a TCP port accepts a connection within five seconds.
    static boolean accepts(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
