package dev.pileus.model.fleet;

import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import java.util.Collections;

/// One entry in the list of all clusters.
public sealed interface FleetEntry {
    /// Returns the name, which is unique in the list.
    String name();

    /// A saved connection, a stock client's remote or the sandbox.
    record Usable(String name, SavedConnection connection, Route route) implements FleetEntry {
        /// Describes how the cluster is reached, without a proxy's password.
        public Phrase access() {
            var way = way();
            return Logins.isUsedBy(connection) ? Phrase.of("fleet.access.login", way) : way;
        }

        private Phrase way() {
            return switch (route) {
                case Route.Bastion(var host) -> Phrase.of("fleet.access.ssh", host.host());
                case Route.MemberSocket(var host, _) -> Phrase.of("fleet.access.ssh", host.host());
                case Route.Proxy _ -> Phrase.of("fleet.access.proxy");
                case Route.Direct _ -> Phrase.of("fleet.access.direct");
                case Route.Environment _ ->
                        switch (connection.endpoints().getFirst()) {
                            case Endpoint.Unix _ -> Phrase.of("fleet.access.local");
                            case Endpoint.Https https ->
                                    Phrase.of(
                                            route.forClient(ProxySettings.ofThisProcess())
                                                            .carries(https)
                                                    ? "fleet.access.proxy"
                                                    : "fleet.access.direct");
                        };
            };
        }

        /// Returns whether both expect the same certificate at an address on the same route.
        boolean sharesServerWith(Usable other) {
            return route.equals(other.route)
                    && connection.pin().equals(other.connection.pin())
                    && !Collections.disjoint(connection.endpoints(), other.connection.endpoints());
        }
    }

    /// An entry or a file that cannot be read. It is listed, since it may stand for a cluster.
    record Faulty(String name, Phrase fault) implements FleetEntry {}
}
