package dev.pileus.cloud.ceph;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The managers, from `ceph mgr dump`.
///
/// @param available whether the active one has started; without it, statistics are out of date
/// @param active empty if there is none
record ManagerMap(boolean available, String active, List<String> standbys) {
    ManagerMap {
        standbys = List.copyOf(standbys);
    }

    static ManagerMap read(CephCli ceph) {
        return ceph.read("mgr dump", ManagerMap::parse);
    }

    static ManagerMap parse(JsonNode json) {
        return new ManagerMap(
                json.required("available").asBoolean(),
                json.required("active_name").asString(),
                CephCli.each(json, "standbys")
                        .map(one -> one.required("name").asString())
                        .toList());
    }

    boolean has(String member) {
        return active.equals(member) || standbys.contains(member);
    }

    /// Returns whether a Ceph manager runs on a member other than the given ones. Counts only
    /// members whose monitor is in the quorum, since the map keeps listing the standby of a dead or
    /// purged member for a while.
    boolean remainsWithout(Collection<String> members, MonitorMap monitors) {
        return Stream.concat(Stream.of(active), standbys.stream())
                .anyMatch(name -> monitors.inQuorum(name) && !members.contains(name));
    }
}
