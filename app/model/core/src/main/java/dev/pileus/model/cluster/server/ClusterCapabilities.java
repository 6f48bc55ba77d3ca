package dev.pileus.model.cluster.server;

import dev.pileus.api.MemberRole;
import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.base.VersionNumber;
import java.util.List;

/// The part of [Capabilities] about members, their database roles and cluster healing.
public final class ClusterCapabilities {
    private final Server server;

    ClusterCapabilities(Server server) {
        this.server = server;
    }

    /// Returns the member roles that users may assign. LXD replaced `event-hub` with
    /// `control-plane`. Incus added `database-client` without an extension of its own, in the
    /// releases that have `backup_override_config` (6.0.6, 6.17).
    public List<String> assignableRoles() {
        if (server.has("clustering_control_plane")) {
            return List.of(MemberRole.CONTROL_PLANE, MemberRole.OVN_CHASSIS);
        }
        return server.product() == Product.INCUS && server.has("backup_override_config")
                ? List.of(MemberRole.DATABASE_CLIENT, MemberRole.EVENT_HUB, MemberRole.OVN_CHASSIS)
                : List.of(MemberRole.EVENT_HUB, MemberRole.OVN_CHASSIS);
    }

    /// Returns whether members are promoted only as far as the number of voters stays odd.
    public boolean keepsVotersOdd() {
        return isOurEngine();
    }

    /// Returns whether lowering the maximum number of voters or stand-bys demotes members at once
    /// (Incus 6.0.6, 6.17). Other servers adjust the roles only while one of them is vacant.
    public boolean demotesSurplusRoles() {
        return isOurEngine()
                || (server.product() == Product.INCUS && server.has("backup_override_config"));
    }

    /// Returns whether a vote that was not handed over goes to the last candidate instead of the
    /// first: to a spare, in a failure domain that has a voter (Incus 6.0.6, 6.17; seen on 7.0.2).
    public boolean promotesLastCandidate() {
        return server.product() == Product.INCUS && server.has("backup_override_config");
    }

    /// Returns whether several members can be evacuated or restored at once, which LXD 6.8 and
    /// later refuse. No extension announces that.
    public boolean maintainsMembersAtOnce() {
        return server.product() != Product.LXD;
    }

    /// Returns whether a member in maintenance can get a database role, which LXD 6.9 prevents.
    public boolean promotesEvacuated() {
        return !server.has("clustering_evacuation_force");
    }

    /// Returns whether a joining member takes over a voter role if the voters then cover more
    /// failure domains.
    public boolean spreadsVotersOnJoin() {
        return isOurEngine();
    }

    /// Returns whether the server can move instances off a member that stays offline.
    public boolean healsMembers() {
        return server.has("cluster_healing");
    }

    /// Returns whether cluster healing skips an offline member that still answers a ping (Incus
    /// 6.0.2, 6.3).
    public boolean pingsBeforeHealing() {
        return server.product() == Product.INCUS && server.has("disk_io_bus_cache_filesystem");
    }

    /// Returns whether a member's access to shared storage is revoked before its instances start
    /// elsewhere.
    public boolean fencesMembers() {
        return isOurEngine();
    }

    /// Returns whether a standalone server drops the connection when its offline threshold is set.
    public boolean needsClusterForOfflineThreshold() {
        return server.product() == Product.INCUS;
    }

    /// Returns whether a restore refuses a member that answers but has no current heartbeat.
    public boolean restoresByHeartbeat() {
        return !isOurEngine();
    }

    /// Returns whether a joining daemon reaches the members through the proxy of its environment.
    /// Incus 6.0.6 and 6.18, and LXD 6.9, no longer do; no extension announces that.
    public boolean joinsThroughProxy() {
        var version = VersionNumber.find(server.environment().serverVersion());
        return switch (server.product()) {
            case INCUS ->
                    version.filter(number ->
                                    number.isAtLeast(6, 18)
                                            || (number.isAtLeast(6, 0, 6)
                                                    && !number.isAtLeast(6, 1)))
                            .isEmpty();
            case LXD -> version.filter(number -> number.isAtLeast(6, 9)).isEmpty();
            case PILEUS, UNKNOWN -> false;
        };
    }

    /// Returns whether a join carries the server's recent operations into the cluster's database,
    /// and breaks off at one whose project has another ID there, as on LXD 6.10.
    public boolean keepsOperationsOnJoin() {
        return server.product() == Product.LXD;
    }

    /// Returns whether a failed join can leave a member that is not listed.
    public boolean hidesPendingMembers() {
        return server.product() == Product.INCUS;
    }

    /// Returns whether a removal copies a member's images whatever the number of replicas is.
    public boolean savesImagesOnRemoval() {
        return isOurEngine();
    }

    /// Returns whether the edit of a member is forwarded to it, as on LXD 5.21 and 6.
    public boolean forwardsMemberEdits() {
        return server.has("clustering_restore_skip_mode");
    }

    /// Returns whether a pool or network is created or deleted on one member after the other, so
    /// that the change stays half done if one is down.
    public boolean definesOnEachMemberInTurn() {
        return !isOurEngine();
    }

    /// Returns whether this member may report the keys that it had before its join instead of the
    /// cluster's. Only an administrator sees any, and with them the member's address.
    public boolean mayMissClusterKeys() {
        return server.product() == Product.LXD
                && server.environment().serverVersion().startsWith("5.0.")
                && server.environment().serverClustered()
                && server.config().containsKey("cluster.https_address");
    }

    /// Returns whether a daemon starts even if it cannot open a listener or mount its own volumes.
    public boolean startsDespiteMemberKeys() {
        return isOurEngine();
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
