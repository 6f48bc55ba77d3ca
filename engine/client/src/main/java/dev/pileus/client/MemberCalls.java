package dev.pileus.client;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberState;
import dev.pileus.api.MemberState.MemberStateChange;
import dev.pileus.api.MemberUpdate;
import dev.pileus.base.Retry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Manages cluster members through `/1.0/cluster/members`.
public final class MemberCalls {
    /// The timeout of a member's removal; long because the server moves roles and images and clears
    /// the member before it answers.
    private static final Duration REMOVAL = Duration.ofMinutes(3);

    private static final int CHANGED_MEANWHILE = 412;
    private static final int ATTEMPTS = 10;
    private static final Duration RENAME = Duration.ofSeconds(30);

    private final Calls calls;

    MemberCalls(Calls calls) {
        this.calls = calls;
    }

    /// Lists all members in the server's order. A client with a pinned certificate also records
    /// their addresses for failover.
    public List<ClusterMember> list() {
        var answer = calls.send(ApiRequest.of("GET", "cluster", "members").query("recursion", "1"));
        var members = answer.listOf(ClusterMember.class);
        calls.transport()
                .addresses()
                .learn(members.stream().flatMap(MemberCalls::address).toList());
        return members;
    }

    /// Replaces the discovered failover addresses, for when members change address and cannot be
    /// listed yet.
    public void expectAt(List<Endpoint> endpoints) {
        calls.transport().addresses().learn(endpoints);
    }

    public Versioned<ClusterMember> get(String name) {
        return calls.send(member("GET", name)).versioned(ClusterMember.class);
    }

    /// Replaces the writable fields of a member. The update must repeat the automatically assigned
    /// roles unchanged.
    ///
    /// @param etag from the preceding read; empty to overwrite unconditionally
    public void update(String name, MemberUpdate update, String etag) {
        calls.change(member("PUT", name).body(update).ifMatch(etag));
    }

    /// Reads a member, applies `change` to its writable fields and writes them back. Makes up to
    /// ten attempts on an ETag mismatch (412), which occurs for example when the cluster changes
    /// the member's role.
    public void change(String name, UnaryOperator<MemberUpdate> change) {
        Runnable write =
                () -> {
                    var present = get(name);
                    update(name, change.apply(present.value().writable()), present.etag());
                };
        Retry.immediately(ATTEMPTS)
                .run(write, ClientException.class, e -> e.isRefusal(CHANGED_MEANWHILE));
    }

    public void rename(String name, String newName) {
        // Rejects an empty name: Incus 6.0.4 and LXD 5.0 accept it, and the member then cannot be
        // addressed.
        if (newName.isBlank()) {
            throw new IllegalArgumentException("A member needs a name");
        }
        calls.withMinimumTimeout(RENAME)
                .change(member("POST", name).body(Map.of("server_name", newName)));
    }

    /// Takes the member out of the cluster; can take minutes.
    ///
    /// @param force for a member that is permanently lost: skips all checks and drops the records
    ///   of everything stored on it
    public void remove(String name, boolean force) {
        calls.withMinimumTimeout(REMOVAL)
                .change(member("DELETE", name).query("force", force ? "1" : ""));
    }

    /// Removes the unlisted record that a failed join has left on Incus. Call it only for a name
    /// that is not listed: other servers ignore `pending`, and remove a member of that name by
    /// force.
    public void removePending(String name) {
        calls.change(member("DELETE", name).query("pending", "1").query("force", "1"));
    }

    /// Returns a member's load, memory and pool usage. Refused with 501 by LXD 5.0, and with 500
    /// while the member is offline.
    public MemberState state(String name) {
        return calls.send(state("GET", name)).as(MemberState.class);
    }

    /// Starts an evacuation, which migrates or stops the member's instances.
    ///
    /// @param mode as in [MemberStateChange]; empty to use each instance's `cluster.evacuate`
    public Accepted evacuate(String name, String mode) {
        var change = MemberStateChange.evacuate(mode);
        return calls.send(state("POST", name).body(change)).accepted();
    }

    /// Works as [#evacuate], also for the last voters, which LXD 6.9 otherwise refuses.
    public Accepted evacuateByForce(String name, String mode) {
        var change = Map.of("action", "evacuate", "mode", mode, "force", true);
        return calls.send(state("POST", name).body(change)).accepted();
    }

    /// Starts to restore an evacuated member and its instances.
    ///
    /// @param mode empty, or `skip` where the server supports it
    public Accepted restore(String name, String mode) {
        var change = MemberStateChange.restore(mode);
        return calls.send(state("POST", name).body(change)).accepted();
    }

    private static ApiRequest member(String method, String name) {
        return ApiRequest.of(method, "cluster", "members", name);
    }

    private static ApiRequest state(String method, String name) {
        return ApiRequest.of(method, "cluster", "members", name, "state");
    }

    private static Stream<Endpoint> address(ClusterMember member) {
        try {
            return Stream.of(Endpoint.parse(member.url()));
        } catch (IllegalArgumentException unusable) {
            return Stream.empty();
        }
    }
}
