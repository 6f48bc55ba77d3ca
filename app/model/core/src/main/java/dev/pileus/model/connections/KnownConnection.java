package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A connection that has led to a cluster, by which that cluster is found while it is down.
///
/// @param server the pinned fingerprint, or else the certified name, or else the route. It tells
///   apart the networks in which a private address repeats.
/// @param credentials how the console identifies itself
/// @param restrictedAs the name of a restricted client; empty for an administrator
record KnownConnection(
        String name,
        List<String> addresses,
        String server,
        boolean pinned,
        String credentials,
        String restrictedAs) {
    /// Why a connection is taken for a known one, the weakest first.
    enum Match {
        NONE,
        NEW_PIN,
        NEW_ADDRESSES,
        SAME_SERVER
    }

    KnownConnection {
        addresses = List.copyOf(addresses);
        Stream.of(name, server, credentials, restrictedAs).forEach(Objects::requireNonNull);
    }

    static KnownConnection of(SavedConnection connection, Route route, String restrictedAs) {
        var certified = connection.authority().serverName();
        boolean socket = connection.endpoints().getFirst() instanceof Endpoint.Unix;
        return new KnownConnection(
                connection.name(),
                connection.endpoints().stream().map(Endpoint::toString).sorted().toList(),
                connection
                        .pin()
                        .map(Fingerprint::hex)
                        .orElse(certified.isEmpty() && !socket ? network(route) : certified),
                connection.pin().isPresent(),
                switch (connection.identity()) {
                    case IdentityChoice.Own _ -> "own";
                    case IdentityChoice.SignOn _ -> "sign-on";
                    case IdentityChoice.Files(var files) -> files.certificate().toString();
                },
                restrictedAs);
    }

    static String network(Route route) {
        return switch (route) {
            case Route.Bastion(var host) -> " " + host;
            case Route.Proxy proxy -> " " + proxy;
            case Route.Environment _, Route.Direct _, Route.MemberSocket _ -> "";
        };
    }

    Match match(KnownConnection now) {
        boolean sameAddress = ClusterTraits.overlap(addresses, now.addresses);
        if (server.equals(now.server) && sameAddress) {
            return Match.SAME_SERVER;
        }
        if (!name.equals(now.name)) {
            return Match.NONE;
        }
        if (server.equals(now.server) && !server.isEmpty()) {
            return Match.NEW_ADDRESSES;
        }
        return sameAddress && now.pinned ? Match.NEW_PIN : Match.NONE;
    }
}
