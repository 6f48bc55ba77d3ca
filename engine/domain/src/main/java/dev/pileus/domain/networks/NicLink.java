package dev.pileus.domain.networks;

/// How a NIC is attached to its managed network.
///
/// @param nicType the `nictype` that has the same effect: `bridged`, `macvlan` or `physical`
/// @param parent the host interface
/// @param mtu in bytes; 0 for the default
public record NicLink(String nicType, String parent, int mtu) {}
