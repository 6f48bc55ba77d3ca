package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import dev.pileus.api.Server.ServerEnvironment.StorageDriver;
import dev.pileus.api.StoragePool;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// The part of [Capabilities] about pools, volumes and buckets.
public final class StorageCapabilities {
    /// The drivers that send their own stream to a pool of the same driver.
    public static final Set<String> STREAMING = Set.of("btrfs", "zfs", "ceph");

    private final Server server;

    StorageCapabilities(Server server) {
        this.server = server;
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

    /// Returns the names of the storage drivers that work on the answering member.
    public List<String> storageDrivers() {
        return server.environment().storageSupportedDrivers().stream()
                .map(StorageDriver::name)
                .toList();
    }

    /// Returns the version of each of those drivers; empty if the server reports none.
    public Map<String, String> storageDriverVersions() {
        return server.environment().storageSupportedDrivers().stream()
                .collect(
                        Collectors.toMap(
                                StorageDriver::name, StorageDriver::version, (first, _) -> first));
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

    /// Returns whether `source.wipe` overwrites a disk without opening it exclusively.
    public boolean wipesDisksInUse() {
        return !isOurEngine();
    }

    /// Returns whether pools have `rsync.*` keys.
    public boolean usesRsync() {
        return !isOurEngine();
    }

    /// Returns whether a folder of a pool's name in the state directory prevents its creation. A
    /// scan for unknown volumes leaves such a folder.
    public boolean refusesLeftoverPoolFolders() {
        return !isOurEngine();
    }

    /// Returns whether a scan for unknown volumes sets up its source as a pool, even if it is none.
    public boolean scanChangesSource() {
        return !isOurEngine();
    }

    /// Returns whether a recovery reads a pool that the database lacks. LXD 6.7 has
    /// `source.recover` instead.
    public boolean scansUnknownPools() {
        return !server.has("storage_source_recover");
    }

    /// Returns whether its database has the tables of pools that Incus and LXD share.
    public boolean hasUpstreamPoolTables() {
        return server.product() == Product.INCUS || server.product() == Product.LXD;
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

    public boolean storesIsoFiles() {
        return server.has("custom_volume_iso");
    }

    public boolean copiesVolumesBetweenMembers() {
        return server.has("cluster_internal_custom_volume_copy");
    }

    /// Returns whether files go to another member's pool of this driver with rsync, which splits
    /// hard links and drops ACLs.
    public boolean sendsWithRsync(String driver) {
        return !isOurEngine() && !STREAMING.contains(driver);
    }

    /// Returns whether a refresh finds its changes as the difference to a snapshot, which the
    /// client must have taken.
    public boolean refreshesFromSnapshots() {
        return !isOurEngine();
    }

    /// Returns whether a refresh fails, or sends everything again, if the disk has a snapshot that
    /// has come from another member. The receiver does not recognize such a snapshot of btrfs as
    /// one that it has, and keeps the data of the failed attempt in its pool.
    public boolean failsAtReceivedSnapshots(StoragePool pool) {
        return !isOurEngine() && pool.driver().equals("btrfs");
    }

    /// Returns whether a volume of a restricted project can be copied to another member.
    public boolean movesRestrictedVolumes() {
        return server.product() != Product.LXD;
    }

    /// Returns whether an evacuation stops, instead of moving, running instances that share a
    /// volume of this pool, which only one member at a time can mount.
    public boolean keepsVolumeUsersTogether(StoragePool pool) {
        return isOurEngine() && pool.driver().equals("ceph");
    }

    /// Returns whether a storage driver may be unable to restore any snapshot but the newest.
    public boolean restoresNewestOnly(String driver) {
        return !isOurEngine() && driver.matches("zfs|truenas|linstor|lvmcluster");
    }

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
