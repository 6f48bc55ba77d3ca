package dev.pileus.domain.networks;

import java.util.Optional;

/// The managed networks of this member, as the NICs of its instances use them. `project` is the
/// instance's.
public interface NicNetworks {
    /// Prepares a network for a NIC: brings it up, reserves the static addresses and, if the
    /// network belongs to the instance's project, the instance's host name.
    ///
    /// @return empty if there is no managed network of that name
    /// @throws dev.pileus.api.ApiException if the network cannot take the NIC
    Optional<NicLink> connect(String project, String network, Reservation nic);

    /// Returns what [#connect] returns, without changing or checking the host.
    Optional<NicLink> link(String project, String network);

    /// Completes the set-up of a network after a NIC has been attached to it; does nothing if it is
    /// not managed.
    void attached(String project, String network);
}
