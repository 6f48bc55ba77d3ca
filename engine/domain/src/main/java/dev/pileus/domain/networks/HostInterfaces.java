package dev.pileus.domain.networks;

import dev.pileus.api.Network.NetworkState;
import java.util.List;
import java.util.Optional;

/// The network interfaces of this member's host.
public interface HostInterfaces {
    List<HostInterface> list();

    /// Returns the current state of an interface; empty if there is none of that name.
    Optional<NetworkState> state(String name);

    /// Returns whether this process has the privilege to create and change interfaces.
    boolean isConfigurable();

    /// The name and type of a network interface on the host.
    ///
    /// @param type `loopback`, `physical`, `bridge`, `bond`, `vlan` or `unknown`
    record HostInterface(String name, String type) {}
}
