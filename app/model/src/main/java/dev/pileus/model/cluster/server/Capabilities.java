package dev.pileus.model.cluster.server;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberRole;
import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.api.Server.ServerEnvironment.StorageDriver;
import dev.pileus.api.StoragePool;
import dev.pileus.client.images.CatalogEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Answers what a server can do, from its API extensions, its storage drivers and its product. The
/// product decides only where no extension does. Cheap to create.
public final class Capabilities {
    /// The API extension that introduced a group of server keys, by key prefix.
    private static final Map<String, String> SETTING_EXTENSIONS =
            Map.of(
                    "cluster.rebalance.", "cluster_rebalance",
                    "cluster.healing_threshold", "cluster_healing",
                    "instances.placement.scriptlet", "instances_placement_scriptlet",
                    "candid.", "candid_config",
                    "rbac.", "rbac",
                    "maas.", "maas_network",
                    "network.ovn.", "network_type_ovn");

    private final Server server;

    private Capabilities(Server server) {
        this.server = server;
    }

    public static Capabilities of(Server server) {
        return new Capabilities(server);
    }

    /// Returns whether all members reach the same storage through a pool. A driver that the server
    /// does not describe is judged by its name.
    public boolean isShared(StoragePool pool) {
        return server.environment().storageSupportedDrivers().stream()
                .filter(driver -> driver.name().equals(pool.driver()))
                .map(StorageDriver::remote)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(pool::isShared);
    }

    /// Returns whether a virtual machine with a TPM starts with `migration.stateful`.
    public boolean migratesTpmState() {
        return server.product() != Product.LXD;
    }

    /// Returns whether a running virtual machine has `migration.stateful`, but was started without
    /// it, as after a change of its profile. Incus 7 records the machine type at a start with the
    /// key, and refuses to migrate or save a machine that has none. Other servers show no evidence.
    public boolean needsRestartToMigrateLive(Instance instance) {
        return server.has("server_shutdown_action")
                && instance.isVirtualMachine()
                && instance.isUp()
                && Flags.isOn(instance.setting("migration.stateful"))
                && instance.setting("volatile.vm.boot_state").isEmpty()
                && instance.setting("volatile.vm.definition").isEmpty();
    }

    /// Returns the names of the storage drivers that work on the answering member.
    public List<String> storageDrivers() {
        return server.environment().storageSupportedDrivers().stream()
                .map(StorageDriver::name)
                .toList();
    }

    /// Returns the supported storage drivers that need only local storage, the preferred one first.
    /// The Pileus engine is tested less on `zfs` and `lvm`, so it has them last.
    public List<String> localStorageDrivers() {
        var order =
                isOurEngine()
                        ? List.of("btrfs", "dir", "zfs", "lvm")
                        : List.of("zfs", "btrfs", "lvm", "dir");
        return order.stream().filter(storageDrivers()::contains).toList();
    }

    /// Returns whether a pool may erase its disk when it is created (`source.wipe`).
    public boolean wipesPoolSources() {
        return server.has("storage_pool_source_wipe") || isOurEngine();
    }

    /// Returns whether pools have `rsync.*` keys.
    public boolean usesRsync() {
        return !isOurEngine();
    }

    /// Returns whether the server can store backups of instances.
    public boolean storesBackups() {
        return server.has("container_backup");
    }

    /// Returns whether an export holds one moment of files that are being written to.
    public boolean exportsOneMoment() {
        return server.has("pileus_export_moment");
    }

    /// Returns whether the server can send an export without storing it first.
    public boolean streamsExports() {
        return server.has("direct_backup");
    }

    /// Returns whether the server exports and imports buckets, which LXD does not.
    public boolean exportsBuckets() {
        return server.has("storage_bucket_backup");
    }

    public boolean exportsIsoVolumes() {
        return server.has("backup_iso");
    }

    /// Returns whether the server refuses to move an instance that has stored backups.
    public boolean backupsPreventMoves() {
        return storesBackups() && !isOurEngine();
    }

    /// Returns whether the server starts an instance again on its source after a failed copy.
    public boolean resumesAfterFailedMove() {
        return isOurEngine();
    }

    /// Returns whether a missing local volume fails the move, instead of the start after it.
    public boolean checksVolumesBeforeMove() {
        return isOurEngine();
    }

    /// Returns whether a start fails if `image.requirements.nesting` is not met.
    public boolean enforcesImageNesting() {
        return server.has("image_restriction_nesting");
    }

    /// Returns whether the server can move instances off a member that stays offline.
    public boolean healsMembers() {
        return server.has("cluster_healing");
    }

    /// Returns whether the server records warnings about clock skew and failed automatic starts.
    public boolean warnsOfSkewAndAutostart() {
        return !isOurEngine();
    }

    public boolean hasBuckets() {
        return server.has("storage_buckets");
    }

    /// Returns whether a custom volume can be given a size on pools of every driver.
    public boolean sizesVolumes() {
        return !isOurEngine();
    }

    /// Returns whether a custom volume of a pool can be given a size.
    public boolean sizesVolumes(StoragePool pool) {
        return sizesVolumes() || !pool.driver().equals("dir");
    }

    public boolean hasBlockVolumes() {
        return !isOurEngine();
    }

    public boolean copiesVolumesBetweenMembers() {
        return server.has("cluster_internal_custom_volume_copy");
    }

    /// Returns whether `bridge` is the only type of network.
    public boolean hasOnlyBridges() {
        return isOurEngine() && !server.has("network_type_macvlan");
    }

    public boolean runsVirtualMachines() {
        return !isOurEngine();
    }

    public boolean takesOverConsoles() {
        return server.has("console_force");
    }

    public boolean takesScreenshots() {
        return server.has("instance_console_screenshot");
    }

    public boolean storesIsoFiles() {
        return server.has("custom_volume_iso");
    }

    /// Returns the URL of the stock client's `images:` remote.
    public String publicImageServer() {
        return server.product() == Product.LXD
                ? "https://images.lxd.canonical.com"
                : "https://images.linuxcontainers.org";
    }

    /// Returns whether the server finds an entry in a simplestreams catalog.
    public boolean readsCatalogFormat(CatalogEntry.Format format) {
        return switch (format) {
            case INCUS -> server.product() != Product.LXD;
            case LXD -> server.product() != Product.INCUS;
            case ANY -> true;
        };
    }

    public boolean rebuildsInstances() {
        return server.has("instances_rebuild");
    }

    /// Returns whether a rebuild keeps snapshots. Other servers refuse an instance that has any.
    public boolean rebuildsWithSnapshots() {
        return isOurEngine();
    }

    public boolean movesBetweenPools() {
        return server.has("instance_pool_move");
    }

    public boolean movesBetweenProjects() {
        return server.has("instance_project_move");
    }

    /// Returns whether one request lists a collection of all projects, which LXD 5.0 cannot.
    public boolean listsAllProjects(Listing listing) {
        return server.has(listing.extension);
    }

    /// The collections that not every server lists across projects.
    public enum Listing {
        IMAGES("images_all_projects"),
        NETWORKS("networks_all_projects"),
        PROFILES("profiles_all_projects"),
        VOLUMES("storage_volumes_all_projects");

        private final String extension;

        Listing(String extension) {
            this.extension = extension;
        }
    }

    /// Returns whether the server has the collection that an API extension introduced.
    public boolean hasCollection(String extension) {
        return server.has(extension);
    }

    public boolean describesKeys() {
        return server.has("metadata_configuration");
    }

    public boolean tellsProjectUsage() {
        return server.has("project_usage");
    }

    public boolean hasStatelessAclRules() {
        return server.has("network_acl_stateless");
    }

    public boolean checksBackendHealth() {
        return server.has("network_load_balancer_health_check");
    }

    public boolean tellsBackendHealth() {
        return server.has("network_load_balancer_state");
    }

    public boolean attachesAclsToBridges() {
        return server.has("network_bridge_acl");
    }

    public boolean attachesAclsToBridgedNics() {
        return server.has("network_bridge_acl_devices");
    }

    /// Returns whether images name the members that store them.
    public boolean tellsImageLocations() {
        return server.has("image_locations");
    }

    /// Returns whether clients may have access without being in the trust store.
    public boolean hasIdentities() {
        return server.has("access_management");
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

    public boolean hasClusterGroups() {
        return server.has("clustering_groups");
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

    public boolean hasPlacementGroups() {
        return server.has("instance_placement_groups");
    }

    /// Returns whether members report their load and the usage of pools, which LXD 5.0 does not.
    /// True while the API extensions are unknown.
    public boolean tellsLoad() {
        return server.apiExtensions().isEmpty() || server.has("cluster_member_state");
    }

    /// Returns whether the server supports a config key that came with an API extension; true for
    /// any other key.
    public boolean hasSetting(String key) {
        return SETTING_EXTENSIONS.entrySet().stream()
                .filter(needed -> key.startsWith(needed.getKey()))
                .allMatch(needed -> server.has(needed.getValue()));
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

    /// Returns whether an evacuation stops, instead of moving, running instances that share a
    /// volume of this pool, which only one member at a time can mount.
    public boolean keepsVolumeUsersTogether(StoragePool pool) {
        return isOurEngine() && pool.driver().equals("ceph");
    }

    /// Returns whether rebalancing restarts containers, instead of migrating virtual machines live.
    public boolean rebalancesContainers() {
        return isOurEngine();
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

    /// Returns whether a member in maintenance can get a database role, which LXD 6.9 prevents.
    public boolean promotesEvacuated() {
        return !server.has("clustering_evacuation_force");
    }

    /// Returns whether a joining member takes over a voter role if the voters then cover more
    /// failure domains.
    public boolean spreadsVotersOnJoin() {
        return isOurEngine();
    }

    /// Returns whether the server is Incus rather than LXD, judged by what an untrusted client
    /// sees: no product, and from Incus 7 no extensions either.
    public boolean appearsToBeIncus() {
        return server.has("auth_tls_jwt") || server.apiExtensions().isEmpty();
    }

    /// Returns whether the server may accept a trust password, as LXD up to 5.21 does. No extension
    /// marks its removal in 6.1, so the early releases of LXD 6 are included.
    public boolean mayTakeTrustPassword() {
        boolean lxd521 = server.has("access_management") && !server.has("auth_bearer_devlxd");
        return !appearsToBeIncus() && (lxd521 || !server.has("explicit_trust_token"));
    }

    /// Returns whether an import creates the instance on the member that the request names, instead
    /// of the one that receives it.
    public boolean importsOnTarget() {
        return isOurEngine();
    }

    /// Returns whether a project with limits or restrictions refuses an import for its `volatile`
    /// keys, unless it allows low-level options.
    public boolean restrictsImportedVolatileKeys() {
        return server.product() == Product.INCUS && !countsImportsTwice();
    }

    /// Returns whether an instance counts twice against its project's limits while it is imported,
    /// as on Incus 7.0.2.
    public boolean countsImportsTwice() {
        return server.product() == Product.INCUS && server.has("backup_override_config");
    }

    /// Returns the word for the guest API in configuration keys.
    public String guestApiName() {
        return server.product() == Product.LXD ? "devlxd" : "guestapi";
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
