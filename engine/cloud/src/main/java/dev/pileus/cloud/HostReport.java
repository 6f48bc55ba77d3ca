package dev.pileus.cloud;

import dev.pileus.api.Product;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The inventory of a server before a cluster is set up on it: hardware, daemon, disks, interfaces
/// and available features.
///
/// @param name the host name without its domain
/// @param version of Pileus on the server
/// @param memory in bytes
/// @param freeSpace in bytes, on the file system that would hold loop files
/// @param daemon empty if none answers; `problems` then says why
/// @param problems what keeps the server from taking part at all, or deserves a warning
/// @param unfinished the choices of a set-up that has begun on this server and has not ended
public record HostReport(
        String name,
        String version,
        int cpus,
        long memory,
        long freeSpace,
        Optional<Daemon> daemon,
        List<Disk> disks,
        List<Nic> nics,
        List<Feature> features,
        List<Notice> problems,
        Optional<CloudSpec> unfinished) {
    public HostReport {
        disks = List.copyOf(disks);
        nics = List.copyOf(nics);
        features = List.copyOf(features);
        problems = List.copyOf(problems);
    }

    /// Returns why a feature cannot be used on this server; empty if it can.
    public Optional<Notice> lacks(String feature) {
        return features.stream()
                .filter(one -> one.name().equals(feature))
                .findFirst()
                .map(Feature::obstacle)
                .orElseGet(() -> Optional.of(Notice.error("plan.feature.unknown", feature)));
    }

    /// Returns whether the server has examined a feature; an older Pileus knows fewer.
    public boolean reports(String feature) {
        return features.stream().anyMatch(one -> one.name().equals(feature));
    }

    /// Returns the disk that a path names, directly or as a link.
    public Optional<Disk> disk(String path) {
        return disks.stream()
                .filter(disk -> disk.path().equals(path) || disk.links().contains(path))
                .findFirst();
    }

    /// The daemon that runs on the server: Incus, LXD or the Pileus engine.
    ///
    /// @param memberName its name in its cluster; empty if it is standalone
    /// @param fingerprint of the certificate that it presents, which is the cluster's on a member
    /// @param listensOn `core.https_address`; empty if unset
    /// @param holdings what a join would erase or collide with, such as `instance c1` or `storage
    ///   pool default`
    public record Daemon(
            Product product,
            String version,
            String memberName,
            String fingerprint,
            String listensOn,
            List<String> holdings) {
        public Daemon {
            holdings = List.copyOf(holdings);
        }
    }

    /// A whole disk.
    ///
    /// @param path such as `/dev/sdb`
    /// @param links its other paths, such as those under `/dev/disk/by-id`, the most stable first
    /// @param type `nvme`, `ssd`, `hdd` or `loop`
    /// @param size in bytes
    /// @param identity changes when another disk has the path, or its partitions or file system
    ///   change
    /// @param unpartitioned whether it is known to have neither partitions nor a partition table;
    ///   false for a claimed or unusable disk, and if the server does not report it
    /// @param reason what it holds, or why it cannot be used; empty if it is free
    /// @param attributes further fields, named and spelled as in LXD's `/1.0/resources`; none if
    ///   the server runs an older Pileus
    public record Disk(
            String path,
            List<String> links,
            String model,
            String type,
            long size,
            String identity,
            boolean unpartitioned,
            State state,
            Optional<Notice> reason,
            Map<String, String> attributes) {
        public Disk {
            links = List.copyOf(links);
            attributes = attributes == null ? Map.of() : Map.copyOf(attributes);
        }

        /// Creates a disk without attributes.
        public Disk(
                String path,
                List<String> links,
                String model,
                String type,
                long size,
                String identity,
                boolean unpartitioned,
                State state,
                Optional<Notice> reason) {
            this(path, links, model, type, size, identity, unpartitioned, state, reason, Map.of());
        }

        public Disk withReason(Optional<Notice> other) {
            return new Disk(
                    path,
                    links,
                    model,
                    type,
                    size,
                    identity,
                    unpartitioned,
                    state,
                    other,
                    attributes);
        }

        public Disk withAttributes(Map<String, String> other) {
            return new Disk(
                    path, links, model, type, size, identity, unpartitioned, state, reason, other);
        }

        /// Whether a disk may be chosen for a storage pool or a Ceph OSD.
        public enum State {
            /// The disk has no partition table and no known signature.
            FREE,
            /// The disk holds data, and can be chosen only if the user agrees to erase it.
            HOLDS_DATA,
            /// The disk was erased by an unfinished set-up, which uses it again when it is
            /// continued.
            CLAIMED,
            /// The disk is mounted, held by another device or program, read-only or too small.
            UNUSABLE
        }
    }

    /// A network interface.
    ///
    /// @param addresses with prefix lengths, such as `192.0.2.5/24`; none that is link-local
    /// @param obstacle why it cannot be the parent of the instances' network; empty if it can
    public record Nic(String name, List<String> addresses, int mtu, Optional<Notice> obstacle) {
        public Nic {
            addresses = List.copyOf(addresses);
        }
    }

    /// A storage driver or network type that a set-up may choose, and whether the server has the
    /// programs and kernel modules for it.
    ///
    /// @param name a constant of this type, or one of [#LOCAL_DRIVERS]
    /// @param obstacle what is missing, with the command that installs it; empty if nothing is
    public record Feature(String name, Optional<Notice> obstacle) {
        /// The feature name of Ceph storage, which needs Ceph's daemons, systemd, and a Pileus,
        /// Incus or LXD daemon that can use RBD images on this server.
        public static final String CEPH = "ceph";

        public static final String CEPHFS = "cephfs";
        public static final String FAN = "fan";
        public static final String BRIDGE = "bridge";
        public static final String MACVLAN = "macvlan";

        /// Unprivileged containers can start on ZFS.
        public static final String ZFS_IDMAP = "zfs-idmap";

        /// Unprivileged containers can use volumes on CephFS.
        public static final String CEPHFS_IDMAP = "cephfs-idmap";

        /// Ceph's programs create keys of the type `aes`, which every client can use.
        public static final String CREATES_AES_KEYS = "creates-aes-keys";

        /// Ceph's programs and the kernel can use keys of the type `aes256k`.
        public static final String USES_AES256K_KEYS = "uses-aes256k-keys";

        /// The drivers of the local pool, the preferred one first.
        public static final List<String> LOCAL_DRIVERS = List.of("zfs", "btrfs", "lvm", "dir");
    }
}
