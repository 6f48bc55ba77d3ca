package dev.pileus.server.http;

import dev.pileus.base.Deadline;
import dev.pileus.server.http.Socket.SocketHandler;
import dev.pileus.server.http.Socket.SocketMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.api.StatusCode;
import org.eclipse.jetty.websocket.api.exceptions.CloseException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adapts a Jetty websocket to the blocking [Socket] interface. Demands the next message only after
/// the last one has been received, so a slow reader slows the sender down. Public because Jetty
/// finds its methods by reflection.
public final class JettySocket implements Session.Listener, Socket {
    private static final Logger LOG = LoggerFactory.getLogger(JettySocket.class);

    /// The payload of the ping that follows the last message.
    private static final String LAST = "last";

    /// The payload of the ping that follows a [#FLUSH].
    private static final String READ = "read";

    private static final Duration GLANCE = Duration.ofMillis(50);
    private static final Duration PING_INTERVAL = Duration.ofSeconds(10);

    private final SocketHandler handler;
    private final Executor threads;
    private final boolean relayed;
    private final BlockingQueue<SocketMessage> received = new LinkedBlockingQueue<>();
    private final Completion ending = new Completion();
    private final ReentrantLock sending = new ReentrantLock();
    private @Nullable Session session;
    private final AtomicBoolean demandDue = new AtomicBoolean();
    private volatile boolean withinMessage;
    private volatile boolean failed;
    private final CountDownLatch allRead = new CountDownLatch(1);
    private final CountDownLatch flushed = new CountDownLatch(1);

    /// Creates the listener of one websocket.
    ///
    /// @param relayed whether the other side is a member that passes the messages on to a client
    JettySocket(SocketHandler handler, Executor threads, boolean relayed) {
        this.handler = handler;
        this.threads = threads;
        this.relayed = relayed;
    }

    @Override
    public void onWebSocketOpen(Session opened) {
        session = opened;
        opened.demand();
        threads.execute(() -> talk(opened));
    }

    private void talk(Session opened) {
        var thread = Thread.currentThread();
        onClose(thread::interrupt);
        try {
            handler.talk(this);
            if (relayed) {
                awaitAllRead();
            }
            opened.close(StatusCode.NORMAL, "", Callback.NOOP);
        } catch (InterruptedException gone) {
            opened.disconnect();
        }
    }

    /// Waits until the relaying member has read every message, and discards what it still sends.
    /// Closing ends TLS, after which that member's client, the JDK's, fails to answer an earlier
    /// ping and drops the messages behind it. There is no time limit, since the member reads only
    /// as fast as its own client; repeating the ping detects a member that has vanished.
    private void awaitAllRead() throws InterruptedException {
        awaitPong(allRead, List.of(LAST));
    }

    @Override
    public void awaitRead() throws InterruptedException {
        awaitPong(flushed, List.of(FLUSH, READ));
        if (flushed.getCount() > 0) {
            throw new InterruptedException("The websocket has closed before it was read");
        }
    }

    /// Repeats the pings until the pong arrives or the socket closes.
    private void awaitPong(CountDownLatch pong, List<String> pings) throws InterruptedException {
        var nextPing = Deadline.in(Duration.ZERO);
        while (isOpen() && pong.getCount() > 0) {
            if (nextPing.passed()) {
                for (var payload : pings) {
                    ping(payload);
                }
                nextPing = Deadline.in(PING_INTERVAL);
            }
            // Takes the messages out of the way, since the pong is behind them.
            if (receive(Duration.ZERO).isEmpty()) {
                var _ = pong.await(GLANCE.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    @Override
    public void onWebSocketText(String text) {
        received.add(new SocketMessage.Text(text));
    }

    @Override
    public void onWebSocketPartialBinary(ByteBuffer payload, boolean last, Callback callback) {
        withinMessage = !last;
        var copy = ByteBuffer.allocate(payload.remaining()).put(payload).flip();
        callback.succeed();
        received.add(new SocketMessage.Binary(copy));
    }

    @Override
    public void onWebSocketPing(ByteBuffer payload) {
        // demand more only after the pong is sent, so that unread pongs cannot pile up
        session().sendPong(payload, Callback.from(session()::demand, broken -> ending.come()));
    }

    @Override
    public void onWebSocketPong(ByteBuffer payload) {
        if (payload.equals(StandardCharsets.US_ASCII.encode(LAST))) {
            allRead.countDown();
        } else if (payload.equals(StandardCharsets.US_ASCII.encode(READ))) {
            flushed.countDown();
        }
        session().demand();
    }

    @Override
    public void onWebSocketError(Throwable cause) {
        LOG.debug("A websocket broke", cause);
        if (cause instanceof CloseException) {
            failed = true;
        }
        ending.come();
    }

    @Override
    public void onWebSocketClose(int statusCode, @Nullable String reason, Callback callback) {
        if (statusCode == StatusCode.SERVER_ERROR) {
            failed = true;
        }
        ending.come();
        callback.succeed();
    }

    @Override
    public void sendText(String text) throws InterruptedException {
        send(callback -> session().sendText(text, callback));
    }

    @Override
    public void sendBinary(ByteBuffer bytes) throws InterruptedException {
        send(callback -> session().sendBinary(bytes, callback));
    }

    @Override
    public void ping() throws InterruptedException {
        ping("keepalive");
    }

    private void ping(String text) throws InterruptedException {
        var payload = StandardCharsets.US_ASCII.encode(text);
        send(callback -> session().sendPing(payload, callback));
    }

    private void send(Consumer<Callback> send) throws InterruptedException {
        sending.lockInterruptibly();
        try {
            var sent = new CompletableFuture<@Nullable Void>();
            send.accept(Callback.from(() -> sent.complete(null), sent::completeExceptionally));
            sent.get();
        } catch (ExecutionException e) {
            LOG.debug("A websocket takes nothing any more", e);
            ending.come();
            throw new InterruptedException("The websocket is broken");
        } finally {
            sending.unlock();
        }
    }

    @Override
    public Optional<SocketMessage> receive(Duration timeout) throws InterruptedException {
        if (demandDue.getAndSet(false)) {
            session().demand();
        }
        var message = received.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (message instanceof SocketMessage.Binary) {
            // Asks Jetty for the next frame only in the next `receive` call: a close frame would
            // interrupt the receiving thread before it has processed the binary message returned
            // here.
            demandDue.set(true);
        } else if (message != null) {
            session().demand();
        }
        return Optional.ofNullable(message);
    }

    @Override
    public boolean isOpen() {
        return !ending.hasCome();
    }

    @Override
    public boolean isCutOff() {
        return !isOpen() && (failed || withinMessage);
    }

    @Override
    public void onClose(Runnable action) {
        ending.then(action);
    }

    private Session session() {
        if (session == null) {
            throw new IllegalStateException("The websocket is not open yet");
        }
        return session;
    }

    /// A one-time event; an action registered after it has occurred runs at once. Thread-safe.
    private static final class Completion {
        private final List<Runnable> actions = new ArrayList<>();
        private boolean come;

        void come() {
            List<Runnable> due;
            synchronized (actions) {
                come = true;
                due = List.copyOf(actions);
                actions.clear();
            }
            due.forEach(Runnable::run);
        }

        boolean hasCome() {
            synchronized (actions) {
                return come;
            }
        }

        void then(Runnable action) {
            synchronized (actions) {
                if (!come) {
                    actions.add(action);
                    return;
                }
            }
            action.run();
        }
    }
}
