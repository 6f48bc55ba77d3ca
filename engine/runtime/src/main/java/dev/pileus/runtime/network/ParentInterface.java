package dev.pileus.runtime.network;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.domain.networks.LocalNetwork;
import dev.pileus.runtime.HostFiles;
import java.util.List;
import java.util.Optional;

/// An interface of the host that a managed network builds on: its `parent`, or an external
/// interface of a bridge. The checks fail with 400.
public final class ParentInterface {
    private static final long IFF_UP = 0x1;

    private final HostFiles files;
    private final String network;
    private final String name;

    public ParentInterface(HostFiles files, String network, String name) {
        this.files = files;
        this.network = network;
        this.name = name;
    }

    /// Returns the `parent` of a network.
    public static ParentInterface of(HostFiles files, LocalNetwork network) {
        return new ParentInterface(files, network.name(), network.setting("parent"));
    }

    public Optional<NetworkState> state() {
        return new LinuxInterfaces(files).state(name);
    }

    public boolean isBridge() {
        return files.exists(NET + name + "/bridge");
    }

    /// Returns the bridge or bond of which the interface is a port.
    public Optional<String> master() {
        return files.linkName(NET + name + "/master");
    }

    /// Rejects an interface that is not named, is missing, or is the loopback.
    public NetworkState requirePresent() {
        if (name.isEmpty()) {
            throw refused("option \"parent\" is required");
        }
        var state =
                state().orElseThrow(
                                () -> refused("the host has no interface \"%s\"".formatted(name)));
        if (state.type().equals("loopback")) {
            throw refused("the loopback interface cannot be used");
        }
        return state;
    }

    /// Rejects an interface that is a port of a bridge or bond.
    public void requireNoMaster() {
        master().ifPresent(master -> {
            throw refused("interface \"%s\" is a port of \"%s\"".formatted(name, master));
        });
    }

    /// Rejects an interface that the host uses, since taking it would cut those connections.
    public void requireUnused() {
        List<String> addresses =
                requirePresent().addresses().stream()
                        .filter(address -> !address.scope().equals("link"))
                        .map(NetworkState.Address::address)
                        .toList();
        if (!addresses.isEmpty()) {
            throw refused(
                    "interface \"%s\" has addresses (%s), which would stop working; use one without, or a macvlan network"
                            .formatted(name, String.join(", ", addresses)));
        }
        requireNoMaster();
    }

    /// Brings the interface up if it is down.
    public void setUp() {
        if ((files.text(NET + name + "/flags").map(Long::decode).orElse(0L) & IFF_UP) == 0) {
            HostCommand.network(network).ip("link", "set", "dev", name, "up");
        }
    }

    public ApiException refused(String why) {
        return new ApiException(400, "Network \"%s\": %s".formatted(network, why));
    }
}
