package dev.pileus.cloud.ceph;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// The capacity and load of each OSD, from `ceph osd df`.
///
/// @param capacities in bytes, by the OSD's id; 0 for one that is down or out
/// @param placementGroups how many each OSD serves, by its id
record OsdUsage(Map<Integer, Long> capacities, Map<Integer, Integer> placementGroups) {
    OsdUsage {
        capacities = Map.copyOf(capacities);
        placementGroups = Map.copyOf(placementGroups);
    }

    static OsdUsage read(CephCli ceph) {
        return ceph.read("osd df", OsdUsage::parse);
    }

    static OsdUsage parse(JsonNode json) {
        var capacities = new HashMap<Integer, Long>();
        var groups = new HashMap<Integer, Integer>();
        for (var node : json.required("nodes")) {
            int id = node.required("id").asInt();
            capacities.put(id, node.required("kb").asLong() * 1024);
            groups.put(id, node.required("pgs").asInt());
        }
        return new OsdUsage(capacities, groups);
    }
}
