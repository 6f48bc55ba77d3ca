package dev.pileus.cloud.ceph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// The monitors and their quorum, from `ceph quorum_status`.
record MonitorMap(String fsid, List<Monitor> monitors) {
    MonitorMap {
        monitors = List.copyOf(monitors);
    }

    /// A Ceph monitor with its address and whether it is in the quorum.
    ///
    /// @param address as in the monitor map, with a port
    record Monitor(String name, String address, boolean inQuorum) {}

    static MonitorMap read(CephCli ceph) {
        return ceph.read("quorum_status", MonitorMap::parse);
    }

    static MonitorMap parse(JsonNode json) {
        var quorum = CephCli.each(json, "quorum_names").map(JsonNode::asString).toList();
        var map = json.required("monmap");
        var monitors = new ArrayList<Monitor>();
        for (var monitor : map.required("mons")) {
            var name = monitor.required("name").asString();
            var address = monitor.required("public_addrs").required("addrvec").required(0);
            monitors.add(
                    new Monitor(name, address.required("addr").asString(), quorum.contains(name)));
        }
        return new MonitorMap(map.required("fsid").asString(), monitors);
    }

    boolean has(String member) {
        return monitors.stream().anyMatch(monitor -> monitor.name().equals(member));
    }

    boolean inQuorum(String member) {
        return monitors.stream().anyMatch(one -> one.name().equals(member) && one.inQuorum());
    }

    /// Returns the Ceph monitors except those on the given members.
    List<Monitor> without(Collection<String> members) {
        return monitors.stream().filter(monitor -> !members.contains(monitor.name())).toList();
    }

    /// Returns the monitors' addresses for `mon_host`. Omits the ports, so that clients try both
    /// protocol versions.
    List<String> hosts() {
        return monitors.stream()
                .map(monitor -> monitor.address().replaceFirst(":\\d+$", ""))
                .sorted()
                .toList();
    }
}
