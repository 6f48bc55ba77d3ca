package dev.pileus.cloud;

import java.util.List;
import java.util.Optional;

/// The state of a Ceph cluster.
///
/// @param health `HEALTH_OK`, `HEALTH_WARN` or `HEALTH_ERR`
/// @param checks what Ceph complains of
/// @param copies of each object, the least of any pool; 0 without pools
/// @param used raw bytes
/// @param capacity raw bytes
public record CephStatus(
        String health,
        List<Check> checks,
        List<Member> members,
        int copies,
        long used,
        long capacity) {
    public CephStatus {
        checks = List.copyOf(checks);
        members = List.copyOf(members);
    }

    public Optional<Member> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /// Returns whether a member has a monitor or an OSD.
    public boolean hasDaemons(String name) {
        return member(name).filter(member -> member.monitor() || member.osds() > 0).isPresent();
    }

    /// Returns an error if a member may have been renamed, which makes Ceph's answers about it
    /// unreliable: Ceph has no daemons under its name, but has some under a name that no member
    /// has.
    ///
    /// @param names of all members of the cluster
    public Optional<Notice> obstacleToNaming(String name, List<String> names) {
        return strayHost(names)
                .filter(_ -> !hasDaemons(name))
                .map(other -> Notice.error("removal.renamed", name, other));
    }

    /// Returns a host that has a monitor or an OSD but is no member of the cluster, as after a
    /// rename or a forced removal by Incus or LXD.
    ///
    /// @param names of all members of the cluster
    public Optional<String> strayHost(List<String> names) {
        return members.stream()
                .map(Member::name)
                .filter(host -> hasDaemons(host) && !names.contains(host))
                .findFirst();
    }

    /// One of Ceph's health checks.
    ///
    /// @param code such as `OSD_DOWN`
    /// @param summary Ceph's own words
    public record Check(String code, boolean error, String summary) {}

    /// The state of the Ceph monitor and OSDs on one member.
    ///
    /// @param monitor whether the member has a monitor
    /// @param inQuorum whether its monitor is in the quorum
    /// @param noout whether that flag is set for its OSDs, on the host or for the whole cluster
    public record Member(
            String name, boolean monitor, boolean inQuorum, int osds, int osdsUp, boolean noout) {}
}
