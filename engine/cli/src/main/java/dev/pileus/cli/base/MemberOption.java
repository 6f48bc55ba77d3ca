package dev.pileus.cli.base;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The `--state-dir` option, which selects the member that a command acts on.
public final class MemberOption {
    @Option(
            names = "--state-dir",
            paramLabel = "DIR",
            defaultValue = "${env:PILEUS_DIR}",
            description = "the member's directory (else: PILEUS_DIR)")
    private @Nullable Path path;

    /// Returns the absolute path of the state directory.
    ///
    /// @throws CommandException if neither the option nor `PILEUS_DIR` is set
    public Path path() {
        if (path == null || path.toString().isEmpty()) {
            throw new CommandException("say which member: --state-dir DIR, or PILEUS_DIR=DIR");
        }
        return path.toAbsolutePath();
    }

    /// Opens a client for the Unix socket of the member's daemon.
    public ServerClient open() {
        return ServerClient.open(ClientSettings.unix(path().resolve("unix.socket")));
    }
}
