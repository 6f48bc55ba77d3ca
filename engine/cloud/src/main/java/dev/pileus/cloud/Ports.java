package dev.pileus.cloud;

import java.util.List;

/// The TCP ports of a server.
public final class Ports {
    /// The daemon's API, for clients and members.
    public static final int API = 8443;

    /// `cloud join`, while it waits.
    public static final int JOIN = 9443;

    /// `cloud serve`, on members of a cluster with Ceph.
    public static final int SERVICE = 9445;

    /// Ceph's monitor in both protocols, and the first of the ports that its other daemons take.
    public static final List<Integer> CEPH = List.of(3300, 6789, 6800);

    private Ports() {}
}
