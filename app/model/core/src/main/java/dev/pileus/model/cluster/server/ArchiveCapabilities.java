package dev.pileus.model.cluster.server;

import dev.pileus.api.Product;
import dev.pileus.api.Server;

/// The part of [Capabilities] about stored backups, exports and imports.
public final class ArchiveCapabilities {
    private final Server server;

    ArchiveCapabilities(Server server) {
        this.server = server;
    }

    /// Returns whether the server can store backups of instances.
    public boolean storesBackups() {
        return server.has("container_backup");
    }

    /// Returns whether the server can send an export without storing it first.
    public boolean streamsExports() {
        return server.has("direct_backup");
    }

    /// Returns whether a forwarded export ends when its client has gone.
    public boolean endsForwardedExports() {
        return server.product() == Product.PILEUS;
    }

    /// Returns whether an export holds one moment of files that are being written to.
    public boolean exportsOneMoment() {
        return server.has("pileus_export_moment");
    }

    /// Returns whether the server exports and imports buckets, which LXD does not.
    public boolean exportsBuckets() {
        return server.has("storage_bucket_backup");
    }

    public boolean exportsIsoVolumes() {
        return server.has("backup_iso");
    }

    /// Returns whether the export of a container that is shifted on disk keeps its ACLs.
    public boolean exportsShiftedAcls() {
        return server.product() != Product.LXD;
    }

    /// Returns whether the export of a custom volume may lack the files at its top that are named
    /// `backup.yaml*`, as in LXD 5.21.7 and 6.9. The extension is somewhat older than the fault.
    public boolean exportSkipsVolumeFiles() {
        return server.has("backup_metadata_version");
    }

    /// Returns whether an import creates the instance on the member that the request names, instead
    /// of the one that receives it.
    public boolean importsOnTarget() {
        return isOurEngine();
    }

    /// Returns whether an import unpacks a container before it applies the root disk's size.
    public boolean importsIntoDefaultSize() {
        return server.product() == Product.LXD;
    }

    /// Returns whether an import writes the zeros of a block volume too.
    public boolean importsZeros() {
        return server.product() == Product.LXD;
    }

    /// Returns whether imported snapshots of instances keep their expiry dates.
    public boolean importsSnapshotExpiry() {
        return isOurEngine();
    }

    /// Returns the room for a virtual machine's saved memory while it is imported.
    public String importedStateSize() {
        return server.product() == Product.LXD ? "100 MiB" : "500 MiB";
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

    private boolean isOurEngine() {
        return server.product() == Product.PILEUS;
    }
}
