package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Recognizes the servers of a sandbox.
public final class SandboxServers {
    private SandboxServers() {}

    /// Returns the directory of the sandbox that a server belongs to, if any.
    public static Optional<Path> folder(Endpoint server) {
        return server instanceof Endpoint.Unix(var socket)
                ? Optional.ofNullable(socket.toAbsolutePath().getParent())
                        .map(Path::getParent)
                        .filter(folder -> Files.exists(folder.resolve("sandbox.properties")))
                : Optional.empty();
    }
}
