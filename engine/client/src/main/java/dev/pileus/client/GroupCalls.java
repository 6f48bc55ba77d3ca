package dev.pileus.client;

import dev.pileus.api.ClusterGroup;
import java.util.List;
import java.util.Map;

/// Manages cluster groups through `/1.0/cluster/groups`.
public final class GroupCalls {
    private final Calls calls;

    GroupCalls(Calls calls) {
        this.calls = calls;
    }

    public List<ClusterGroup> list() {
        return calls.send(groups("GET").query("recursion", "1")).listOf(ClusterGroup.class);
    }

    public Versioned<ClusterGroup> get(String name) {
        return calls.send(group("GET", name)).versioned(ClusterGroup.class);
    }

    public void create(String name, String description, List<String> members) {
        calls.change(
                groups("POST")
                        .body(
                                Map.of(
                                        "name",
                                        name,
                                        "description",
                                        description,
                                        "members",
                                        members)));
    }

    /// Replaces the description, members and config of a cluster group. A member that belongs to no
    /// other group stays in this one.
    ///
    /// @param etag of the group that the update was made from; Incus 6.0.4 ignores it
    public void update(ClusterGroup group, String etag) {
        var content =
                Map.of(
                        "description", group.description(),
                        "members", group.members(),
                        "config", group.config());
        calls.change(group("PUT", group.name()).body(content).ifMatch(etag));
    }

    public void rename(String name, String newName) {
        calls.change(group("POST", name).body(Map.of("name", newName)));
    }

    public void delete(String name) {
        calls.change(group("DELETE", name));
    }

    private static ApiRequest groups(String method) {
        return ApiRequest.of(method, "cluster", "groups");
    }

    private static ApiRequest group(String method, String name) {
        return ApiRequest.of(method, "cluster", "groups", name);
    }
}
