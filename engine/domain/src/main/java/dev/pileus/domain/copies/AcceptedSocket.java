package dev.pileus.domain.copies;

import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/// A connection that another server, or a relaying client, has made to an operation.
final class AcceptedSocket implements CopySocket {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final OperationChannel channel;
    private final CountDownLatch closed = new CountDownLatch(1);

    AcceptedSocket(OperationChannel channel) {
        this.channel = channel;
    }

    /// Blocks the operation's channel handler until [#close], which keeps the websocket open.
    ///
    /// @throws InterruptedException always, which drops the connection without a closing handshake
    void hold() throws InterruptedException {
        closed.await();
        throw new InterruptedException("the copy is over");
    }

    @Override
    public void send(ByteBuffer bytes) throws IOException, InterruptedException {
        try {
            channel.send(bytes);
        } catch (InterruptedException e) {
            if (channel.isOpen()) {
                throw e;
            }
            throw new IOException("the connection has ended", e);
        }
    }

    @Override
    public Optional<ByteBuffer> receive(Duration timeout) throws IOException, InterruptedException {
        for (var left = timeout.dividedBy(POLL_INTERVAL); left > 0; left--) {
            var wasOpen = channel.isOpen();
            var message = channel.receive(wasOpen ? POLL_INTERVAL : Duration.ZERO);
            if (message.orElse(null) instanceof OperationChannel.Message.Bytes(var bytes)) {
                return Optional.of(bytes);
            }
            if (message.isPresent() || !wasOpen) {
                throw new EOFException();
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
