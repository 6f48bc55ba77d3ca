package dev.pileus.client;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.api.Network.NewNetwork;
import java.util.List;

/// `/1.0/networks`, of one project.
public final class NetworkCalls {
    private final Calls calls;

    NetworkCalls(Calls calls) {
        this.calls = calls;
    }

    /// Those that the server manages, and the host's other interfaces.
    public List<Network> list(String project) {
        return calls.send(networks("GET", project).query("recursion", "1")).listOf(Network.class);
    }

    /// The same of all projects; of the default one alone where a server cannot tell them all (LXD
    /// 5.0).
    public List<Network> listAll() {
        return calls.send(
                        ApiRequest.of("GET", "networks")
                                .query("recursion", "1")
                                .query("all-projects", "true"))
                .listOf(Network.class);
    }

    public Versioned<Network> get(String project, String name) {
        return calls.send(network("GET", project, name)).versioned(Network.class);
    }

    /// What a network is on one member, or will be.
    public Network getAt(String project, String member, String name) {
        return calls.send(network("GET", project, name).query("target", member)).as(Network.class);
    }

    /// What it does on one member at this moment.
    public NetworkState state(String project, String name, String member) {
        return calls.send(
                        ApiRequest.of("GET", "networks", name, "state")
                                .query("project", project)
                                .query("target", member))
                .as(NetworkState.class);
    }

    /// The addresses that a network has given out.
    public List<NetworkLease> leases(String project, String name) {
        return calls.send(
                        ApiRequest.of("GET", "networks", name, "leases").query("project", project))
                .listOf(NetworkLease.class);
    }

    /// First step in a cluster: what a network will be on one member.
    public void define(String project, String member, NewNetwork network) {
        calls.change(networks("POST", project).query("target", member).body(network));
    }

    /// Last step in a cluster, the only one elsewhere.
    public void create(String project, NewNetwork network) {
        calls.changeOnHosts(networks("POST", project).body(network));
    }

    /// Replaces the writable part.
    ///
    /// @param etag of what the update was made from; empty to overwrite whatever is there
    public void update(String project, String name, ConfigUpdate update, String etag) {
        calls.changeOnHosts(network("PUT", project, name).body(update).ifMatch(etag));
    }

    /// Changes what is not empty in `changes`, also single keys, and leaves the rest.
    public void change(String project, String name, ConfigUpdate changes) {
        calls.changeOnHosts(network("PATCH", project, name).changes(changes));
    }

    /// The same for what a network has on one member alone.
    public void changeAt(String project, String member, String name, ConfigUpdate changes) {
        calls.changeOnHosts(
                network("PATCH", project, name).query("target", member).changes(changes));
    }

    public void delete(String project, String name) {
        calls.changeOnHosts(network("DELETE", project, name));
    }

    private static ApiRequest networks(String method, String project) {
        return ApiRequest.of(method, "networks").query("project", project);
    }

    private static ApiRequest network(String method, String project, String name) {
        return ApiRequest.of(method, "networks", name).query("project", project);
    }
}
