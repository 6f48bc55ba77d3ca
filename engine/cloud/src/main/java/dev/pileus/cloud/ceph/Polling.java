package dev.pileus.cloud.ceph;

import dev.pileus.client.Pause;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Waits for states of Ceph and systemd, which announce no events.
final class Polling {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int CONNECT_MILLIS = 5000;

    private Polling() {}

    /// Polls once a second until the condition holds.
    ///
    /// @throws CloudException with the notice `late`, after five minutes
    static void until(BooleanSupplier condition, Notice late) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                throw new CloudException(late);
            }
            if (!Pause.of(INTERVAL)) {
                throw CloudException.of("os.interrupted");
            }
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
