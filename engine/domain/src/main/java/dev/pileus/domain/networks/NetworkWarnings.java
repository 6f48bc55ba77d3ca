package dev.pileus.domain.networks;

import dev.pileus.api.Network;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import java.util.TreeMap;

/// Keeps a warning open for each network that this member cannot bring up, or brings up without
/// some of its keys.
public final class NetworkWarnings {
    private final NetworkHost host;
    private final ThisMember here;
    private final WarningsService warnings;

    public NetworkWarnings(NetworkHost host, ThisMember here, WarningsService warnings) {
        this.host = host;
        this.here = here;
        this.warnings = warnings;
    }

    /// Raises and resolves the warnings to match the host. Writes nothing if they already do.
    public void reconcile() {
        var unavailable = new TreeMap<String, String>();
        var ignored = new TreeMap<String, String>();
        for (var condition : host.conditions()) {
            var network = condition.network();
            if (!condition.failure().isEmpty()) {
                unavailable.put(url(network), condition.failure());
            }
            if (!condition.ignoredKeys().isEmpty()) {
                ignored.put(
                        url(network),
                        "Network \"%s\" ignores these unsupported or invalid keys: %s"
                                .formatted(
                                        network.name(),
                                        String.join(", ", condition.ignoredKeys())));
            }
        }
        warnings.reconcile(WarningType.NETWORK_UNAVAILABLE, here.id(), unavailable);
        warnings.reconcile(WarningType.NETWORK_KEY_IGNORED, here.id(), ignored);
    }

    /// Returns a network with the status `Unavailable` if a member warns that it is down.
    ///
    /// @param target the member's name; empty for a standalone server or the whole cluster
    public Network withStatus(Network network, String target) {
        var member = here.isClustered() ? target : here.name();
        if (!warnings.isUnresolved(WarningType.NETWORK_UNAVAILABLE, member, url(network))) {
            return network;
        }
        return new Network(
                network.config(),
                network.description(),
                network.name(),
                network.type(),
                network.usedBy(),
                network.managed(),
                "Unavailable",
                network.locations(),
                network.project());
    }

    private static String url(Network network) {
        return Urls.in(network.project(), "networks", network.name());
    }
}
