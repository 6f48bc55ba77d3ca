package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.domain.definitions.Definition.DefinitionStage;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Networks on this member's host. A bridge comes up when the first instance needs it, follows its
/// network from then on, and goes with it. Safe for use by many threads.
public final class NetworkHost {
    /// Tables whose changes a bridge follows.
    public static final Set<String> TABLES = Set.of("networks", "networks_config");

    private static final Logger LOG = LoggerFactory.getLogger(NetworkHost.class);

    private final NetworksService networks;
    private final Bridges bridges;
    private final Peers peers;

    public NetworkHost(NetworksService networks, Bridges bridges, Peers peers) {
        this.networks = networks;
        this.bridges = bridges;
        this.peers = peers;
    }

    /// The managed network that an instance is about to be connected to; its bridge is there
    /// afterwards, and knows the instance's name if both are of one project.
    ///
    /// @return empty where there is no managed one of that name
    /// @throws ApiException when the bridge cannot be there
    public Optional<Network> connect(String project, String name, Reservation reservation) {
        var found = networks.here(project, name);
        found.filter(NetworkHost::isBridge)
                .ifPresent(network -> {
                    raise(network);
                    // names of guests from other projects could be those of its own instances
                    if (network.project().equals(project)) {
                        bridges.reserve(network.name(), reservation);
                    }
                });
        return found;
    }

    private static boolean isBridge(Network network) {
        return network.type().equals(NetworkKind.BRIDGE);
    }

    private void raise(Network network) {
        if (!network.status().equals(DefinitionStage.CREATED.status())) {
            throw new ApiException(
                    400,
                    "Network \"%s\" is not available: %s"
                            .formatted(network.name(), network.status()));
        }
        bridges.raise(BridgeSettings.of(network));
    }

    /// The addresses that have been given out on a network, by all members that can be reached.
    public List<NetworkLease> leases(String project, String name) {
        return Stream.concat(
                        ownLeases(project, name).stream(),
                        peers.askAll(peers.online(), new AskLeases(project, name)).values().stream()
                                .flatMap(told -> told.leases().stream()))
                .toList();
    }

    /// Answers other members.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                AskLeases.class,
                (ask, stream) -> new ToldLeases(ownLeases(ask.project(), ask.network())));
    }

    /// Asks a member for the addresses that it has given out.
    record AskLeases(String project, String network) implements Message<ToldLeases> {
        @Override
        public Class<ToldLeases> answer() {
            return ToldLeases.class;
        }

        @Override
        public Duration timeout() {
            return GLANCE;
        }
    }

    record ToldLeases(List<NetworkLease> leases) {
        ToldLeases {
            leases = List.copyOf(leases);
        }
    }

    private List<NetworkLease> ownLeases(String project, String name) {
        var network = networks.get(project, name);
        return bridges.leases(network.name()).stream()
                .map(lease ->
                        new NetworkLease(
                                lease.hostName(),
                                lease.hardwareAddress(),
                                lease.address(),
                                NetworkLease.DYNAMIC,
                                networks.memberName()))
                .toList();
    }

    /// Lets the bridges that are up follow their networks.
    public void follow() {
        var own = bridges.own();
        if (own.isEmpty()) {
            return;
        }
        var all = networks.listAll().stream().filter(Network::managed).toList();
        for (var name : own) {
            all.stream()
                    .filter(network -> network.name().equals(name))
                    .findFirst()
                    .ifPresentOrElse(this::follow, () -> bridges.lower(name));
        }
    }

    private void follow(Network network) {
        try {
            networks.here(network.project(), network.name())
                    .filter(NetworkHost::isBridge)
                    .ifPresent(this::raise);
        } catch (ApiException e) {
            LOG.warn("Network {} stays as it was: {}", network.name(), e.text());
        }
    }

    /// Takes down what nothing is plugged into, because the host goes down or the member ends.
    public void release() {
        bridges.own().stream().filter(bridges::awaitUnused).forEach(bridges::lower);
    }

    /// The name that belongs to an interface of an instance.
    public record Reservation(String hardwareAddress, String hostName) {}

    /// The bridges on this member's host. Those that somebody else has made are used, and never
    /// changed or removed: an admin's own, or those of another member on the same host.
    public interface Bridges {
        /// Has the bridge there as wanted, whatever was there before of this member's making.
        ///
        /// @throws dev.pileus.api.ApiException 500 that says what the host lacks
        void raise(Bridge wanted);

        /// Takes away a bridge of this member's making, with all that belongs to it.
        void lower(String name);

        /// Those of this member's making.
        Set<String> own();

        /// Names an interface, whatever its instance calls itself. Names are only kept for bridges
        /// of this member's making.
        void reserve(String name, Reservation reservation);

        /// What this member has given out on a bridge.
        List<Lease> leases(String name);

        /// An address that somebody has for a while.
        ///
        /// @param hostName as it names itself; may be empty
        record Lease(String hostName, String hardwareAddress, String address) {}

        /// Waits a few seconds for instances that are stopping to be unplugged.
        ///
        /// @return false if anything stays plugged in
        boolean awaitUnused(String name);
    }

    /// The network interfaces of this member's host.
    public interface HostInterfaces {
        List<HostInterface> list();

        /// What an interface does at this moment; empty when there is none of that name.
        Optional<NetworkState> state(String name);

        /// An interface.
        ///
        /// @param type `loopback`, `physical`, `bridge`, `bond`, `vlan` or `unknown`
        record HostInterface(String name, String type) {}
    }
}
