package dev.pileus.cloud;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import java.util.Comparator;
import java.util.List;

/// Connects to the `cloud serve` service of a cluster's members, through which clients administer
/// Ceph.
public interface CephServices {
    /// Connects to one member's `cloud serve` service. Only [CloudHost#ceph] and
    /// [CloudHost#cephAdmin] of the result may be used.
    ///
    /// @throws CloudException if it does not answer, or does not trust this client
    CloudHost open(ClusterMember member);

    /// Connects to the `cloud serve` service of the first Ceph member that answers. Tries at most
    /// six members, online ones first.
    ///
    /// @throws CloudException with the first failure, if none answers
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
