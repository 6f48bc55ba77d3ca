package dev.pileus.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import java.util.Comparator;
import java.util.List;

/// The `cloud serve` of a cluster's members.
public interface CephServices {
    /// Connects to one member. Only [CloudHost#ceph] and [CloudHost#cephAdmin] may be used.
    ///
    /// @throws CloudException if it does not answer, or does not trust this client
    CloudHost open(ClusterMember member);

    /// Connects to the first member that answers, and tries those that are online first.
    ///
    /// @throws CloudException with the first failure, if none does
    default CloudHost openAny(List<ClusterMember> members) {
        var marked =
                members.stream()
                        .filter(ServiceAddress::isMarked)
                        .sorted(Comparator.comparing(one -> one.condition() != MemberStatus.ONLINE))
                        .limit(2L * CephAdmin.REDUNDANCY)
                        .toList();
        CloudException first = null;
        for (var member : marked) {
            try {
                return open(member);
            } catch (CloudException e) {
                first = first == null ? e : first;
            }
        }
        throw first == null ? CloudException.of("plan.ceph.unmanaged") : first;
    }
}
