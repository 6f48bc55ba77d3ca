package dev.pileus.model.join.server;

import java.util.Map;

/// The member that a server is to become.
///
/// @param address where the other members reach it; empty to take the one that its host suggests
/// @param settings the [OwnKeys] that the user has chosen
public record JoinTarget(
        String name, JoiningServer server, String address, Map<String, String> settings) {
    public JoinTarget {
        settings = Map.copyOf(settings);
    }

    public OwnKeys chosen() {
        return new OwnKeys(settings);
    }
}
