package dev.pileus.cloud.wire;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;

/// Exchanges JSON documents over a connection, each prefixed with its four-byte length. One thread
/// may read while another writes.
///
/// Until the handshake ends, the peer is untrusted: its frames are limited to [#HANDSHAKE_LIMIT],
/// and the channel closes after [#HANDSHAKE_TIME].
public final class FrameChannel implements AutoCloseable {
    /// The maximum size of a frame during the handshake, in bytes.
    public static final int HANDSHAKE_LIMIT = 2048;

    /// The maximum size of a frame after the handshake (a call or its reply), in bytes.
    static final int CALL_LIMIT = 8 << 20;

    static final Duration HANDSHAKE_TIME = Duration.ofSeconds(45);

    private final DataInputStream in;
    private final OutputStream out;
    private final Closeable transport;
    private final CompletableFuture<Boolean> handshakeInTime = new CompletableFuture<>();

    /// Creates a channel that closes itself unless the handshake ends within `handshakeTime`.
    ///
    /// @param transport ends blocked reads and writes when it is closed
    FrameChannel(InputStream in, OutputStream out, Closeable transport, Duration handshakeTime) {
        this.in = new DataInputStream(in);
        this.out = out;
        this.transport = transport;
        var _ =
                handshakeInTime
                        .completeOnTimeout(false, handshakeTime.toMillis(), TimeUnit.MILLISECONDS)
                        .thenAccept(inTime -> {
                            if (!inTime) {
                                TlsAcceptor.closeQuietly(transport);
                            }
                        });
    }

    /// Returns a channel without encryption, for a unix socket.
    public static FrameChannel over(SocketChannel socket) {
        return new FrameChannel(
                Channels.newInputStream(socket),
                Channels.newOutputStream(socket),
                socket,
                HANDSHAKE_TIME);
    }

    /// Returns a channel without encryption of its own, for a socket that ssh carries.
    public static FrameChannel over(Socket socket) throws IOException {
        return new FrameChannel(
                socket.getInputStream(), socket.getOutputStream(), socket, HANDSHAKE_TIME);
    }

    /// Reads a message of the handshake.
    ///
    /// @throws ProtocolException if it is too large or malformed
    public <T> T read(Class<T> type) throws IOException {
        return parse(readFrame(HANDSHAKE_LIMIT), type);
    }

    /// Writes a message of the handshake.
    public void write(Object message) throws IOException {
        writeFrame(WireJson.MAPPER.writeValueAsBytes(message));
    }

    void endHandshake() {
        handshakeInTime.complete(true);
    }

    byte[] readFrame(int limit) throws IOException {
        try {
            int length = in.readInt();
            if (length < 0 || length > limit) {
                throw new ProtocolException("a message exceeds " + limit + " bytes");
            }
            var frame = new byte[length];
            in.readFully(frame);
            return frame;
        } catch (EOFException withoutMessage) {
            throw new EOFException("closed by the other side");
        }
    }

    void writeFrame(byte[] frame) throws IOException {
        out.write(
                ByteBuffer.allocate(Integer.BYTES + frame.length)
                        .putInt(frame.length)
                        .put(frame)
                        .array());
        out.flush();
    }

    static <T> T parse(byte[] frame, Class<T> type) throws ProtocolException {
        try {
            var message = WireJson.MAPPER.readValue(frame, type);
            if (message == null) {
                throw new ProtocolException("a message is empty");
            }
            return message;
        } catch (JacksonException quotesThePeer) {
            throw new ProtocolException("a message is malformed");
        }
    }

    /// Closes at once, also while another thread is blocked in a write.
    @Override
    public void close() {
        endHandshake();
        TlsAcceptor.closeQuietly(transport);
    }
}
