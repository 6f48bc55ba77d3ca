package dev.pileus.cloud;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The search for servers that wait in `cloud join`. Thread-safe.
public interface Lookup extends AutoCloseable {
    /// Returns the passphrase to type into `cloud join` on each server, as words separated by
    /// spaces.
    String passphrase();

    /// Returns the instant at which the search for servers times out. Servers that were found by
    /// then stay connected.
    Instant expires();

    /// Returns the network interfaces on which multicast announcements of waiting servers are
    /// received, such as `eth0 (192.0.2.0/24)`.
    List<String> interfaces();

    /// Returns why the search for servers has ended: it timed out, too many attempts have failed,
    /// or it was closed. Empty while it runs.
    Optional<Notice> ended();

    /// Returns the servers that have announced themselves or were added by address, sorted by name.
    List<Candidate> candidates();

    /// Adds a server that multicast does not reach, and keeps trying it. Returns at once.
    ///
    /// @param address a host name or IP address, with or without a port
    /// @throws CloudException if that is no address
    void add(String address);

    /// Ends the search and closes the connections to all servers.
    @Override
    void close();

    /// A server that waits in `cloud join`, or an address at which such a server is expected.
    ///
    /// @param name as the server gives it; the address until it has answered
    /// @param address the IP address at which it was reached
    /// @param host present once both sides have proved that they know the passphrase
    /// @param problem why there is no `host`; empty while the handshake runs
    record Candidate(
            String name,
            String address,
            String version,
            Optional<CloudHost> host,
            Optional<Notice> problem) {}
}
