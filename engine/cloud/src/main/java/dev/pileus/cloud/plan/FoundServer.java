package dev.pileus.cloud.plan;

import dev.pileus.cloud.CloudHost;

/// A server that may take part in a cluster set-up: one that knows the set-up's passphrase, or this
/// computer.
///
/// @param address the IP address at which the other servers reach it
public record FoundServer(String address, CloudHost host) {}
