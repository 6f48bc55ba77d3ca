package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;

/// The part of [Capabilities] about networks, ACLs and load balancers.
public final class NetworkCapabilities {
    private final Server server;

    NetworkCapabilities(Server server) {
        this.server = server;
    }

    /// Returns whether `bridge` is the only type of network.
    public boolean hasOnlyBridges() {
        return isOurEngine() && !server.has("network_type_macvlan");
    }

    /// Returns whether starting an instance creates its managed bridge if the host lacks it.
    public boolean createsBridgesOnStart() {
        return isOurEngine();
    }

    /// Returns whether an evacuation stops a member's networks, which stay down across restarts.
    public boolean stopsNetworksInMaintenance() {
        return server.product() == Product.INCUS;
    }

    /// Returns whether a bridged NIC is refused for the addresses or the DNS name of a stopped
    /// instance too; otherwise only the addresses of running ones count.
    public boolean reservesNicAddresses() {
        return !isOurEngine();
    }

    public boolean hasForwards() {
        return server.has("network_forward");
    }

    public boolean hasStatelessAclRules() {
        return server.has("network_acl_stateless");
    }

    public boolean attachesAclsToBridges() {
        return server.has("network_bridge_acl");
    }

    public boolean attachesAclsToBridgedNics() {
        return server.has("network_bridge_acl_devices");
    }

    public boolean checksBackendHealth() {
        return server.has("network_load_balancer_health_check");
    }

    public boolean tellsBackendHealth() {
        return server.has("network_load_balancer_state");
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
