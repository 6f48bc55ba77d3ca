package dev.pileus.runtime.network.bridge;

import dev.pileus.domain.networks.ForwardRule;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.runtime.network.HostCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Maintains an nftables table for the forwards of each bridge. Not thread-safe.
final class BridgeForwards {
    /// The chains that this process has applied, by network. A new daemon applies them again.
    private final Map<String, String> applied = new HashMap<>();

    void set(LocalNetwork network, List<ForwardRule> rules) {
        var chains = ForwardChains.render(network, rules);
        if (chains.equals(applied.get(network.name()))) {
            return;
        }
        if (chains.isEmpty()) {
            table(network.name()).delete();
        } else {
            table(network.name()).replace(chains);
        }
        applied.put(network.name(), chains);
    }

    /// Forgets which forwarding rules were applied to a network, so that the next [#set] writes
    /// them even if they are unchanged.
    void forget(String network) {
        applied.remove(network);
    }

    void clear(String network) {
        forget(network);
        table(network).delete();
    }

    private static NftTable table(String network) {
        return new NftTable(HostCommand.network(network), "pileus-forwards_" + network, "");
    }
}
