package dev.pileus.cloud.ceph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// The OSDs, their hosts and the pools, from `ceph osd dump` and `ceph osd tree`.
///
/// @param hosts the CRUSH buckets of type `host`, with or without OSDs
/// @param copies the size of each pool, by its name
record OsdMap(List<Osd> osds, Set<String> hosts, Map<String, Integer> copies) {
    private static final String NOOUT = "noout";

    OsdMap {
        osds = List.copyOf(osds);
        hosts = Set.copyOf(hosts);
        copies = Map.copyOf(copies);
    }

    /// A Ceph OSD with its host, CRUSH weight and state.
    ///
    /// @param host empty if it has no place in the CRUSH map
    /// @param weight in the CRUSH map, in TiB
    /// @param address its public address, with a port; meaningless unless it is up
    /// @param everUp whether it has been in service at any time
    /// @param noout whether that flag is set for it, its host or the cluster
    record Osd(
            int id,
            String uuid,
            String host,
            double weight,
            String address,
            boolean up,
            boolean in,
            boolean everUp,
            boolean noout) {
        /// Returns whether Ceph places data on this OSD: it is `in` and has a positive CRUSH
        /// weight.
        boolean takesData() {
            return in && weight > 0;
        }
    }

    static OsdMap read(CephCli ceph) {
        var tree = ceph.read("osd tree", json -> json);
        return ceph.read("osd dump", dump -> parse(dump, tree));
    }

    static OsdMap parse(JsonNode dump, JsonNode tree) {
        var hosts = new HashSet<String>();
        var hostOf = new HashMap<Integer, String>();
        var weights = new HashMap<Integer, Double>();
        for (var node : tree.required("nodes")) {
            var name = node.required("name").asString();
            var type = node.required("type").asString();
            if (type.equals("host")) {
                hosts.add(name);
                node.path("children").forEach(child -> hostOf.put(child.asInt(), name));
            } else if (type.equals("osd")) {
                weights.put(node.required("id").asInt(), node.required("crush_weight").asDouble());
            }
        }
        var osds = new ArrayList<Osd>();
        for (var osd : dump.required("osds")) {
            int id = osd.required("osd").asInt();
            var host = hostOf.getOrDefault(id, "");
            osds.add(
                    new Osd(
                            id,
                            osd.required("uuid").asString(),
                            host,
                            weights.getOrDefault(id, 0.0),
                            osd.required("public_addr").asString(),
                            osd.required("up").asInt() == 1,
                            osd.required("in").asInt() == 1,
                            osd.required("up_from").asLong() > 0,
                            hasNoout(dump.path("flags_set"))
                                    || hasNoout(dump.path("crush_node_flags").path(host))
                                    || hasNoout(osd.path("state"))));
        }
        var copies = new HashMap<String, Integer>();
        for (var pool : dump.required("pools")) {
            copies.put(pool.required("pool_name").asString(), pool.required("size").asInt());
        }
        return new OsdMap(osds, hosts, copies);
    }

    private static boolean hasNoout(JsonNode flags) {
        return flags.valueStream().anyMatch(flag -> flag.asString().equals(NOOUT));
    }

    Optional<Osd> find(String uuid) {
        return osds.stream().filter(osd -> osd.uuid().equals(uuid)).findFirst();
    }

    List<Osd> on(Collection<String> members) {
        return osds.stream().filter(osd -> members.contains(osd.host())).toList();
    }

    List<Integer> idsOn(Collection<String> members) {
        return on(members).stream().map(Osd::id).toList();
    }

    /// Returns the OSDs on which Ceph places data, except those of the given members.
    List<Osd> takingDataWithout(Collection<String> members) {
        return osds.stream()
                .filter(osd -> osd.takesData() && !members.contains(osd.host()))
                .toList();
    }

    /// Returns the sorted names of the members, except the given ones, that have an OSD which is
    /// down but still assigned data.
    List<String> downWithout(Collection<String> members) {
        return hostsOf(takingDataWithout(members).stream().filter(osd -> !osd.up()).toList());
    }

    /// Returns the highest replica count of any Ceph pool; 0 without pools.
    int mostCopies() {
        return copies.values().stream().mapToInt(size -> size).max().orElse(0);
    }

    static List<String> hostsOf(List<Osd> osds) {
        return osds.stream().map(Osd::host).distinct().sorted().toList();
    }
}
