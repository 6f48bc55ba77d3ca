package dev.pileus.domain.networks;

/// The MAC address of an instance's NIC, with the host name to reserve for it.
///
/// @param hostName empty to reserve none
public record Reservation(String hardwareAddress, String hostName) {}
