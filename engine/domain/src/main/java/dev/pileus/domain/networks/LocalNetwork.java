package dev.pileus.domain.networks;

import dev.pileus.api.Network;
import java.util.Map;

/// The name and effective configuration of a managed network on one cluster member.
///
/// @param config the global keys merged with the member-specific ones
public record LocalNetwork(String name, Map<String, String> config) {
    public LocalNetwork {
        config = Map.copyOf(config);
    }

    static LocalNetwork of(Network network) {
        return new LocalNetwork(network.name(), network.config());
    }

    /// Returns the value of a key; empty if it is not set.
    public String setting(String key) {
        return config.getOrDefault(key, "");
    }

    /// Returns the value of a validated numeric key; 0 if it is not set.
    public int number(String key) {
        return setting(key).isEmpty() ? 0 : Integer.parseInt(setting(key));
    }
}
