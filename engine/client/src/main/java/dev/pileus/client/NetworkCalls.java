package dev.pileus.client;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.api.Network.NewNetwork;
import java.util.List;

/// Manages the networks of a project through `/1.0/networks`.
public final class NetworkCalls {
    private final Calls calls;

    NetworkCalls(Calls calls) {
        this.calls = calls;
    }

    /// Lists the managed networks and the host's unmanaged interfaces.
    public List<Network> list(String project) {
        return calls.send(networks("GET", project).query("recursion", "1")).listOf(Network.class);
    }

    /// Lists the networks of all projects; only those of the default project on servers without
    /// `all-projects` support (LXD 5.0).
    public List<Network> listAll() {
        return new AllProjects(calls).list("networks", Network.class, this::listByProject);
    }

    /// Lists the networks of all projects that the client may see, with one request per project.
    public List<Network> listByProject() {
        return new AllProjects(calls)
                .shared(
                        "features.networks",
                        (asked, owner) -> list(asked).stream().map(one -> one.in(owner)).toList(),
                        Network::name);
    }

    public Versioned<Network> get(String project, String name) {
        return calls.send(network("GET", project, name)).versioned(Network.class);
    }

    /// Returns a network, possibly still pending, with its member-specific config.
    public Network getAt(String project, String member, String name) {
        return calls.send(network("GET", project, name).query("target", member)).as(Network.class);
    }

    /// Returns the current state of a network's interface on one member.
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

    /// Defines a pending network on one member. In a cluster this precedes [#create].
    public void define(String project, String member, NewNetwork network) {
        calls.change(networks("POST", project).query("target", member).body(network));
    }

    /// Creates a network; in a cluster, after [#define] was called for each member.
    public void create(String project, NewNetwork network) {
        calls.changeOnHosts(networks("POST", project).body(network));
    }

    /// Replaces the description and config of a network.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(String project, String name, ConfigUpdate update, String etag) {
        calls.changeOnHosts(network("PUT", project, name).body(update).ifMatch(etag));
    }

    /// Patches the non-empty fields and the config keys in `changes`, keeping all others.
    public void change(String project, String name, ConfigUpdate changes) {
        calls.changeOnHosts(network("PATCH", project, name).changes(changes));
    }

    /// Patches the member-specific config of a network on one member.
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
