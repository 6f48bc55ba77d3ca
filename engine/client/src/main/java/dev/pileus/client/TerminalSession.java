package dev.pileus.client;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import java.io.InputStream;
import java.util.Map;

/// The input and output of an interactive command in an instance, or of its text console. Output is
/// buffered within a bound, so a slow reader blocks the command instead of filling memory.
/// Thread-safe.
public final class TerminalSession implements AutoCloseable {
    private final OperationSocket screen;
    private final OperationSocket control;

    private TerminalSession(Calls calls, Operation operation) {
        screen = new OperationSocket(calls, operation, "0");
        control = new OperationSocket(calls, operation, "control");
    }

    /// Begins to connect the data and control websockets, which starts the command.
    static TerminalSession open(Calls calls, Operation operation) {
        return new TerminalSession(calls, operation);
    }

    /// Waits for both websockets, and closes the session if one fails.
    TerminalSession connected() {
        try {
            screen.connected();
            control.connected();
            return this;
        } catch (ClientException e) {
            close();
            throw e;
        }
    }

    /// Returns the raw terminal output, which ends when the command does.
    public InputStream output() {
        return screen.input();
    }

    /// Queues input for the command, without blocking.
    public void write(byte[] typed) {
        screen.send(typed);
    }

    /// Resizes the terminal.
    public void resize(int columns, int rows) {
        var size = Map.of("width", Integer.toString(columns), "height", Integer.toString(rows));
        control.send(
                Json.mapper().writeValueAsString(Map.of("command", "window-resize", "args", size)));
    }

    /// Returns false once the session is closed or its output has been read to the end.
    public boolean isOpen() {
        return screen.isOpen();
    }

    /// Disconnects, which ends most commands.
    @Override
    public void close() {
        screen.close();
        control.close();
    }
}
