package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceState.Address;
import dev.pileus.api.InstanceState.Counters;
import dev.pileus.api.InstanceState.Interface;
import dev.pileus.api.Json;
import dev.pileus.domain.Parallel;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Reads the interfaces in a process's network namespace with the host's `ip`.
final class ProcessInterfaces {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// Maximum bytes of `ip` output. Root in a container can create thousands of interfaces; beyond
    /// this limit, none are reported.
    private static final int LONGEST = 1 << 18;

    private static final Semaphore PLACES = new Semaphore(Parallel.HEAVY_JOBS);

    private ProcessInterfaces() {}

    /// Returns the interfaces by name; empty if the process has exited or the host has no `ip`.
    static Map<String, Interface> of(long pid) {
        try {
            PLACES.acquire();
            try {
                var ended =
                        HostProgram.of(
                                        "nsenter",
                                        "--net=/proc/" + pid + "/ns/net",
                                        "ip",
                                        "-json",
                                        "-statistics",
                                        "address")
                                .keeping(LONGEST)
                                .run(TIMEOUT);
                return ended.succeeded() ? parse(ended.output(), VethPairs.read()) : Map.of();
            } finally {
                PLACES.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        } catch (ApiException | JacksonException e) {
            return Map.of();
        }
    }

    static Map<String, Interface> parse(String json, VethPairs ends) {
        var found = new LinkedHashMap<String, Interface>();
        for (var link : Json.mapper().readTree(json)) {
            found.put(link.path("ifname").asString(""), read(link, ends));
        }
        return found;
    }

    private static Interface read(JsonNode link, VethPairs ends) {
        var addresses =
                link.path("addr_info")
                        .valueStream()
                        .map(address ->
                                new Address(
                                        address.path("family").asString(""),
                                        address.path("local").asString(""),
                                        address.path("prefixlen").asString(""),
                                        scope(address.path("scope").asString(""))))
                        .toList();
        var kind = link.path("link_type").asString("");
        return new Interface(
                addresses,
                counters(link.path("stats64")),
                kind.equals("loopback") ? "" : link.path("address").asString(""),
                ends.of(link.path("link_index").asInt(0), link.path("ifindex").asInt(0)),
                link.path("mtu").asInt(0),
                flags(link).contains("UP") ? "up" : "down",
                kind.equals("loopback") ? kind : "broadcast");
    }

    private static String scope(String scope) {
        return scope.equals("host") ? "local" : scope;
    }

    private static List<String> flags(JsonNode link) {
        return link.path("flags").valueStream().map(flag -> flag.asString("")).toList();
    }

    private static Counters counters(JsonNode statistics) {
        var received = statistics.path("rx");
        var sent = statistics.path("tx");
        return new Counters(
                received.path("bytes").asLong(0),
                sent.path("bytes").asLong(0),
                received.path("packets").asLong(0),
                sent.path("packets").asLong(0),
                received.path("errors").asLong(0),
                sent.path("errors").asLong(0),
                received.path("dropped").asLong(0),
                sent.path("dropped").asLong(0));
    }

    /// The host-side interface names of veth pairs.
    record VethPairs(Map<Pair, String> names) {
        private static final Path INTERFACES = Path.of("/sys/class/net");

        VethPairs {
            names = Map.copyOf(names);
        }

        /// The interface indexes of a veth pair's two ends.
        ///
        /// @param here the index of the end on the host
        /// @param there the index of the peer in its own namespace
        record Pair(int here, int there) {}

        static VethPairs read() {
            return read(INTERFACES);
        }

        /// Reads the interfaces in a directory that is laid out like `/sys/class/net`.
        static VethPairs read(Path directory) {
            var names = new HashMap<Pair, String>();
            try (var interfaces = Files.newDirectoryStream(directory)) {
                for (var found : interfaces) {
                    pair(found).ifPresent(pair -> names.put(pair, found.getFileName().toString()));
                }
            } catch (IOException | DirectoryIteratorException unreadable) {
                // Returns the interfaces read so far.
            }
            return new VethPairs(names);
        }

        /// Returns empty for a removed interface, and for a plain file such as `bonding_masters`.
        private static Optional<Pair> pair(Path found) {
            try {
                return Optional.of(new Pair(number(found, "ifindex"), number(found, "iflink")));
            } catch (IOException noInterface) {
                return Optional.empty();
            }
        }

        private static int number(Path found, String file) throws IOException {
            return Integer.parseInt(Files.readString(found.resolve(file)).strip());
        }

        /// Returns the name of a pair's host end; empty if the host has no such interface.
        String of(int here, int there) {
            return names.getOrDefault(new Pair(here, there), "");
        }
    }
}
