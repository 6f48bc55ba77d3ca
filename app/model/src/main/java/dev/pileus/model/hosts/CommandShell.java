package dev.pileus.model.hosts;

import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.util.Optional;

/// Runs commands of a POSIX shell as root on the host of one member.
public interface CommandShell {
    /// Returns the destination as `ssh` takes it; empty for this computer.
    String host();

    /// Runs a command and blocks until it has ended.
    ///
    /// @param input the standard input, which is closed afterwards
    /// @throws IOException if the shell cannot be started, or the output cannot be read
    MemberShell.Result run(String command, String input) throws IOException, InterruptedException;

    /// Returns why this shell fails every command without trying to connect, if it does.
    default Optional<Phrase> refusal() {
        return Optional.empty();
    }

    /// Returns whether SSH failed (exit code 255) rather than the command.
    default boolean hasNoConnection(MemberShell.Result result) {
        return !host().isEmpty() && result.exitCode() == MemberShell.NO_CONNECTION;
    }
}
