package dev.pileus.runtime.guest;

import dev.pileus.domain.guest.GuestApi;
import dev.pileus.domain.guest.GuestApi.Reply;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves HTTP on the guest sockets of untrusted containers: one `GET` per connection, with limits
/// on the number of connections, their rate, the size of a request and its duration.
final class GuestConnections {
    private static final Logger LOG = LoggerFactory.getLogger(GuestConnections.class);
    private static final Pattern REQUEST_LINE =
            Pattern.compile("([A-Z]+) (\\S+) HTTP/1\\.[01]\r?\n");

    /// The connections served at once for one guest; further ones wait in the kernel's backlog.
    static final int PER_GUEST = 4;

    /// The maximum number of long responses, each of up to 1 MiB, that are written at once to all
    /// guests together.
    static final int RESPONSES = 32;

    /// The maximum length in characters of a reply that is exempt from the limit on concurrent long
    /// responses.
    private static final int SHORT_REPLY = 1 << 15;

    /// The maximum size of the request line and headers, in bytes.
    static final int LONGEST_HEAD = 8192;

    /// Frees a guest's connection slot 40 ms after the connection ends, which limits a guest to 100
    /// requests a second.
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(
                    40, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final GuestApi api;
    private final Duration timeout;
    private final Semaphore responses = new Semaphore(RESPONSES, true);

    GuestConnections(GuestApi api, Duration timeout) {
        this.api = api;
        this.timeout = timeout;
    }

    /// Serves a guest's connections until its listener is closed.
    void accept(String handle, ServerSocketChannel listener) {
        var places = new Semaphore(PER_GUEST);
        try {
            while (listener.isOpen()) {
                places.acquire();
                try {
                    var connection = listener.accept();
                    Thread.ofVirtual().start(() -> supervise(handle, connection, places));
                } catch (IOException e) {
                    LOG.debug("Accepted no connection from {}: {}", handle, e.toString());
                    LATER.execute(places::release);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Closes the connection when its time is up, which ends a blocked read or write.
    private void supervise(String handle, SocketChannel connection, Semaphore places) {
        try {
            var worker =
                    Thread.ofVirtual().name("guest-request").start(() -> serve(handle, connection));
            try (connection) {
                var _ = worker.join(timeout);
            }
            worker.join();
        } catch (IOException e) {
            LOG.debug("Cannot close a connection of {}: {}", handle, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            LATER.execute(places::release);
        }
    }

    private void serve(String handle, SocketChannel connection) {
        try {
            var head = readHead(connection);
            if (head.isEmpty()) {
                write(connection, Reply.error(431, "request too large"));
            } else if (!writeIfShort(connection, answer(handle, head.get()))) {
                // Waits until the limit on concurrent long responses admits this one, and then
                // computes the reply anew, so that a waiting connection holds no reply in memory.
                responses.acquire();
                try {
                    write(connection, answer(handle, head.get()));
                } finally {
                    responses.release();
                }
            }
        } catch (IOException e) {
            LOG.debug("A request of {} was cut off: {}", handle, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Writes a reply if it is short, and returns whether it did. Short replies bypass the limit on
    /// concurrent long responses, which guests that never read can exhaust.
    private static boolean writeIfShort(SocketChannel connection, Reply reply) throws IOException {
        if (reply.body().length() > SHORT_REPLY) {
            return false;
        }
        write(connection, reply);
        return true;
    }

    /// Reads up to the end of the headers; empty if they are too long.
    private static Optional<String> readHead(SocketChannel connection) throws IOException {
        var buffer = ByteBuffer.allocate(LONGEST_HEAD);
        while (buffer.hasRemaining()) {
            if (connection.read(buffer) < 0) {
                throw new IOException("the request is incomplete");
            }
            var text = new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8);
            if (text.contains("\n\r\n") || text.contains("\n\n")) {
                return Optional.of(text);
            }
        }
        return Optional.empty();
    }

    private Reply answer(String handle, String head) {
        var line = REQUEST_LINE.matcher(head);
        if (!line.lookingAt()) {
            return Reply.error(400, "bad request");
        }
        if (!line.group(1).equals("GET")) {
            return Reply.error(405, "method not allowed");
        }
        try {
            var path = new URI(line.group(2)).getPath();
            return path == null ? Reply.error(400, "bad request") : api.get(handle, path);
        } catch (URISyntaxException e) {
            return Reply.error(400, "bad request");
        } catch (RuntimeException e) {
            // Logs the failure at debug level only, since a guest could otherwise fill the log.
            LOG.debug("Cannot answer {}", handle, e);
            return Reply.error(500, "internal server error");
        }
    }

    private static void write(SocketChannel connection, Reply reply) throws IOException {
        var body = reply.body().getBytes(StandardCharsets.UTF_8);
        var head =
                "HTTP/1.1 "
                        + reply.status()
                        + (reply.status() == 200 ? " OK" : " Error")
                        + "\r\nContent-Type: "
                        + reply.contentType()
                        + "\r\nContent-Length: "
                        + body.length
                        + "\r\nConnection: close\r\n\r\n";
        for (var bytes : new byte[][] {head.getBytes(StandardCharsets.UTF_8), body}) {
            var buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                connection.write(buffer);
            }
        }
    }
}
