package dev.pileus.domain.instances.exec;

import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import java.util.concurrent.atomic.AtomicInteger;

/// Connects stdin, stdout and stderr of one command to WebSocket channels. Ends the command if the
/// input connection is cut off, so that it does not process truncated input as if it were complete.
/// Thread-safe.
final class PipedStreams {
    private final AtomicInteger openOutputs = new AtomicInteger(2);
    private final OutputDelivery delivery;
    private volatile boolean inputLost;

    PipedStreams(OutputDelivery delivery) {
        this.delivery = delivery;
    }

    /// Copies incoming messages to the command's stdin.
    void input(OperationChannel line, Execution execution) throws InterruptedException {
        try {
            ExecStreams.read(line, execution);
        } finally {
            // Ends the command if the stdin connection was cut off while stdout or stderr is still
            // open. A later cut-off is normal: once the output has ended, clients disconnect even
            // in the middle of a message.
            if (line.isCutOff() && openOutputs.get() > 0) {
                inputLost = true;
                execution.end();
            }
            execution.closeInput();
        }
        ExecStreams.discard(line);
    }

    void output(OperationChannel line, Execution execution) throws InterruptedException {
        carry(line, execution, execution::carryOutput);
    }

    void errors(OperationChannel line, Execution execution) throws InterruptedException {
        carry(line, execution, execution::carryErrors);
    }

    private void carry(OperationChannel line, Execution execution, ExecStreams.Carrying stream)
            throws InterruptedException {
        ExecStreams.carry(
                line,
                execution,
                sink -> {
                    stream.carry(sink);
                    openOutputs.decrementAndGet();
                },
                delivery);
    }

    boolean isInputLost() {
        return inputLost;
    }
}
