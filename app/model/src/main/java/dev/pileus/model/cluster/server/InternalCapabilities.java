package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.api.TrustToken;

/// Answers questions about how a server behaves. The product decides only where no API extension
/// does.
public record InternalCapabilities(Server server) {
    /// Returns whether a scriptlet can decide what each client sees.
    public boolean hasAuthorizationScriptlet() {
        return server.has("authorization_scriptlet");
    }

    /// Returns whether this member may report the keys that it had before its join instead of the
    /// cluster's. Only an administrator sees any, and with them the member's address.
    public boolean mayMissClusterKeys() {
        return server.product() == Product.LXD
                && server.environment().serverVersion().startsWith("5.0.")
                && server.environment().serverClustered()
                && server.config().containsKey("cluster.https_address");
    }

    /// Returns whether a standalone server drops the connection when its offline threshold is set.
    public boolean needsClusterForOfflineThreshold() {
        return server.product() == Product.INCUS;
    }

    /// Returns whether starting an instance creates its managed bridge if the host lacks it.
    public boolean createsBridgesOnStart() {
        return server.product() == Product.PILEUS;
    }

    /// Returns whether a folder of a pool's name in the state directory prevents its creation. A
    /// scan for unknown volumes leaves such a folder.
    public boolean refusesLeftoverPoolFolders() {
        return server.product() != Product.PILEUS;
    }

    /// Returns whether a scan for unknown volumes sets up its source as a pool, even if it is none.
    public boolean scanChangesSource() {
        return server.product() != Product.PILEUS;
    }

    /// Returns whether `source.wipe` overwrites a disk without opening it exclusively.
    public boolean wipesDisksInUse() {
        return server.product() != Product.PILEUS;
    }

    /// Returns whether its database has the tables of pools that Incus and LXD share.
    public boolean hasUpstreamPoolTables() {
        return server.product() == Product.INCUS || server.product() == Product.LXD;
    }

    /// Returns whether a recovery reads a pool that the database lacks. LXD 6.7 has
    /// `source.recover` instead.
    public boolean scansUnknownPools() {
        return !server.has("storage_source_recover");
    }

    /// Returns the number of API extensions, which must be equal on all members.
    public int extensionCount() {
        return server.apiExtensions().size();
    }

    /// Returns whether MicroCloud can manage servers of a product.
    public static boolean runsUnderMicroCloud(Product product) {
        return product == Product.LXD;
    }

    /// Returns whether a failed join can leave a member that is not listed.
    public boolean hidesPendingMembers() {
        return server.product() == Product.INCUS;
    }

    public boolean runsOciImages() {
        return server.has("instance_oci");
    }

    public boolean hasForwards() {
        return server.has("network_forward");
    }

    /// Returns whether a bridged NIC is refused for the addresses or the DNS name of a stopped
    /// instance too; otherwise only the addresses of running ones count.
    public boolean reservesNicAddresses() {
        return server.product() != Product.PILEUS;
    }

    /// Returns whether an import unpacks a container before it applies the root disk's size.
    public boolean importsIntoDefaultSize() {
        return server.product() == Product.LXD;
    }

    /// Returns whether an evacuation stops a member's networks, which stay down across restarts.
    public boolean stopsNetworksInMaintenance() {
        return server.product() == Product.INCUS;
    }

    /// Returns whether a restore refuses a member that answers but has no current heartbeat.
    public boolean restoresByHeartbeat() {
        return server.product() != Product.PILEUS;
    }

    /// Returns whether a daemon starts even if it cannot open a listener or mount its own volumes.
    public boolean startsDespiteMemberKeys() {
        return server.product() == Product.PILEUS;
    }

    /// Returns whether a pool or network is created or deleted on one member after the other, so
    /// that the change stays half done if one is down.
    public boolean definesOnEachMemberInTurn() {
        return server.product() != Product.PILEUS;
    }

    /// Returns whether the edit of a member is forwarded to it, as on LXD 5.21 and 6.
    public boolean forwardsMemberEdits() {
        return server.has("clustering_restore_skip_mode");
    }

    /// Returns whether no container migrates live, even with CRIU, as on LXD 6.9.
    public boolean refusesLiveContainers() {
        return server.has("clustering_evacuation_force");
    }

    /// Returns whether even an evacuation or restore fails at a member outside a project's groups.
    public boolean checksProjectGroupsOnArrival() {
        return server.product() == Product.LXD;
    }

    /// Returns whether a removal copies a member's images whatever the number of replicas is.
    public boolean savesImagesOnRemoval() {
        return server.product() == Product.PILEUS;
    }

    /// Returns whether the resources count shared memory as used, as those of Incus 7.0.2 do. No
    /// extension announces that; this one is the newest of that release.
    public boolean countsSharedMemory() {
        return server.product() == Product.PILEUS
                || (server.product() == Product.INCUS && server.has("network_allocations_project"));
    }

    /// Returns whether the release may repeat an old answer about its resources until it restarts.
    /// A single answer does not show its age, so only the version can tell.
    public boolean mayRepeatResources() {
        return server.product() == Product.INCUS
                && server.environment().serverVersion().matches("6\\.(0\\.[45]|1[0-7])(\\D.*)?");
    }

    /// Returns whether a volume of a restricted project can be copied to another member.
    public boolean movesRestrictedVolumes() {
        return server.product() != Product.LXD;
    }

    /// Returns whether an import writes the zeros of a block volume too.
    public boolean importsZeros() {
        return server.product() == Product.LXD;
    }

    /// Returns whether imported snapshots of instances keep their expiry dates.
    public boolean importsSnapshotExpiry() {
        return server.product() == Product.PILEUS;
    }

    /// Returns the room for a virtual machine's saved memory while it is imported.
    public String importedStateSize() {
        return server.product() == Product.LXD ? "100 MiB" : "500 MiB";
    }

    /// Returns whether the export of a container that is shifted on disk keeps its ACLs.
    public boolean exportsShiftedAcls() {
        return server.product() != Product.LXD;
    }

    /// Returns the lifetime of trust tokens while `core.remote_token_expiry` is unset; empty for
    /// none.
    public String defaultTrustTokenExpiry() {
        if (server.has("pileus_token_expiry")) {
            return TrustToken.DEFAULT_EXPIRY;
        }
        return server.has("ovn_nic_acceleration_parent") ? "15d" : "";
    }

    /// Returns whether the export of a custom volume may lack the files at its top that are named
    /// `backup.yaml*`, as in LXD 5.21.7 and 6.9. The extension is somewhat older than the fault.
    public boolean exportSkipsVolumeFiles() {
        return server.has("backup_metadata_version");
    }

    /// Returns whether this is an LXD that refuses a key which later ones write into snapshots.
    public boolean lacksVolatileKey(String key) {
        return server.product() == Product.LXD
                && switch (key) {
                    case "volatile.uuid.generation" -> !server.has("instance_generation_id");
                    case "volatile.attached_volumes" ->
                            !server.has("instance_snapshots_multi_volume");
                    default -> false;
                };
    }

    /// Returns whether a refresh replaces the copy's configuration before its files.
    public boolean updatesOnRefresh() {
        return server.has("instance_refresh_config");
    }

    /// Returns whether other versions of this product may have keys of instances that it refuses.
    public boolean changesInstanceKeys() {
        return server.product() == Product.LXD;
    }

    /// Returns whether a storage driver may be unable to restore any snapshot but the newest.
    public boolean restoresNewestOnly(String driver) {
        return server.product() != Product.PILEUS
                && driver.matches("zfs|truenas|linstor|lvmcluster");
    }

    /// Returns whether an instance's status Error can mean anything but an unreached member.
    public boolean reportsFaultyInstances() {
        return server.product() != Product.PILEUS;
    }

    public boolean hasCsm() {
        return server.has("security_csm");
    }

    /// Returns whether `boot.mode` has replaced `security.secureboot` and `security.csm`.
    public boolean hasBootMode() {
        return server.has("instance_boot_mode");
    }

    /// Returns whether a copy to another server uses rsync unless both pools share a stream format.
    public boolean migratesWithRsync() {
        return server.product() != Product.PILEUS;
    }
}
