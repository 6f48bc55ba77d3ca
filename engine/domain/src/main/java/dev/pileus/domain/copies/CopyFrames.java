package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// Exchanges frames with an untrusted server: a type, a length and that many bytes. A thread reads
/// ahead, so that a failure of the other server ends a blocked send; another sends heartbeats.
final class CopyFrames implements AutoCloseable {
    /// The maximum size of a frame's content, in bytes.
    static final int LARGEST = 4 << 20;

    static final byte DOCUMENT = 'j';
    static final byte DATA = 'd';
    static final byte END = 'e';
    private static final byte FAILURE = 'f';
    private static final byte HEARTBEAT = 'h';

    private static final int LONGEST_REASON = 2000;
    private static final Duration PULSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);

    /// How long the other server has to read the last frame and hang up.
    private static final Duration LINGER = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final CopySocket socket;
    private final BlockingQueue<Frame> received = new ArrayBlockingQueue<>(4);
    private final Lock sending = new ReentrantLock(true);
    private final Thread reader = Thread.ofVirtual().unstarted(this::read);
    private final Thread pulse = Thread.ofVirtual().unstarted(this::beat);

    /// Completes when the connection ends, with the error that later receives throw.
    private final CompletableFuture<ApiException> ended = new CompletableFuture<>();

    private volatile boolean leaving;

    record Frame(byte type, ByteBuffer content) {}

    private CopyFrames(CopySocket socket) {
        this.socket = socket;
    }

    /// Sends the protocol greeting to the other server, and starts the reader and heartbeat
    /// threads. The result owns the socket.
    static CopyFrames open(CopySocket socket) throws InterruptedException {
        var frames = new CopyFrames(socket);
        try {
            socket.send(CopyGreeting.of(CopyGreeting.VERSION));
        } catch (IOException e) {
            // Ignores the error: the reader thread reports the lost connection after the frames
            // that have already arrived.
        } catch (InterruptedException e) {
            socket.close();
            throw e;
        }
        frames.reader.start();
        frames.pulse.start();
        return frames;
    }

    /// Sends one frame to the other server.
    ///
    /// @throws ApiException if the connection has ended, with the other server's reason if any
    void send(byte type, byte[] content, int length) throws InterruptedException {
        var frame = ByteBuffer.allocate(1 + Integer.BYTES + length);
        frame.put(type).putInt(length).put(content, 0, length).flip();
        sending.lockInterruptibly();
        try {
            socket.send(frame);
        } catch (IOException e) {
            leaving = true;
            reader.join(LINGER);
            throw ended.getNow(lost());
        } finally {
            sending.unlock();
        }
    }

    /// Waits for the next frame from the other server.
    ///
    /// @throws ApiException if the connection has ended, with the other server's reason if any
    Frame receive() throws InterruptedException {
        while (true) {
            var last = ended.isDone();
            var frame = received.poll(last ? 0 : POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            if (frame != null) {
                return frame;
            }
            if (last) {
                throw ended.join();
            }
        }
    }

    /// Tells the other server why the copy has failed, and waits until it has hung up.
    void fail(String reason) {
        leave(FAILURE, reason.getBytes(StandardCharsets.UTF_8));
    }

    /// Sends a last frame, and waits a while for the other server to hang up, since closing first
    /// could discard the frame. Never fails.
    void leave(byte type, byte[] content) {
        leaving = true;
        Thread.startVirtualThread(() -> offer(type, content));
        try {
            reader.join(LINGER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean offer(byte type, byte[] content) {
        try {
            send(type, content, content.length);
            return true;
        } catch (ApiException | InterruptedException gone) {
            return false;
        }
    }

    private void beat() {
        try {
            var open = true;
            while (open && !reader.join(PULSE)) {
                open = offer(HEARTBEAT, new byte[0]);
            }
        } catch (InterruptedException closed) {
            // Stops sending heartbeats: the copy has ended.
        }
    }

    private void read() {
        var greeted = false;
        try (var input = new DataInputStream(new SocketInput())) {
            CopyGreeting.read(input);
            greeted = true;
            while (true) {
                accept(next(input));
            }
        } catch (ApiException e) {
            ended.complete(e);
        } catch (IOException | InterruptedException e) {
            ended.complete(
                    greeted
                            ? lost()
                            : new ApiException(
                                    500,
                                    "The other server did not answer. " + CopyGreeting.REFUSAL));
        } finally {
            ended.complete(lost());
            socket.close();
        }
    }

    private static Frame next(DataInputStream input) throws IOException {
        var type = input.readByte();
        var length = input.readInt();
        if (length < 0 || length > LARGEST) {
            throw malformed();
        }
        var content = new byte[length];
        input.readFully(content);
        return new Frame(type, ByteBuffer.wrap(content));
    }

    private void accept(Frame frame) throws InterruptedException {
        if (frame.type() == FAILURE) {
            var length = Math.min(frame.content().remaining(), LONGEST_REASON);
            var reason = StandardCharsets.UTF_8.decode(frame.content().limit(length)).toString();
            // Replaces control characters in the other server's error message, which is shown on
            // terminals.
            throw new ApiException(500, reason.replaceAll("\\p{Cc}", " "));
        }
        var done = frame.type() == HEARTBEAT;
        while (!done && !leaving) {
            done = received.offer(frame, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    static ApiException malformed() {
        return new ApiException(400, "The other server has sent an invalid message");
    }

    private static ApiException lost() {
        return new ApiException(500, "The connection to the other server was lost");
    }

    @Override
    public void close() {
        pulse.interrupt();
        reader.interrupt();
        socket.close();
    }

    /// Reads the websocket's messages as one stream, which fails if nothing arrives for
    /// [#LONGEST_SILENCE].
    private final class SocketInput extends ChunkedInput {
        @Override
        Optional<ByteBuffer> next() throws IOException, InterruptedException {
            return Optional.of(socket.receive(LONGEST_SILENCE).orElseThrow(EOFException::new));
        }
    }
}
