package dev.pileus.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Network;
import dev.pileus.api.Product;
import dev.pileus.api.StoragePool;
import java.util.List;
import java.util.Optional;

/// A cluster as one of its members sees it.
///
/// @param certificate the cluster's, in PEM format
/// @param pools with the configuration that all members share
/// @param networks the managed ones of the default project
/// @param memberConfig the keys that a joining member has to give
public record ClusterFacts(
        Product product,
        String version,
        String certificate,
        String fingerprint,
        List<ClusterMember> members,
        List<StoragePool> pools,
        List<Network> networks,
        List<MemberConfigKey> memberConfig) {
    public ClusterFacts {
        members = List.copyOf(members);
        pools = List.copyOf(pools);
        networks = List.copyOf(networks);
        memberConfig = List.copyOf(memberConfig);
    }

    public Optional<ClusterMember> member(String name) {
        return members.stream().filter(member -> member.serverName().equals(name)).findFirst();
    }

    /// Returns whether the cluster has a Ceph that Pileus has set up.
    public boolean hasManagedCeph() {
        return members.stream().anyMatch(ServiceAddress::isMarked);
    }
}
