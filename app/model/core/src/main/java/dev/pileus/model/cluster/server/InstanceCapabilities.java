package dev.pileus.model.cluster.server;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.Product;
import dev.pileus.api.Server;

/// The part of [Capabilities] about running, configuring and moving instances.
public final class InstanceCapabilities {
    private final Server server;

    InstanceCapabilities(Server server) {
        this.server = server;
    }

    public boolean runsVirtualMachines() {
        return !isOurEngine();
    }

    public boolean runsOciImages() {
        return server.has("instance_oci");
    }

    /// Returns whether an instance's status Error can mean anything but an unreached member.
    public boolean reportsFaultyInstances() {
        return !isOurEngine();
    }

    /// Returns whether a start fails if `image.requirements.nesting` is not met.
    public boolean enforcesImageNesting() {
        return server.has("image_restriction_nesting");
    }

    public boolean hasCsm() {
        return server.has("security_csm");
    }

    /// Returns whether `boot.mode` has replaced `security.secureboot` and `security.csm`.
    public boolean hasBootMode() {
        return server.has("instance_boot_mode");
    }

    /// Returns the word for the guest API in configuration keys.
    public String guestApiName() {
        return server.product() == Product.LXD ? "devlxd" : "guestapi";
    }

    /// Returns whether other versions of this product may have keys of instances that it refuses.
    public boolean changesInstanceKeys() {
        return server.product() == Product.LXD;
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

    public boolean takesOverConsoles() {
        return server.has("console_force");
    }

    public boolean takesScreenshots() {
        return server.has("instance_console_screenshot");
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

    /// Returns whether no container migrates live, even with CRIU, as on LXD 6.9.
    public boolean refusesLiveContainers() {
        return server.has("clustering_evacuation_force");
    }

    /// Returns whether the server refuses to move an instance that has stored backups.
    public boolean backupsPreventMoves() {
        return new ArchiveCapabilities(server).storesBackups() && !isOurEngine();
    }

    /// Returns whether the server starts an instance again on its source after a failed copy.
    public boolean resumesAfterFailedMove() {
        return isOurEngine();
    }

    /// Returns whether the server can copy a running container, stop it cleanly and start it on
    /// another member, and changes nothing in it. Incus 7 has the same request, but renames its
    /// copy, which runs cloud-init again; it also stops a container by force after 30 seconds.
    public boolean movesRunningContainers() {
        return server.has("pileus_clean_move");
    }

    /// Returns whether the server may move an instance by a copy that then takes its name, as LXD
    /// 5.0 does.
    public boolean movesByRenaming() {
        return server.product() == Product.LXD;
    }

    /// Returns whether a missing local volume fails the move, instead of the start after it.
    public boolean checksVolumesBeforeMove() {
        return isOurEngine();
    }

    /// Returns whether a copy to another server uses rsync unless both pools share a stream format.
    public boolean migratesWithRsync() {
        return !isOurEngine();
    }

    /// Returns whether a refresh replaces the copy's configuration before its files.
    public boolean updatesOnRefresh() {
        return server.has("instance_refresh_config");
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
