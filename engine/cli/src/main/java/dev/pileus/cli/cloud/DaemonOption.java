package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.host.DaemonSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that select this computer's engine, Incus or LXD.
final class DaemonOption {
    @Option(
            names = "--daemon",
            paramLabel = "NAME",
            description = "pileus, incus or lxd (else: the only one on this computer)")
    private String name = "";

    @Option(
            names = "--state-dir",
            paramLabel = "DIR",
            description = "the directory of the daemon's unix socket")
    private @Nullable Path directory;

    /// Returns the daemon's socket.
    ///
    /// @throws CloudException if there is none, or several
    Path socket() {
        if (directory != null && !name.isEmpty()) {
            throw new CommandException("give --daemon or --state-dir, not both");
        }
        return DaemonSocket.find(directory == null ? name : directory.toAbsolutePath().toString());
    }

    /// Returns the path of the daemon's Unix socket. With `--state-dir` the socket need not exist
    /// yet, as at boot.
    Path socketAtBoot() {
        return directory != null && name.isEmpty() && Files.isDirectory(directory)
                ? directory.toAbsolutePath().resolve("unix.socket")
                : socket();
    }

    /// Returns the socket; empty if no option is given and this computer has no daemon.
    Optional<Path> socketIfAny() {
        try {
            return Optional.of(socket());
        } catch (CloudException e) {
            if (directory == null && name.isEmpty() && e.kind() == CloudException.Kind.NO_DAEMON) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
