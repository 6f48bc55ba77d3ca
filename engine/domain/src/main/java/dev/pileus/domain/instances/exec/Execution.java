package dev.pileus.domain.instances.exec;

import java.nio.ByteBuffer;

/// A command that runs in an instance. Thread-safe.
public interface Execution extends AutoCloseable {
    /// Receives the command's output.
    @FunctionalInterface
    interface Sink {
        /// Consumes a chunk of the command's output completely before returning.
        ///
        /// @throws InterruptedException if the output is no longer wanted
        void take(ByteBuffer bytes) throws InterruptedException;
    }

    /// Copies stdout to the sink until the end of the stream. With a terminal, this includes
    /// stderr.
    ///
    /// @throws InterruptedException when the sink does
    void carryOutput(Sink sink) throws InterruptedException;

    /// Copies stderr to the sink until the end of the stream.
    ///
    /// @throws InterruptedException when the sink does
    void carryErrors(Sink sink) throws InterruptedException;

    /// Writes to the command's stdin, blocking until the command accepts the bytes or exits.
    void write(ByteBuffer bytes) throws InterruptedException;

    /// Closes the command's stdin.
    void closeInput();

    /// Waits for the command to exit.
    ///
    /// @return its exit code; 128 plus the signal number if a signal ended it; 126 or 127 if it
    ///   could not be started
    int await() throws InterruptedException;

    void signal(int number);

    void resize(int columns, int rows);

    /// Ends the command by closing its terminal or, if it has none, by killing it.
    void end();

    /// Ends the command if it is still running, and releases its resources.
    @Override
    void close();

    /// Selects what a command's standard streams are connected to.
    sealed interface Stdio {
        /// Connects the command's standard streams to a terminal of the given size.
        record Terminal(int columns, int rows) implements Stdio {}

        /// Separate pipes for stdin, stdout and stderr.
        record Piped() implements Stdio {}

        /// Gives the command an empty stdin and discards its output.
        record Nothing() implements Stdio {}
    }
}
