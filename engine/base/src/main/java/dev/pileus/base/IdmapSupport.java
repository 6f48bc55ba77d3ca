package dev.pileus.base;

/// Tells which versions of a file system have the idmapped mounts that the engine's unprivileged
/// containers need.
public final class IdmapSupport {
    private IdmapSupport() {}

    public static boolean inOpenZfs(VersionNumber zfs) {
        return zfs.isAtLeast(2, 2);
    }

    public static boolean inCephFsClient(VersionNumber linux) {
        return linux.isAtLeast(6, 7);
    }

    /// Returns whether a metadata server has the feature `has_owner_uidgid`. Without it the mount
    /// succeeds, but creating a file fails with EIO.
    public static boolean inMetadataServer(VersionNumber ceph) {
        return ceph.major() == 17 ? ceph.isAtLeast(17, 2, 7) : ceph.isAtLeast(18, 2, 1);
    }
}
