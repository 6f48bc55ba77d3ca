package dev.pileus.runtime.network.bridge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The lease file of dnsmasq, which may be changed only while dnsmasq is stopped.
record LeaseFile(Path path) {
    /// One DHCP lease in dnsmasq's lease file.
    ///
    /// @param client the MAC address; for IPv6, a number that the client chose
    /// @param hostName empty if the client has none
    record Entry(String client, String address, String hostName) {
        boolean isIpv4() {
            return address.contains(".");
        }
    }

    /// Returns the leases that match.
    List<Entry> find(Predicate<Entry> test) throws IOException {
        return lines().stream().flatMap(line -> parse(line).stream()).filter(test).toList();
    }

    void remove(Predicate<Entry> test) throws IOException {
        Files.write(
                path, lines().stream().filter(line -> parse(line).filter(test).isEmpty()).toList());
    }

    private List<String> lines() throws IOException {
        return Files.exists(path) ? Files.readAllLines(path) : List.of();
    }

    /// Parses a line of expiry, client, IP address, host name and client ID; empty for other lines.
    private static Optional<Entry> parse(String line) {
        var words = line.split(" ", -1);
        return words.length == 5
                ? Optional.of(new Entry(words[1], words[2], words[3].equals("*") ? "" : words[3]))
                : Optional.empty();
    }
}
