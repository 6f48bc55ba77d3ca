package dev.pileus.domain.networks;

import java.net.InetAddress;
import java.util.List;

/// One validated address translation of a network forward.
///
/// @param protocol `tcp` or `udp`; empty for the default target, which takes all other traffic
/// @param targetPorts the port for each of the listen ports
/// @param snat whether connections from the target's ports leave from the listen address and ports
public record ForwardRule(
        InetAddress listen,
        InetAddress target,
        String protocol,
        List<Integer> listenPorts,
        List<Integer> targetPorts,
        boolean snat) {
    public ForwardRule {
        listenPorts = List.copyOf(listenPorts);
        targetPorts = List.copyOf(targetPorts);
    }

    public boolean isDefault() {
        return protocol.isEmpty();
    }
}
