package dev.pileus.model.change.power;

import dev.pileus.api.Operation;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/// An administrator's command, which `/bin/sh -c` runs as root inside an instance.
///
/// @param limit after which the shell is killed; includes the wait for a virtual machine's agent
public record InstanceCommand(String line, Duration limit) {
    /// How a command has ended.
    ///
    /// @param status empty if the command did not start, or did not end by itself
    /// @param output the end of its standard output and standard error
    /// @param reason why it has failed; empty only for the exit status 0
    public record Result(OptionalInt status, String output, Optional<Phrase> reason) {
        /// Returns the reason, followed by the output.
        public Optional<Phrase> failure() {
            return reason.map(why -> withOutput(why, output));
        }
    }

    /// Runs the command and waits for it. A failed request is a result, not an exception.
    public Result run(ServerApi api, InstanceKey key, BooleanSupplier stopped) {
        var end = Deadline.in(limit);
        BooleanSupplier abort = () -> end.passed() || stopped.getAsBoolean();
        var tail = new Tail();
        var instances = api.instances();
        try {
            var instance = instances.get(key.project(), key.name()).value();
            if (instance.isVirtualMachine() && instance.isRunning()) {
                // The server reports -1 processes until the agent answers.
                Retry.every(Duration.ofSeconds(1))
                        .until(() ->
                                instances.state(key.project(), key.name()).processes() > 0
                                        || abort.getAsBoolean());
            }
            var words = List.of("/bin/sh", "-c", line);
            return switch (instances.execute(key.project(), key.name(), words, tail, abort)) {
                case OperationOutcome.Succeeded(var ended) ->
                        exited(ended, Phrase.of("plan.forgotten"), tail);
                case OperationOutcome.Failed(var ended, var error) ->
                        exited(ended, Phrase.verbatim(error), tail);
                case OperationOutcome.Forgotten _ -> failed(Phrase.of("plan.forgotten"), tail);
                case OperationOutcome.StillRunning _ when stopped.getAsBoolean() ->
                        failed(Phrase.of("plan.stopped"), tail);
                case OperationOutcome.StillRunning _ ->
                        failed(Phrase.of("pause.command.slow", limit), tail);
            };
        } catch (ClientException e) {
            return failed(ErrorTexts.of(e), tail);
        }
    }

    /// Reads the exit status. Servers fail the operation for 126 and 127, and report 0 or -1 for a
    /// command that could not start.
    private static Result exited(Operation operation, Phrase otherwise, Tail tail) {
        var reported = operation.metadata().get("return");
        int status = reported == null ? -1 : reported.asInt(-1);
        if (status < 0 || (status == 0 && operation.hasFailed())) {
            return failed(otherwise, tail);
        }
        var failure = Phrase.of("pause.command.status", status);
        return new Result(
                OptionalInt.of(status), tail.text(), Optional.of(failure).filter(_ -> status != 0));
    }

    private static Result failed(Phrase reason, Tail tail) {
        return new Result(OptionalInt.empty(), tail.text(), Optional.of(reason));
    }

    private static Phrase withOutput(Phrase reason, String output) {
        return output.isEmpty() ? reason : Phrase.of("pause.command.output", reason, output);
    }

    /// Keeps the last bytes that are written to it.
    public static final class Tail extends ByteArrayOutputStream {
        private static final int KEPT = 1000;

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            if (count > KEPT) {
                System.arraycopy(buf, count - KEPT, buf, 0, KEPT);
                count = KEPT;
            }
        }

        /// Returns the text without control characters, which an instance could aim at a terminal.
        public String text() {
            return toString(StandardCharsets.UTF_8).replaceAll("[\\p{Cc}&&[^\n\t]]", "").strip();
        }
    }
}
