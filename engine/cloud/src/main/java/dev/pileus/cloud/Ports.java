package dev.pileus.cloud;

import java.util.List;

/// The TCP ports that a server uses during a cluster set-up and as a cluster member.
public final class Ports {
    /// The port of the daemon's REST API, for clients and members.
    public static final int API = 8443;

    /// The port on which `cloud join` waits for the initiator of a set-up.
    public static final int JOIN = 9443;

    /// The port of `cloud serve`, the Ceph administration service on the members of a cluster with
    /// Ceph.
    public static final int SERVICE = 9445;

    /// The ports of Ceph's monitor in both protocol versions, and the first port of the range that
    /// its other daemons use.
    public static final List<Integer> CEPH = List.of(3300, 6789, 6800);

    private Ports() {}
}
