package dev.pileus.domain.instances.exec;

import dev.pileus.base.Retry;
import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Copies data between WebSocket channels and a command. Binary messages are passed on unchanged;
/// an empty text message marks the end of a stream.
final class ExecStreams {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    /// How long to wait for the client to disconnect after the end of a terminal's output.
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private ExecStreams() {}

    /// Keeps the channel open until the client closes it.
    static void discard(OperationChannel line) throws InterruptedException {
        while (line.isOpen()) {
            line.receive(POLL_INTERVAL);
        }
    }

    /// Copies incoming messages to the command's stdin, up to the end of the stream.
    static void read(OperationChannel line, Execution execution) throws InterruptedException {
        while (line.isOpen()) {
            var message = line.receive(POLL_INTERVAL);
            if (message.isEmpty()) {
                continue;
            }
            switch (message.get()) {
                case OperationChannel.Message.Bytes(var bytes) -> execution.write(bytes);
                case OperationChannel.Message.Text(var text) when text.isEmpty() -> {
                    return;
                }
                case OperationChannel.Message.Text(var text) ->
                        execution.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    /// Copies a terminal's input and output concurrently.
    static void terminal(OperationChannel line, Execution execution, OutputDelivery delivery)
            throws InterruptedException {
        var hungUp = new CountDownLatch(1);
        line.onClose(hungUp::countDown);
        var keyboard =
                Thread.ofVirtual()
                        .name("keyboard")
                        .start(() -> {
                            try {
                                read(line, execution);
                            } catch (InterruptedException over) {
                                // Ends the input thread, which is interrupted once the terminal's
                                // output has ended.
                            }
                        });
        try {
            carry(line, execution, execution::carryOutput, delivery);
            // Waits for the client to disconnect, with a timeout because some clients never do.
            hungUp.await(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            keyboard.interrupt();
        }
    }

    /// Sends one output stream to the client, and ends the command if the client disconnects.
    static void carry(
            OperationChannel line, Execution execution, Carrying carrying, OutputDelivery delivery)
            throws InterruptedException {
        var pulse = Thread.ofVirtual().name("pulse").start(() -> ping(line));
        try {
            try {
                carrying.carry(line::send);
            } finally {
                pulse.interrupt();
                delivery.sent();
            }
            // Lets no ping follow that of the confirmation, since a client may answer only the
            // last.
            pulse.join();
            // Confirms before the end marker, after which clients read nothing more.
            delivery.confirm(line);
            line.sendEnd();
        } catch (InterruptedException gone) {
            execution.end();
            throw gone;
        }
    }

    /// Pings periodically to detect a client that vanished without closing the connection.
    private static void ping(OperationChannel line) {
        try {
            while (line.isOpen()) {
                line.ping();
                if (!Retry.pause(POLL_INTERVAL)) {
                    return;
                }
            }
        } catch (InterruptedException over) {
            // Stops pinging: the output stream has ended or the client has disconnected.
        }
    }

    /// Copies one of the command's output streams, stdout or stderr, to a sink.
    @FunctionalInterface
    interface Carrying {
        void carry(Execution.Sink sink) throws InterruptedException;
    }
}
