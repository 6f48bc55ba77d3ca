package dev.pileus.model.networks.acl;

/// The filters that a NIC's connections pass in one direction.
///
/// @param port at the NIC itself; on OVN it includes the network's ACLs
/// @param boundary between the host and a bridge, which may be the uplink of an OVN network;
///   traffic within the bridge bypasses it
record NicFilters(AclFilter port, AclFilter boundary) {
    /// How many connections pass.
    enum Reach {
        SOME,
        /// Possibly none.
        UNKNOWN,
        /// Only those with other instances on the same bridge.
        BRIDGE,
        NONE
    }

    Reach reach() {
        var atPort = port.atMost();
        if (atPort.isEmpty()) {
            return Reach.NONE;
        }
        if (atPort.intersection(boundary.atMost()).isEmpty()) {
            return Reach.BRIDGE;
        }
        boolean passes =
                (boundary.passesAll() && port.passesSome())
                        || (port.passesAll() && boundary.passesSome())
                        || !port.atLeast().intersection(boundary.atLeast()).isEmpty();
        return passes ? Reach.SOME : Reach.UNKNOWN;
    }

    boolean passesAll() {
        return port.passesAll() && boundary.passesAll();
    }

    boolean keepsAllOf(NicFilters earlier) {
        return port.keepsAllOf(earlier.port) && boundary.keepsAllOf(earlier.boundary);
    }
}
