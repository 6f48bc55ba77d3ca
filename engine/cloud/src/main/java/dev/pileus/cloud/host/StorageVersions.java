package dev.pileus.cloud.host;

import dev.pileus.base.IdmapSupport;
import dev.pileus.base.VersionNumber;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.HostReport.Feature;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.host.KernelModules.KernelModule;
import dev.pileus.cloud.os.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds what a server's versions of Linux, ZFS and Ceph cannot do together.
record StorageVersions(Programs programs, SystemFiles files, KernelModules kernel) {
    /// Returns the features that depend on versions.
    ///
    /// @param needsIdmap whether the daemon relies on idmapped mounts. Incus and LXD change the
    ///   owners of the files where there are none.
    List<Feature> report(boolean needsIdmap) {
        // Creates a key instead of comparing versions, since distributions backport the cipher.
        boolean newKeys =
                CephSetup.CephAccess.isAes256k(output("ceph-authtool", "--gen-print-key"));
        return List.of(
                new Feature(Feature.ZFS_IDMAP, needsIdmap ? zfs() : Optional.empty()),
                new Feature(Feature.CEPHFS_IDMAP, needsIdmap ? cephfs() : Optional.empty()),
                new Feature(
                        Feature.CREATES_AES_KEYS,
                        newKeys ? Optional.of(Notice.info("host.ceph.newKeys")) : Optional.empty()),
                new Feature(
                        Feature.USES_AES256K_KEYS,
                        newKeys
                                ? kernelCipher()
                                : Optional.of(Notice.error("host.ceph.cipherPrograms"))));
    }

    private Optional<Notice> zfs() {
        var version = VersionNumber.find(files.text("/sys/module/zfs/version"));
        return version.isEmpty()
                ? Optional.of(Notice.error("host.zfs.noModule"))
                : version.filter(zfs -> !IdmapSupport.inOpenZfs(zfs))
                        .map(zfs -> Notice.error("host.zfs.old", zfs.toString()));
    }

    private Optional<Notice> cephfs() {
        if (!kernel.has(KernelModule.CEPH)) {
            return Optional.of(Notice.warning("host.cephfs.fuse"));
        }
        var old = new ArrayList<String>();
        linux().filter(linux -> !IdmapSupport.inCephFsClient(linux))
                .ifPresent(linux -> old.add("Linux " + linux));
        VersionNumber.find(output("ceph-mds", "--version"))
                .filter(ceph -> !IdmapSupport.inMetadataServer(ceph))
                .ifPresent(ceph -> old.add("Ceph " + ceph));
        return old.isEmpty()
                ? Optional.empty()
                : Optional.of(Notice.warning("host.cephfs.old", String.join(", ", old)));
    }

    private Optional<Notice> kernelCipher() {
        boolean isClient = kernel.has(KernelModule.RBD) || kernel.has(KernelModule.CEPH);
        return linux().filter(
                        linux -> isClient && !linux.isAtLeast(7) && !kernel.cephUsesKerberos())
                .map(linux -> Notice.error("host.ceph.cipherKernel", linux.toString()));
    }

    private Optional<VersionNumber> linux() {
        return VersionNumber.find(files.text("/proc/sys/kernel/osrelease"));
    }

    private String output(String program, String option) {
        return programs.has(program) ? programs.run(program, option).output() : "";
    }
}
