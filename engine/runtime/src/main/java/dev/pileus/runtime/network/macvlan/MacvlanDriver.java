package dev.pileus.runtime.network.macvlan;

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

/// Provides networks of type `macvlan`: each NIC gets its own MAC address on the `parent`, which
/// stays with the host. Creates nothing on the host.
public final class MacvlanDriver implements NetworkDriver {
    private static final Options KEYS =
            Options.builder()
                    .keys(NetworkKeys.interfaceName(), "parent")
                    .keys(NetworkKeys.mtu(), "mtu")
                    .userKeys()
                    .unsupported("gvrp|vlan")
                    .build();

    private final HostFiles files;

    public MacvlanDriver(HostFiles files) {
        this.files = files;
    }

    @Override
    public String type() {
        return "macvlan";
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
        var largest = parent.requirePresent().mtu();
        parent.requireNoMaster();
        if (network.number("mtu") > largest) {
            throw parent.refused(
                    "\"mtu\" is larger than the %d bytes of interface \"%s\""
                            .formatted(largest, network.setting("parent")));
        }
    }

    @Override
    public void bringUp(LocalNetwork network) {
        var parent = ParentInterface.of(files, network);
        parent.requirePresent();
        parent.setUp();
    }

    @Override
    public NicLink link(LocalNetwork network) {
        return new NicLink("macvlan", network.setting("parent"), network.number("mtu"));
    }

    @Override
    public void plug(LocalNetwork network, Reservation nic) {
        checkHost(network);
    }

    @Override
    public Optional<NetworkState> state(LocalNetwork network) {
        return ParentInterface.of(files, network).state();
    }
}
