package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import java.util.List;

/// The part of [Capabilities] about groups, the placement scriptlet and rebalancing.
public final class PlacementCapabilities {
    private final Server server;

    PlacementCapabilities(Server server) {
        this.server = server;
    }

    public boolean hasClusterGroups() {
        return server.has("clustering_groups");
    }

    public boolean hasPlacementGroups() {
        return server.has("instance_placement_groups");
    }

    /// Returns whether even an evacuation or restore fails at a member outside a project's groups.
    public boolean checksProjectGroupsOnArrival() {
        return server.product() == Product.LXD;
    }

    /// Returns the functions of Incus 7.0 that a placement scriptlet cannot call on this server.
    public List<String> missingScriptletFunctions() {
        return List.of("get_instances", "get_instances_count", "get_cluster_members", "get_project")
                .stream()
                .filter(function -> !server.has("instances_scriptlet_" + function))
                .toList();
    }

    /// Returns whether the server stops a scriptlet after a number of steps. Others limit only its
    /// time, and not for every request.
    public boolean limitsScriptletSteps() {
        return isOurEngine();
    }

    /// Returns whether a scriptlet fails when it counts the instances of an unknown project or
    /// member, instead of getting 0.
    public boolean checksScriptletFilters() {
        return !isOurEngine();
    }

    /// Returns whether rebalancing restarts containers, instead of migrating virtual machines live.
    public boolean rebalancesContainers() {
        return isOurEngine();
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
