package dev.pileus.model.connections;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Converts the route of a saved connection to and from JSON, such as `"route": {"version": 1,
/// "via": "ssh://admin@bastion"}`. Without it, the environment decides.
final class RouteEntry {
    private static final String ROUTE = "route";
    private static final int VERSION = 1;

    private RouteEntry() {}

    /// Reads an entry's route.
    ///
    /// @throws IllegalArgumentException if it cannot be read, so that it is never bypassed
    static Route read(JsonNode entry) {
        if (!entry.hasNonNull(ROUTE)) {
            return Route.ENVIRONMENT;
        }
        var route = entry.path(ROUTE);
        if (route.path("version").asInt(0) != VERSION) {
            throw new IllegalArgumentException("\"route\" must have \"version\": " + VERSION);
        }
        return Route.parse(route.path("via").asString(""));
    }

    static void write(Route route, ObjectNode entry) {
        if (route instanceof Route.Environment || route instanceof Route.MemberSocket) {
            entry.remove(ROUTE);
        } else {
            entry.putObject(ROUTE).put("version", VERSION).put("via", route.text());
        }
    }

    /// Finds the route among the entries that share an address with a connection: that of the same
    /// name, or else of the same certificate. Private addresses alone do not identify a cluster.
    static Route find(List<JsonNode> entries, SavedConnection wanted) {
        return matching(entries, wanted, saved -> saved.name().equals(wanted.name()))
                .or(() -> matching(entries, wanted, saved -> saved.pin().equals(wanted.pin())))
                .orElse(Route.ENVIRONMENT);
    }

    private static Optional<Route> matching(
            List<JsonNode> entries, SavedConnection wanted, Predicate<SavedConnection> same) {
        return entries.stream()
                .filter(entry ->
                        ConnectionEntry.read(entry)
                                .filter(same)
                                .filter(saved ->
                                        !Collections.disjoint(
                                                saved.endpoints(), wanted.endpoints()))
                                .isPresent())
                .findFirst()
                .map(RouteEntry::read);
    }
}
