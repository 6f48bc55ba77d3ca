package dev.pileus.domain.networks;

import java.util.Optional;

/// Prepares and describes this member's managed networks for the NICs of its instances. The
/// `project` parameter is the instance's project.
public interface NicNetworks {
    /// Prepares a network for a NIC: brings it up, reserves the static addresses and, if the
    /// network belongs to the instance's project, the instance's host name.
    ///
    /// @return empty if there is no managed network of that name
    /// @throws dev.pileus.api.ApiException if the network cannot take the NIC
    Optional<NicLink> connect(String project, String network, Reservation nic);

    /// Returns how a NIC is attached to a managed network, without changing or checking the host;
    /// empty if there is no such network.
    Optional<NicLink> link(String project, String network);

    /// Completes the set-up of a network after a NIC has been attached to it; does nothing if it is
    /// not managed.
    void attached(String project, String network);
}
