package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.domain.config.ListenAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// A member as stored in the cluster's database.
///
/// @param id unique and never reused
/// @param address `host:port` for clients and members
/// @param version the schema version and API extension count of its program
/// @param heartbeat its last response as of its last transition between online and offline;
///   [Liveness] has the current value
/// @param roles the roles that administrators assign: `event-hub`, `ovn-chassis`
/// @param groups the names of its cluster groups, at least one
public record Member(
        long id,
        String name,
        String description,
        String address,
        MemberVersion version,
        Instant heartbeat,
        MemberPhase phase,
        Architecture architecture,
        String failureDomain,
        List<String> roles,
        Map<String, String> config,
        List<String> groups)
        implements RemoteMember {
    /// The failure domain of members that have none assigned.
    public static final String DEFAULT_DOMAIN = "default";

    /// The name of the only member of a standalone server, which has no address.
    static final String STANDALONE = "none";

    /// The key by which `cloud init` marks the members on which it has set up Ceph.
    private static final String CEPH_MARKER = "user.pileus.ceph";

    public Member {
        roles = List.copyOf(roles);
        config = Map.copyOf(config);
        groups = List.copyOf(groups);
    }

    /// Returns whether the member is part of a Ceph cluster that Pileus has set up.
    boolean hasManagedCeph() {
        return !config.getOrDefault(CEPH_MARKER, "").isEmpty();
    }

    /// Checks that a joining server differs from this member in both name and address.
    ///
    /// @throws ApiException 409 if either is the same
    void requireOther(String newName, String newAddress) {
        if (name.equals(newName)) {
            throw new ApiException(409, "The cluster already has a member with name: " + newName);
        }
        if (ListenAddress.isSame(address, newAddress)) {
            throw new ApiException(
                    409, "The cluster already has a member with address: " + newAddress);
        }
    }
}
