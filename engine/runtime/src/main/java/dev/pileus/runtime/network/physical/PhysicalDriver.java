package dev.pileus.runtime.network.physical;

import dev.pileus.api.Network.NetworkState;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.domain.networks.NetworkDriver;
import dev.pileus.domain.networks.NetworkKeys;
import dev.pileus.domain.networks.NicLink;
import dev.pileus.domain.networks.Reservation;
import dev.pileus.domain.options.Options;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import dev.pileus.runtime.network.ParentInterface;
import java.util.Optional;

/// Provides networks of type `physical`. If the `parent` is a bridge of the host, NICs become its
/// ports. Any other parent is moved into the one container that uses it. Creates nothing on the
/// host.
public final class PhysicalDriver implements NetworkDriver {
    private static final Options KEYS =
            Options.builder()
                    .keys(NetworkKeys.interfaceName(), "parent")
                    .keys(NetworkKeys.mtu(), "mtu")
                    .userKeys()
                    .unsupported("gvrp|vlan|(bgp|dns|ipv4|ipv6|ovn|vlan)\\..+")
                    .build();

    private final HostFiles files;

    public PhysicalDriver(HostFiles files) {
        this.files = files;
    }

    @Override
    public String type() {
        return "physical";
    }

    @Override
    public Optional<String> obstacle() {
        return HostCommand.missingIp();
    }

    @Override
    public Options keys() {
        return KEYS;
    }

    @Override
    public void checkHost(LocalNetwork network) {
        var parent = ParentInterface.of(files, network);
        if (!parent.isBridge()) {
            parent.requireUnused();
        }
    }

    /// Does nothing, not even a check that the `parent` interface exists: it is absent from the
    /// host while it is moved into a container.
    @Override
    public void bringUp(LocalNetwork network) {}

    @Override
    public NicLink link(LocalNetwork network) {
        return new NicLink(
                ParentInterface.of(files, network).isBridge() ? "bridged" : "physical",
                network.setting("parent"),
                network.number("mtu"));
    }

    @Override
    public void plug(LocalNetwork network, Reservation nic) {
        var parent = ParentInterface.of(files, network);
        if (parent.state().isEmpty()) {
            throw parent.refused(
                    "interface \"%s\" is in use by another instance, or missing on this member"
                            .formatted(network.setting("parent")));
        }
        checkHost(network);
    }

    @Override
    public Optional<NetworkState> state(LocalNetwork network) {
        return ParentInterface.of(files, network).state();
    }
}
