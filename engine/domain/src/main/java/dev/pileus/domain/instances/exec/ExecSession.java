package dev.pileus.domain.instances.exec;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.domain.operations.OperationChannels;
import dev.pileus.domain.operations.OperationChannels.ChannelHandler;
import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Connects a command to a client's WebSocket channels. The command starts once all data channels
/// are connected, and is cleaned up if the client never connects or disconnects.
public final class ExecSession {
    private static final String INPUT = "0";
    private static final String OUTPUT = "1";
    private static final String ERRORS = "2";
    private static final String CONTROL = "control";

    /// How long a client may take to connect.
    private static final Duration CONNECTING = Duration.ofSeconds(10);

    /// How long the start of a command waits for the optional control channel, if the client is
    /// expected to open one.
    private static final Duration CONTROL_GRACE = Duration.ofSeconds(5);

    /// How long a client may take to read output that has been sent, for example in a pager.
    private static final Duration READ_TIMEOUT = Duration.ofDays(1);

    /// How long the remaining output may take to be sent after the command exits.
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

    /// How long the command of a replaced session may take to exit.
    private static final Duration HANDOVER = Duration.ofSeconds(10);

    private final OperationChannels lines;
    private final Set<String> needed;
    private final Set<String> outputs;
    private final OutputDelivery delivery;
    private final BooleanSupplier inputLost;
    private volatile Set<String> expected = Set.of();
    private final CompletableFuture<Execution> started = new CompletableFuture<>();
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile CountDownLatch predecessor = new CountDownLatch(0);

    private ExecSession(
            Map<String, Exchange> exchanges,
            Set<String> outputs,
            OutputDelivery delivery,
            Supplier<String> secrets,
            BooleanSupplier inputLost) {
        this.delivery = delivery;
        this.inputLost = inputLost;
        var talks = new HashMap<String, ChannelHandler>();
        exchanges.forEach(
                (name, exchange) -> talks.put(name, line -> exchange.talk(line, execution())));
        this.lines = new OperationChannels(talks, secrets);
        this.outputs = Set.copyOf(outputs);
        this.needed = outputs.contains(INPUT) ? outputs : Set.of(INPUT, OUTPUT, ERRORS);
    }

    /// Transfers data between one channel and the command.
    @FunctionalInterface
    private interface Exchange {
        void talk(OperationChannel line, Execution execution) throws InterruptedException;
    }

    /// Creates a terminal session, with one bidirectional data channel.
    ///
    /// @param secrets generates an unguessable secret on each call
    public static ExecSession interactive(Supplier<String> secrets) {
        return terminal(ExecControl::obey, secrets);
    }

    /// Creates a console session: a terminal session that also ends when the control channel
    /// closes.
    ///
    /// @param secrets generates an unguessable secret on each call
    public static ExecSession looking(Supplier<String> secrets) {
        return terminal(ExecSession::obeyToTheEnd, secrets);
    }

    private static ExecSession terminal(Exchange control, Supplier<String> secrets) {
        var delivery = new OutputDelivery(1);
        Exchange terminal = (line, execution) -> ExecStreams.terminal(line, execution, delivery);
        return new ExecSession(
                Map.of(INPUT, terminal, CONTROL, control),
                Set.of(INPUT),
                delivery,
                secrets,
                () -> false);
    }

    private static void obeyToTheEnd(OperationChannel line, Execution execution)
            throws InterruptedException {
        try {
            ExecControl.obey(line, execution);
        } finally {
            execution.end();
        }
    }

    /// Creates a session with separate channels for stdin, stdout and stderr.
    ///
    /// @param secrets generates an unguessable secret on each call
    public static ExecSession piped(Supplier<String> secrets) {
        var delivery = new OutputDelivery(2);
        var streams = new PipedStreams(delivery);
        return new ExecSession(
                Map.of(
                        INPUT, streams::input,
                        OUTPUT, streams::output,
                        ERRORS, streams::errors,
                        CONTROL, ExecControl::obey),
                Set.of(OUTPUT, ERRORS),
                delivery,
                secrets,
                streams::isInputLost);
    }

    /// Delays the command until the control channel is connected too. The client of Incus 7
    /// connects all channels at once, and fails or loses the output if the command ends before the
    /// last one.
    void expectControl() {
        expected = Set.of(CONTROL);
    }

    /// Ends the session only when the client has read all output, and fails it if the client is
    /// gone before. The stock clients take a broken connection for the end of the output.
    void confirmOutput() {
        delivery.requireConfirmation();
    }

    /// Ends another session, and delays the command until that session's has exited. LXC refuses a
    /// console that is still attached.
    public void replace(ExecSession other) {
        predecessor = other.finished;
        other.lines.close();
    }

    public OperationChannels lines() {
        return lines;
    }

    /// Waits for the client to connect, then runs the command until it exits.
    ///
    /// @return its exit code
    /// @throws ApiException 400 if the client does not connect or read the output in time, or if
    ///   the input or the output of a successful command is cut off
    public int run(Supplier<Execution> start) throws InterruptedException {
        try {
            if (!lines.awaitTaken(needed, CONNECTING)) {
                throw new ApiException(400, "Timed out waiting for websockets to connect");
            }
            var _ = lines.awaitTaken(expected, CONTROL_GRACE);
            if (!predecessor.await(HANDOVER.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ApiException(400, "The previous session has not ended");
            }
            try (var execution = start.get()) {
                started.complete(execution);
                var code = execution.await();
                if (inputLost.getAsBoolean()) {
                    throw new ApiException(400, "The input of the command was cut off");
                }
                if (!delivery.awaitSent(DRAIN_TIMEOUT) || !lines.awaitDone(outputs, READ_TIMEOUT)) {
                    throw new ApiException(400, "The client does not read what the command wrote");
                }
                if (code == 0 && delivery.isUnconfirmed()) {
                    throw new ApiException(400, "The output of the command was cut off");
                }
                return code;
            }
        } finally {
            started.cancel(false);
            lines.close();
            finished.countDown();
        }
    }

    private Execution execution() throws InterruptedException {
        try {
            return started.get();
        } catch (CancellationException | ExecutionException e) {
            throw new InterruptedException("the command does not begin");
        }
    }

    /// Handles the control channel's messages, which resize the terminal or send a signal.
    private static final class ExecControl {
        private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);
        private static final int LARGEST_SIGNAL = 64;
        private static final int LARGEST_WINDOW = 0x7fff;

        private ExecControl() {}

        /// Handles messages until the channel closes, ignoring invalid and unknown ones.
        static void obey(OperationChannel line, Execution execution) throws InterruptedException {
            while (line.isOpen()) {
                var message = line.receive(POLL_INTERVAL);
                if (message.isPresent()) {
                    if (message.get() instanceof OperationChannel.Message.Text(var text)) {
                        obey(text, execution);
                    }
                } else if (line.isOpen()) {
                    line.ping();
                }
            }
        }

        private static void obey(String text, Execution execution) {
            JsonNode order;
            try {
                order = Json.mapper().readTree(text);
            } catch (JacksonException e) {
                return;
            }
            switch (order.path("command").stringValue("")) {
                case "window-resize" -> {
                    var columns = number(order.path("args").path("width"));
                    var rows = number(order.path("args").path("height"));
                    if (isWindow(columns) && isWindow(rows)) {
                        execution.resize(columns, rows);
                    }
                }
                case "signal" -> {
                    var signal = number(order.path("signal"));
                    if (signal > 0 && signal <= LARGEST_SIGNAL) {
                        execution.signal(signal);
                    }
                }
                default -> {}
            }
        }

        private static boolean isWindow(int size) {
            return size > 0 && size <= LARGEST_WINDOW;
        }

        /// Parses an integer, which clients may also send as a string; returns -1 if it is invalid.
        private static int number(JsonNode node) {
            try {
                return node.isInt() ? node.intValue() : Integer.parseInt(node.stringValue(""));
            } catch (NumberFormatException e) {
                return -1;
            }
        }
    }
}
