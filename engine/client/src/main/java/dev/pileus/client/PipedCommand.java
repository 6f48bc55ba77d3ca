package dev.pileus.client;

import dev.pileus.api.Operation;
import dev.pileus.base.Retry;
import dev.pileus.client.OperationCalls.OperationOutcome;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Follows a command that runs in an instance without a terminal and without input.
final class PipedCommand {
    private static final String KILL = "{\"command\":\"signal\",\"signal\":9}";

    /// How long a command may take to die, and its last output to arrive.
    private static final Duration GRACE = Duration.ofSeconds(5);

    private PipedCommand() {}

    /// Connects the websockets of an exec operation, which starts its command, and waits for it.
    static OperationOutcome follow(
            Calls calls, Operation operation, OutputStream output, BooleanSupplier abort) {
        var sockets = new ArrayList<OperationSocket>();
        try {
            // Connects the control channel first, since the command does not wait for it.
            for (var name : List.of("control", "0", "1", "2")) {
                sockets.add(new OperationSocket(calls, operation, name).connected());
            }
            sockets.get(1).send("");
            var readers = sockets.subList(2, 4).stream().map(one -> copy(one, output)).toList();
            var operations = new OperationCalls(calls);
            OperationOutcome outcome;
            do {
                outcome = operations.await(operation, Duration.ZERO);
            } while (outcome instanceof OperationOutcome.StillRunning && !abort.getAsBoolean());
            if (outcome instanceof OperationOutcome.StillRunning) {
                sockets.getFirst().send(KILL);
                operations.await(operation, GRACE);
            }
            Retry.every(Duration.ofMillis(5))
                    .within(GRACE)
                    .until(() -> readers.stream().noneMatch(Thread::isAlive));
            return outcome;
        } finally {
            sockets.forEach(OperationSocket::close);
        }
    }

    private static Thread copy(OperationSocket from, OutputStream to) {
        return Thread.startVirtualThread(() -> {
            try {
                from.input().transferTo(to);
            } catch (IOException unwritable) {
                from.close();
            }
        });
    }
}
