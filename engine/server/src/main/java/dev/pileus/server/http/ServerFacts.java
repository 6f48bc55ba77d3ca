package dev.pileus.server.http;

import java.util.List;

/// The facts about this server and its host that do not change while the daemon runs.
///
/// @param version the engine's version
/// @param hostName also the name of a standalone server
/// @param architectures the supported architectures, the kernel's native one first
/// @param lxcVersion empty if LXC is missing
/// @param firewall `nftables`; empty if its program is missing
public record ServerFacts(
        String version,
        String hostName,
        String kernel,
        String kernelVersion,
        List<String> architectures,
        String osName,
        String osVersion,
        String lxcVersion,
        String firewall,
        long pid) {
    public ServerFacts {
        architectures = List.copyOf(architectures);
    }
}
