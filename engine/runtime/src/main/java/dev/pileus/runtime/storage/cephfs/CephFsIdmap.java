package dev.pileus.runtime.storage.cephfs;

import dev.pileus.base.IdmapSupport;
import dev.pileus.base.VersionNumber;
import dev.pileus.runtime.HostFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/// Checks whether this host can give a container an idmapped mount of a CephFS.
///
/// @param servers reads the versions of the metadata servers, as `ceph mds versions` spells them
record CephFsIdmap(HostFiles kernel, Supplier<Collection<String>> servers) {
    /// The parameter that lets the kernel's client work with old servers. Its presence also reveals
    /// a backport of idmapped mounts.
    private static final String UNSAFE = "sys/module/ceph/parameters/enable_unsafe_idmap";

    /// Returns what is missing or too old. The pool must be mounted, so that the module is loaded.
    Optional<String> obstacle(boolean readOnly) {
        if (!kernel.exists("sys/module/ceph")) {
            return Optional.of(
                    "the kernel lacks the module ceph, and ceph-fuse has no idmapped mounts");
        }
        var reasons = new ArrayList<String>();
        kernel.text("proc/sys/kernel/osrelease")
                .flatMap(VersionNumber::find)
                .filter(linux -> !IdmapSupport.inCephFsClient(linux) && !kernel.exists(UNSAFE))
                .ifPresent(linux ->
                        reasons.add(
                                "Linux %s has no idmapped mounts of CephFS (6.7 has)"
                                        .formatted(linux)));
        if (!readOnly && kernel.text(UNSAFE).filter(value -> value.startsWith("Y")).isEmpty()) {
            servers.get().stream()
                    .flatMap(text -> VersionNumber.find(text).stream())
                    .filter(ceph -> !IdmapSupport.inMetadataServer(ceph))
                    .findFirst()
                    .ifPresent(ceph ->
                            reasons.add(
                                    "the metadata server of Ceph %s cannot create files in idmapped mounts (18.2.1 can)"
                                            .formatted(ceph)));
        }
        return reasons.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", reasons));
    }
}
