package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.client.route.RemoteSocket;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Proposes unique names for connections, and formats their addresses for display.
public final class ConnectionNames {
    private static final String NAMELESS = "local";

    private final ConnectionBook book;

    public ConnectionNames(ConnectionBook book) {
        this.book = book;
    }

    /// Returns the default name, with a numeric suffix if another cluster has it. A cluster that is
    /// already saved keeps its name.
    public String proposed(ClusterConnection cluster) {
        var name = obvious(cluster);
        var server = cluster.server().environment();
        boolean ofMember =
                server.serverClustered()
                        && book.named(name).isEmpty()
                        && (name + ".").startsWith(server.serverName() + ".");
        return free(ofMember ? ofCertificate(cluster) : name, cluster);
    }

    /// Returns `shown` if the cluster is saved under that name, which it may have got after it was
    /// opened; otherwise the [#proposed] name.
    public String current(ClusterConnection cluster, String shown) {
        return book.named(shown)
                .filter(saved -> isSameCluster(saved, cluster.withLearnedAddresses()))
                .map(SavedConnection::name)
                .orElseGet(() -> proposed(cluster));
    }

    /// Returns a name, with a numeric suffix if another cluster has it.
    String free(String wanted, ClusterConnection cluster) {
        return Stream.concat(
                        Stream.of(wanted),
                        IntStream.iterate(2, number -> number + 1)
                                .mapToObj(number -> wanted + "-" + number))
                .filter(name ->
                        takenBy(name, cluster.connection()).isEmpty()
                                && !isOnAnotherNetwork(name, cluster))
                .findFirst()
                .orElseThrow();
    }

    private boolean isOnAnotherNetwork(String name, ClusterConnection cluster) {
        return book.named(name)
                .filter(saved ->
                        isOnAnotherNetwork(saved, cluster.withLearnedAddresses(), cluster.route()))
                .isPresent();
    }

    /// Recognises another certificate behind another route, where private addresses may repeat.
    boolean isOnAnotherNetwork(SavedConnection saved, SavedConnection other, Route route) {
        boolean sameCertificate =
                saved.pin().equals(other.pin())
                        && (saved.pin().isPresent() || saved.authority().equals(other.authority()));
        return !sameCertificate && !book.route(saved).equals(route);
    }

    /// Returns whether two connections share an address, and a route or a certificate.
    public boolean isSameCluster(SavedConnection one, SavedConnection other) {
        return !Collections.disjoint(one.endpoints(), other.endpoints())
                && !isOnAnotherNetwork(one, other, book.route(other));
    }

    /// Returns whether a saved connection leads to the same cluster.
    public boolean isSaved(SavedConnection connection) {
        return book.connections().stream().anyMatch(saved -> isSameCluster(saved, connection));
    }

    /// Returns the saved connection with this name if it belongs to another cluster.
    public Optional<SavedConnection> takenBy(String name, SavedConnection connection) {
        return book.named(name.strip())
                .filter(other -> Collections.disjoint(other.endpoints(), connection.endpoints()));
    }

    /// Returns whether a connection's name is merely the path of its Unix socket.
    public static boolean isPath(String name) {
        return name.startsWith("unix:") || name.startsWith(RemoteSocket.SCHEME);
    }

    /// Returns a connection's name. A socket path is replaced by "sandbox", the name of a
    /// standalone server, or a name that is derived from the cluster's certificate.
    public static String obvious(ClusterConnection cluster) {
        if (!(cluster.connection().endpoints().getFirst() instanceof Endpoint.Unix)
                || !isPath(cluster.connection().name())) {
            return cluster.connection().name();
        }
        var server = cluster.server().environment();
        if (!server.serverClustered()) {
            return server.serverName().isBlank() ? NAMELESS : server.serverName();
        }
        return SandboxServers.folder(cluster.connection().endpoints().getFirst()).isPresent()
                ? "sandbox"
                : ofCertificate(cluster);
    }

    private static String ofCertificate(ClusterConnection cluster) {
        return DefaultClusterName.of(cluster.server().environment().certificateFingerprint());
    }

    /// Formats an endpoint as `10.0.1.11:8443`, or as the path of its socket.
    public static String addressOf(Endpoint endpoint) {
        return switch (endpoint) {
            case Endpoint.Https https -> https.toString().substring("https://".length());
            case Endpoint.Unix unix when unix.remote().isPresent() -> unix.toString();
            case Endpoint.Unix(var socket) -> socket.toString();
        };
    }

    /// Formats the first endpoint of a connection for display.
    public static String addressOf(SavedConnection connection) {
        return addressOf(connection.endpoints().getFirst());
    }

    public static String addressesOf(SavedConnection connection) {
        return connection.endpoints().stream()
                .map(ConnectionNames::addressOf)
                .collect(Collectors.joining(", "));
    }
}
