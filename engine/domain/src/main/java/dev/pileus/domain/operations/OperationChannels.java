package dev.pileus.domain.operations;

import dev.pileus.domain.TokenSecrets;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The WebSocket channels of one operation. Each has a name, such as `0` or `control`, and a secret
/// that allows one connection. Thread-safe.
public final class OperationChannels implements AutoCloseable {
    private final Map<String, Door> doors = new HashMap<>();

    private final boolean forServers;

    /// Creates a channel with a new secret for each handler.
    ///
    /// @param talks the handlers, by channel name
    /// @param secrets generates an unguessable secret on each call
    public OperationChannels(Map<String, ChannelHandler> talks, Supplier<String> secrets) {
        this(talks, secrets, false);
    }

    private OperationChannels(
            Map<String, ChannelHandler> talks, Supplier<String> secrets, boolean forServers) {
        talks.forEach((name, talk) -> doors.put(name, new Door(secrets.get(), talk)));
        this.forServers = forServers;
    }

    /// Creates channels that another server, which is not trusted, opens with the secret alone.
    public static OperationChannels forServers(
            Map<String, ChannelHandler> talks, Supplier<String> secrets) {
        return new OperationChannels(talks, secrets, true);
    }

    boolean isForServers() {
        return forServers;
    }

    /// Returns the secrets by channel name. Never log them.
    public Map<String, String> secrets() {
        var secrets = new TreeMap<String, String>();
        doors.forEach((name, door) -> secrets.put(name, door.secret));
        return secrets;
    }

    /// Returns whether the secret belongs to a channel that still accepts a connection.
    public boolean isOpenFor(String secret) {
        return door(secret).filter(door -> !door.taken.isDone()).isPresent();
    }

    private Optional<Door> door(String secret) {
        return doors.values().stream().filter(door -> door.opensWith(secret)).findFirst();
    }

    /// Runs the handler of the secret's channel on a client's connection. Returns at once if the
    /// secret is invalid or already used.
    public void talk(String secret, OperationChannel line) throws InterruptedException {
        var door = door(secret);
        if (door.isPresent()) {
            door.get().talk(line);
        }
    }

    /// Waits until clients have connected to the named channels.
    ///
    /// @return false on timeout, or if a channel was closed before a client connected
    public boolean awaitTaken(Set<String> names, Duration timeout) throws InterruptedException {
        return await(names, timeout, door -> door.taken);
    }

    /// Waits until the handlers of the named channels have finished.
    ///
    /// @return false on timeout
    public boolean awaitDone(Set<String> names, Duration timeout) throws InterruptedException {
        return await(names, timeout, door -> door.done);
    }

    private boolean await(Set<String> names, Duration timeout, Moment moment)
            throws InterruptedException {
        var moments =
                doors.entrySet().stream()
                        .filter(door -> names.contains(door.getKey()))
                        .map(door -> moment.of(door.getValue()))
                        .toList();
        try {
            CompletableFuture.allOf(moments.toArray(CompletableFuture<?>[]::new))
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return moments.stream().allMatch(CompletableFuture::join);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("Moments do not fail", e);
        }
    }

    /// Selects the future of a channel to wait for: connected or finished.
    @FunctionalInterface
    private interface Moment {
        CompletableFuture<Boolean> of(Door door);
    }

    /// Interrupts the running handlers and rejects further connections.
    @Override
    public void close() {
        doors.values().forEach(Door::close);
    }

    private static final class Door {
        private final String secret;
        private final ChannelHandler talk;
        private final CompletableFuture<Boolean> taken = new CompletableFuture<>();
        private final CompletableFuture<Boolean> done = new CompletableFuture<>();
        private @Nullable Thread talking;

        Door(String secret, ChannelHandler talk) {
            this.secret = secret;
            this.talk = talk;
        }

        /// Compares the secret in constant time, to prevent timing attacks.
        boolean opensWith(String offered) {
            return TokenSecrets.same(secret, offered);
        }

        void talk(OperationChannel line) throws InterruptedException {
            synchronized (this) {
                if (taken.isDone()) {
                    return;
                }
                talking = Thread.currentThread();
                taken.complete(true);
            }
            try {
                talk.talk(line);
            } finally {
                synchronized (this) {
                    talking = null;
                    done.complete(true);
                }
            }
        }

        synchronized void close() {
            taken.complete(false);
            if (talking != null) {
                talking.interrupt();
            }
        }
    }

    /// Serves one channel of an operation on its own thread. The connection is closed when it
    /// returns.
    @FunctionalInterface
    public interface ChannelHandler {
        /// Exchanges messages with the client until the channel is no longer needed.
        ///
        /// @throws InterruptedException when the client is gone, or the operation is over
        void talk(OperationChannel line) throws InterruptedException;
    }

    /// A client's bidirectional connection to an operation. Calls block; several threads may send
    /// concurrently.
    public interface OperationChannel {
        /// A binary or text WebSocket message received from the client.
        sealed interface Message {
            record Bytes(ByteBuffer content) implements Message {}

            record Text(String content) implements Message {}
        }

        /// Sends a binary message. The buffer may be reused after this returns.
        ///
        /// @throws InterruptedException when the client is gone
        void send(ByteBuffer bytes) throws InterruptedException;

        /// Sends the end-of-stream marker.
        ///
        /// @throws InterruptedException when the client is gone
        void sendEnd() throws InterruptedException;

        /// Sends a ping to detect a dead connection. The reply is ignored.
        void ping() throws InterruptedException;

        /// Waits until the client has read all that was sent, however long that takes. Discards the
        /// messages that arrive meanwhile.
        ///
        /// @throws InterruptedException when the client is gone before that
        void awaitRead() throws InterruptedException;

        /// Returns the next message, or empty on timeout or if the client has disconnected.
        Optional<Message> receive(Duration timeout) throws InterruptedException;

        boolean isOpen();

        /// Returns whether the connection has ended with the loss of data that the client sent.
        boolean isCutOff();

        /// Runs the action once when the client disconnects, or immediately if it already has.
        void onClose(Runnable action);
    }
}
