package dev.pileus.server.peers;

import dev.pileus.base.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Tracks the members whose event streams are connected. An operation must not be started on a
/// member without one, since clients would miss the completion event that they wait for.
/// Thread-safe.
public final class EventSources {
    private static final int ATTEMPTS = 3;

    private final Duration attempt;
    private final Set<String> heard = new HashSet<>();
    private Consumer<String> missing = address -> {};
    private boolean direct = true;

    public EventSources() {
        this(Duration.ofSeconds(3));
    }

    /// Creates a tracker with no event stream connected.
    ///
    /// @param attempt the timeout of one attempt to connect to a member
    EventSources(Duration attempt) {
        this.attempt = attempt;
    }

    /// Sets the listener that is asked to reconnect a member's event stream, given its address,
    /// when a request to be forwarded to that member finds the stream disconnected. The listener
    /// must not block.
    synchronized void onMissing(Consumer<String> listener) {
        missing = listener;
    }

    /// Sets whether events come from each member directly. If they come through a hub instead,
    /// every member's event stream counts as connected.
    synchronized void setDirect(boolean direct) {
        this.direct = direct;
        notifyAll();
    }

    synchronized void heard(String address) {
        heard.add(address);
        notifyAll();
    }

    synchronized void lost(String address) {
        heard.remove(address);
    }

    /// Waits for a member's event stream to connect, for up to three attempts, since the member may
    /// have just come back online.
    ///
    /// @return whether its events arrive
    synchronized boolean awaits(String address) throws InterruptedException {
        for (var count = 0; count < ATTEMPTS && !isHeard(address); count++) {
            missing.accept(address);
            await(address);
        }
        return isHeard(address);
    }

    private synchronized void await(String address) throws InterruptedException {
        var end = Deadline.in(attempt);
        while (!isHeard(address) && !end.passed()) {
            TimeUnit.NANOSECONDS.timedWait(this, end.left().toNanos());
        }
    }

    synchronized boolean isHeard(String address) {
        return !direct || heard.contains(address);
    }
}
