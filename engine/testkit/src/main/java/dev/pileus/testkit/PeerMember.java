package dev.pileus.testkit;

import java.net.URI;
import java.nio.file.Path;

/// A member of a real cluster, as it is now.
///
/// @param address `https://127.0.0.1:port`, or with the address of its namespace
/// @param socket the unix socket that gives full trust
/// @param stateDir the member's `INCUS_DIR` or `LXD_DIR`
/// @param pid of the daemon; of the last one while it is down
public record PeerMember(
        String name, URI address, Path socket, Path stateDir, long pid, Path logFile) {
    /// Returns the member's address as `host:port`, the form used in tokens and in
    /// `core.https_address`.
    public String hostAndPort() {
        return address.getAuthority();
    }
}
