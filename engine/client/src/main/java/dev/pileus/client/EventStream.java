package dev.pileus.client;

import dev.pileus.api.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A subscription to the events of a cluster. Reconnects with exponential backoff, trying each
/// endpoint in turn, until closed. Thread-safe.
public final class EventStream implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventStream.class);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(250);
    private static final int LONGEST_PAUSE_STEP = 6;

    /// Minimum lifetime of a connection after which the backoff is reset.
    private static final Duration STABLE = Duration.ofSeconds(10);

    private final Calls calls;
    private final ApiRequest request;
    private final EventReceiver receiver;
    private final Object telling = new Object();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("pileus-events").unstarted(this::run);

    // The number of consecutive connection rounds that failed or were short-lived, which sets the
    // backoff. Accessed only by the stream's own thread.
    private int failedRounds;

    // Whether the stream has connected before, so that the next connection needs a resync. Accessed
    // by the websocket threads, one at a time.
    private volatile boolean connectedBefore;

    private EventStream(Calls calls, ApiRequest request, EventReceiver receiver) {
        this.calls = calls;
        this.receiver = receiver;
        this.request = request;
    }

    static EventStream start(Calls calls, Set<String> types, EventReceiver receiver) {
        var request =
                ApiRequest.of("GET", "events")
                        .query("type", String.join(",", types))
                        .query("all-projects", "true");
        return start(calls, request, receiver);
    }

    static EventStream start(Calls calls, ApiRequest request, EventReceiver receiver) {
        var stream = new EventStream(calls, request, receiver);
        calls.transport().wire().opened(stream);
        stream.thread.start();
        return stream;
    }

    /// Ends the stream. Waits for a running receiver callback; no further callback starts.
    @Override
    public void close() {
        synchronized (telling) {
            closed.countDown();
        }
        thread.interrupt();
        calls.transport().wire().closed(this);
    }

    private void run() {
        try {
            while (closed.getCount() > 0) {
                var cause = round();
                dispatch(() -> receiver.lost(cause));
                if (closed.await(pause().toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("Event stream closed");
        }
    }

    /// Connects to the first endpoint that accepts, blocks until that connection ends, and returns
    /// the cause.
    private ClientException round() {
        var failures = new ArrayList<ClientException>();
        for (var endpoint : calls.transport().addresses().inOrder()) {
            var connection = new EventConnection(calls, endpoint, request, new Sink());
            var cause = connection.follow();
            if (Faults.concernsLogin(cause)) {
                failedRounds++;
                return cause;
            }
            calls.transport().addresses().failed(endpoint);
            if (closed.getCount() == 0) {
                return cause;
            }
            if (connection.lifetime().isPositive()) {
                failedRounds = connection.lifetime().compareTo(STABLE) < 0 ? failedRounds + 1 : 0;
                return cause;
            }
            failures.add(cause);
        }
        failedRounds++;
        return Transport.mostInformative(failures);
    }

    private Duration pause() {
        return failedRounds == 0
                ? Duration.ZERO
                : SHORTEST_PAUSE.multipliedBy(1L << Math.min(failedRounds - 1, LONGEST_PAUSE_STEP));
    }

    /// Runs a receiver callback unless closed. Logs its exceptions, which must not end the stream.
    private void dispatch(Runnable call) {
        synchronized (telling) {
            if (closed.getCount() == 0) {
                return;
            }
            try {
                call.run();
            } catch (RuntimeException e) {
                LOG.error("The receiver of events from {} failed", calls.transport(), e);
            }
        }
    }

    /// Forwards the callbacks of an [EventConnection] to the receiver.
    final class Sink {
        void opened(Endpoint endpoint) {
            var again = connectedBefore;
            connectedBefore = true;
            calls.transport().addresses().worked(endpoint);
            dispatch(() -> receiver.connected(endpoint));
            if (again) {
                dispatch(receiver::resyncNeeded);
            }
        }

        void received(Event event) {
            dispatch(() -> receiver.event(event));
        }
    }

    /// The callbacks of an [EventStream], invoked one at a time on the stream's threads. They
    /// should return quickly, since they block event delivery.
    public interface EventReceiver {
        /// Called when the stream has connected. To miss no change, load the server's state after
        /// this call.
        void connected(Endpoint endpoint);

        /// Called after [#connected] on a reconnect: events were missed, so reload the server's
        /// state.
        void resyncNeeded();

        void event(Event event);

        /// Called when the stream has broken or no endpoint could be reached, once for each failed
        /// round of attempts. The stream keeps trying to reconnect.
        void lost(ClientException cause);
    }
}
