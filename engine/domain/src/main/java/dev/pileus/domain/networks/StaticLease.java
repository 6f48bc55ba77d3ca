package dev.pileus.domain.networks;

/// A static DHCP lease, set by a NIC's `ipv4.address` or `ipv6.address`.
///
/// @param hardwareAddress the MAC address in lower case
/// @param location the member of the instance
public record StaticLease(
        String hostName, String hardwareAddress, String address, String location) {}
