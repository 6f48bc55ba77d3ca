package dev.pileus.cloud;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The settings of one cluster set-up: members, storage pools, Ceph and network. For servers that
/// are added to a cluster, the pools and the network repeat what the cluster has.
///
/// @param id random; the same in every run of this set-up
/// @param members the new members; the first one bootstraps a new cluster
/// @param localDriver of the pool `local`; empty for no such pool
/// @param ceph empty for no Ceph
public record CloudSpec(
        String id, List<Member> members, String localDriver, Optional<Ceph> ceph, Network network) {
    public static final String LOCAL_POOL = "local";
    public static final String REMOTE_POOL = "remote";
    public static final String REMOTE_FS_POOL = "remote-fs";

    public CloudSpec {
        members = List.copyOf(members);
    }

    public Optional<Member> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /// Returns a copy in which the member of that name is changed.
    public CloudSpec with(String name, UnaryOperator<Member> change) {
        return withMembers(
                members.stream()
                        .map(one -> one.name().equals(name) ? change.apply(one) : one)
                        .toList());
    }

    /// Returns a copy with the current device paths of a member's chosen disks, which may have
    /// changed since they were chosen, as after a reboot.
    ///
    /// @param disks as that member reports them now
    public CloudSpec withCurrentPaths(String name, List<HostReport.Disk> disks) {
        return with(
                name,
                member ->
                        member.withDisks(
                                member.local().map(choice -> choice.withCurrentPath(disks)),
                                member.osds().stream()
                                        .map(choice -> choice.withCurrentPath(disks))
                                        .toList()));
    }

    public CloudSpec withMembers(List<Member> others) {
        return new CloudSpec(id, others, localDriver, ceph, network);
    }

    public CloudSpec withLocalDriver(String driver) {
        return new CloudSpec(id, members, driver, ceph, network);
    }

    public CloudSpec withCeph(Optional<Ceph> other) {
        return new CloudSpec(id, members, localDriver, other, network);
    }

    public CloudSpec withNetwork(Network other) {
        return new CloudSpec(id, members, localDriver, ceph, other);
    }

    /// The settings of one new member: its address, failure domain, disks and uplink.
    ///
    /// @param name its host name, which becomes its name in the cluster and in Ceph
    /// @param address the IP address at which the other members reach it
    /// @param failureDomain empty for `default`
    /// @param local the disk of the local pool; empty for a loop file of the daemon's choice, or a
    ///   directory
    /// @param osds the disks for Ceph, one OSD each
    /// @param uplink the parent interface, for [Network.Kind#MACVLAN]
    public record Member(
            String name,
            String address,
            String failureDomain,
            Optional<DiskChoice> local,
            List<DiskChoice> osds,
            String uplink) {
        public Member {
            osds = List.copyOf(osds);
        }

        /// Returns the chosen disks, without loop files.
        public List<DiskChoice> disks() {
            return Stream.concat(local.stream(), osds.stream())
                    .filter(disk -> !disk.isLoopFile())
                    .toList();
        }

        public Member withFailureDomain(String domain) {
            return new Member(name, address, domain, local, osds, uplink);
        }

        public Member withDisks(Optional<DiskChoice> forLocalPool, List<DiskChoice> forCeph) {
            return new Member(name, address, failureDomain, forLocalPool, forCeph, uplink);
        }

        public Member withUplink(String parent) {
            return new Member(name, address, failureDomain, local, osds, parent);
        }
    }

    /// The choices for Ceph.
    ///
    /// @param cephfs whether to create a file system and the pool `remote-fs`
    /// @param publicNetwork the subnet in which every member reaches Ceph
    /// @param internalNetwork the subnet for replication between OSDs; empty for the public one
    /// @param healAfter seconds after which a dead member's instances restart elsewhere; 0 for
    ///   never
    public record Ceph(
            boolean cephfs, String publicNetwork, String internalNetwork, int healAfter) {}

    /// The network of the default profile.
    ///
    /// @param underlay for a fan, a /16 or /24 in which every member has an address
    public record Network(Kind kind, String underlay) {
        public static final Network NONE = new Network(Kind.NONE, "");

        /// The type of the managed network to which instances are connected.
        public enum Kind {
            /// A fan overlay network that spans all members.
            FAN("fan0"),
            /// A macvlan network on the LAN of a parent interface that is chosen per member.
            MACVLAN("uplink"),
            /// A bridge with NAT on each member; instances on different members cannot reach each
            /// other.
            BRIDGE("bridge0"),
            NONE("");

            private final String networkName;

            Kind(String networkName) {
                this.networkName = networkName;
            }

            /// Returns the name of the managed network.
            public String networkName() {
                return networkName;
            }
        }
    }
}
