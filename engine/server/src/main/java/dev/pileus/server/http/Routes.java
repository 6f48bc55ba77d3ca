package dev.pileus.server.http;

/// Registers the routes of one feature.
@FunctionalInterface
public interface Routes {
    void addTo(RouteTable.Builder table);
}
