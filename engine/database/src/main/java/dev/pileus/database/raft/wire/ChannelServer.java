package dev.pileus.database.raft.wire;

import dev.pileus.database.raft.wire.ChannelClients.PeerChannel;
import dev.pileus.database.raft.wire.Frame.FrameWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The server side of all channels that other members have opened to this one.
public final class ChannelServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelServer.class);

    /// The maximum payload of a reply, in bytes.
    public static final int LARGEST_ANSWER = Frame.MAX - Frame.HEADER;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final RequestHandler handler;
    private final Set<PeerChannel> channels = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    public ChannelServer(RequestHandler handler) {
        this.handler = handler;
    }

    /// Serves requests on the channel until either side closes it; returns immediately.
    public void accept(long from, PeerChannel channel) {
        channels.add(channel);
        if (closed) {
            end(from, channel);
            return;
        }
        Thread.ofVirtual()
                .name("requests-of-member-" + from)
                .start(() -> readRequests(from, channel));
    }

    @Override
    public void close() {
        closed = true;
        channels.forEach(channel -> end(0, channel));
    }

    private void readRequests(long from, PeerChannel channel) {
        var writer = new FrameWriter(channel);
        try {
            var in = new DataInputStream(new BufferedInputStream(channel.in()));
            while (!closed) {
                var request = Frame.read(in);
                Thread.ofVirtual().start(() -> answer(from, request, channel, writer));
            }
        } catch (IOException e) {
            LOG.debug("The channel from member {} ended: {}", from, e.getMessage());
        } finally {
            end(from, channel);
        }
    }

    private void answer(long from, Frame request, PeerChannel channel, FrameWriter writer) {
        try {
            writer.write(reply(from, request), TIMEOUT);
        } catch (IOException e) {
            LOG.debug("Member {} does not get its answer: {}", from, e.getMessage());
            end(from, channel);
        }
    }

    private Frame reply(long from, Frame request) {
        try {
            var content = handler.answer(from, RequestKind.of(request.kind()), request.content());
            return new Frame(Frame.REPLY, request.call(), content);
        } catch (IOException e) {
            return refusal(request, e);
        } catch (RuntimeException e) {
            LOG.error("A request of member {} failed", from, e);
            return refusal(request, e);
        }
    }

    private static Frame refusal(Frame request, Exception cause) {
        return new Frame(
                Frame.REFUSAL,
                request.call(),
                String.valueOf(cause.getMessage()).getBytes(StandardCharsets.UTF_8));
    }

    private void end(long from, PeerChannel channel) {
        channels.remove(channel);
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Closing a channel from member {}: {}", from, e.getMessage());
        }
    }

    /// Answers the requests of other members. Called on a virtual thread for each request.
    @FunctionalInterface
    public interface RequestHandler {
        /// Handles one request of another member, and returns the reply's payload.
        ///
        /// @throws IOException to refuse the request; its message is sent to the caller
        byte[] answer(long from, RequestKind kind, byte[] content) throws IOException;
    }
}
