package dev.pileus.model.members.maintenance;

import dev.pileus.testkit.RealCluster;

/// Sets up a managed bridge with static addresses and forwards, on members in namespaces.
public final class BridgedGuests {
    static final String BRIDGE = "ties";
    static final String PROFILE = "bridged";
    static final String GATEWAY = "10.77.0.1";

    private BridgedGuests() {}

    /// Creates the bridge and its profile, for which all members must be online.
    public static void prepare(RealCluster cluster) {
        cluster.members()
                .forEach(
                        one -> cluster.client("network", "create", BRIDGE, "--target", one.name()));
        cluster.client(
                "network",
                "create",
                BRIDGE,
                "ipv4.address=" + GATEWAY + "/24",
                "ipv6.address=none");
        cluster.client("profile", "create", PROFILE);
        cluster.client(
                "profile",
                "device",
                "add",
                PROFILE,
                "eth0",
                "nic",
                "network=" + BRIDGE,
                "name=eth0");
    }

    /// Returns the arguments that launch an instance with a static address.
    public static String[] withAddress(String address) {
        return new String[] {"-p", "default", "-p", PROFILE, "-d", "eth0,ipv4.address=" + address};
    }

    /// Publishes port 80 of an address on one member.
    static void forward(RealCluster cluster, String member, String listen, String target) {
        cluster.clientAt(member, "network", "forward", "create", BRIDGE, listen);
        cluster.clientAt(
                member, "network", "forward", "port", "add", BRIDGE, listen, "tcp", "80", target);
    }
}
