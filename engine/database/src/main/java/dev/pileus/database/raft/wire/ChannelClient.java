package dev.pileus.database.raft.wire;

import dev.pileus.base.SharedTimer;
import dev.pileus.database.raft.wire.ChannelClients.PeerChannel;
import dev.pileus.database.raft.wire.Frame.FrameWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The client side of a channel. Multiplexes concurrent calls, whose replies may arrive in any
/// order. Cannot be reused after a timeout or an I/O error.
final class ChannelClient {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelClient.class);

    private final long member;
    private final PeerChannel channel;
    private final FrameWriter writer;
    private final SharedTimer timer = new SharedTimer();
    private final AtomicLong calls = new AtomicLong();
    private final Map<Long, CompletableFuture<Frame>> waiting = new ConcurrentHashMap<>();
    private volatile boolean open = true;

    private ChannelClient(long member, PeerChannel channel) {
        this.member = member;
        this.channel = channel;
        this.writer = new FrameWriter(channel);
    }

    static ChannelClient open(long member, PeerChannel channel) {
        var link = new ChannelClient(member, channel);
        Thread.ofVirtual().name("replies-of-member-" + member).start(link::readReplies);
        return link;
    }

    boolean isOpen() {
        return open;
    }

    byte[] call(RequestKind request, byte[] content, Duration timeout) throws IOException {
        var call = calls.incrementAndGet();
        var reply = new CompletableFuture<Frame>();
        waiting.put(call, reply);
        try {
            if (!open) {
                throw lost();
            }
            send(new Frame(request.code(), call, content), timeout);
            var frame = timer.await(reply, timeout);
            if (frame.kind() == Frame.REFUSAL) {
                throw new WireException(new String(frame.content(), StandardCharsets.UTF_8));
            }
            return frame.content();
        } catch (TimeoutException e) {
            // Closes the channel after a timeout, since it may be half-open; the next call opens a
            // new one.
            close();
            throw new WireException(
                    "member %d did not answer %s within %s".formatted(member, request, timeout), e);
        } catch (ExecutionException e) {
            throw lost();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WireException("interrupted while waiting for member " + member, e);
        } finally {
            waiting.remove(call);
        }
    }

    private void send(Frame frame, Duration timeout) throws IOException {
        try {
            writer.write(frame, timeout);
        } catch (IOException e) {
            // The reader may have closed the channel since the call began.
            var failure = open ? e : lost();
            close();
            throw failure;
        }
    }

    void close() {
        open = false;
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Closing a channel to member {}: {}", member, e.getMessage());
        }
        var lost = lost();
        waiting.values().forEach(reply -> reply.completeExceptionally(lost));
    }

    private void readReplies() {
        try {
            var in = new DataInputStream(new BufferedInputStream(channel.in()));
            while (open) {
                var frame = Frame.read(in);
                var reply = waiting.get(frame.call());
                if (reply != null) {
                    reply.complete(frame);
                }
            }
        } catch (IOException e) {
            LOG.debug("The channel to member {} ended: {}", member, e.getMessage());
        } finally {
            close();
        }
    }

    private WireException lost() {
        return new WireException("the connection to member " + member + " is lost");
    }
}
