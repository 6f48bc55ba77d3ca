package dev.pileus.cloud.ceph;

import dev.pileus.api.Json;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Moves the data off a member's OSDs, and deletes its daemons from Ceph's maps.
final class CephDecommission {
    private final CephCli ceph;
    private final String member;
    private final List<String> leaving;

    /// The Ceph `config-key` under which a drain saves the CRUSH weights that it has set to zero,
    /// so that it can be cancelled.
    private final String weightsKey;

    CephDecommission(CephCli ceph, String member) {
        this.ceph = ceph;
        this.member = CephNames.member(member);
        this.leaving = List.of(member);
        this.weightsKey = "pileus/drain/1/" + member;
    }

    List<Notice> check() {
        return check(OsdMap.read(ceph));
    }

    private List<Notice> check(OsdMap map) {
        var found = new ArrayList<>(CephRemovalRules.monitors(member, MonitorMap.read(ceph)));
        var hosts = CephRemovalRules.hosts(member, map);
        found.addAll(hosts);
        if (map.on(leaving).stream().noneMatch(OsdMap.Osd::everUp)) {
            return found;
        }
        if (!ManagerMap.read(ceph).available()) {
            found.add(Notice.error("ceph.manager.none"));
            return found;
        }
        var summary = CephSummary.read(ceph);
        found.addAll(CephRemovalRules.data(summary));
        if (!Notice.anyError(hosts)) {
            found.addAll(CephRemovalRules.space(member, map, OsdUsage.read(ceph), summary.data()));
        }
        return found;
    }

    /// Begins or continues moving the data off the member's OSDs, and returns the number of
    /// placement groups left. Sets their CRUSH weights to zero besides marking them out; otherwise
    /// the data would move a second time when the OSDs are purged.
    int drain() {
        var map = OsdMap.read(ceph);
        var own = map.on(leaving);
        if (own.isEmpty()) {
            return 0;
        }
        var ids = map.idsOn(leaving);
        if (own.stream().anyMatch(osd -> osd.in() || osd.weight() > 0)) {
            refuseOnError(check(map));
            var weights = savedWeights();
            own.stream()
                    .filter(osd -> osd.weight() > 0)
                    .forEach(osd ->
                            weights.put(
                                    osd.uuid(), String.format(Locale.ROOT, "%.5f", osd.weight())));
            ceph.run("config-key", "set", weightsKey, Json.mapper().writeValueAsString(weights));
            ceph.run("osd", "crush", "reweight-subtree", member, "0");
            ceph.run("osd out", ids);
        } else {
            refuseOnError(CephRemovalRules.hosts(member, map));
        }
        if (ceph.attempt("osd safe-to-destroy", ids).succeeded()) {
            return 0;
        }
        var groups = OsdUsage.read(ceph).placementGroups();
        return Math.max(1, ids.stream().mapToInt(id -> groups.getOrDefault(id, 0)).sum());
    }

    void cancelDrain() {
        var weights = savedWeights();
        for (var osd : OsdMap.read(ceph).on(leaving)) {
            var weight = weights.get(osd.uuid());
            if (weight != null) {
                ceph.run("osd", "crush", "reweight", "osd." + osd.id(), weight);
                ceph.run("osd", "in", String.valueOf(osd.id()));
            }
        }
        ceph.run("config-key", "rm", weightsKey);
    }

    /// Deletes the member's daemons and their keys from Ceph, making all checks before the first
    /// change. Removes the monitor last, since that starts an election.
    void purge() {
        var monitors = MonitorMap.read(ceph);
        var managers = ManagerMap.read(ceph);
        var map = OsdMap.read(ceph);
        var server = CephNames.metadataServer(member);
        refuseOnError(CephRemovalRules.monitors(member, monitors));
        if (managers.has(member) && !managers.remainsWithout(leaving, monitors)) {
            throw CloudException.of("ceph.stop.manager");
        }
        var fileSystems = FileSystemMap.read(ceph);
        if (!fileSystems.fileSystems().isEmpty() && fileSystems.servers().equals(Set.of(server))) {
            throw CloudException.of("ceph.removal.lastServer", member);
        }
        purgeOsds(map);
        ceph.run("config", "rm", "osd/host:" + member, "osd_memory_target");
        ceph.run("config-key", "rm", weightsKey);

        // Deletes the keys of the metadata server and manager first, so that they cannot rejoin
        // after the failover.
        ceph.run("auth", "rm", "mds." + server);
        ceph.run("auth", "rm", "mgr." + member);
        if (fileSystems.servers().contains(server)) {
            ceph.run("mds", "fail", server);
        }
        if (managers.has(member)) {
            ceph.run("mgr", "fail", member);
        }
        if (monitors.has(member)) {
            ceph.run("mon", "rm", member);
        }
    }

    private void purgeOsds(OsdMap map) {
        var ids = map.idsOn(leaving);
        if (!ids.isEmpty()) {
            var answer = ceph.attempt("osd safe-to-destroy", ids);
            if (!answer.succeeded()) {
                throw CloudException.of(
                        "ceph.removal.unsafe", member, CephStopCheck.reason(answer));
            }
            // Uses `osd stop`, which ends the daemons; after `osd down` they would report back at
            // once.
            ceph.run("osd stop", ids);
            ids.forEach(id -> ceph.run("osd", "purge", "osd." + id, "--yes-i-really-mean-it"));
        }
        if (map.hosts().contains(member)) {
            ceph.run("osd", "unset-group", "noout", member);
            ceph.run("osd", "crush", "rm", member);
        }
    }

    /// Returns the CRUSH weights that a drain has saved, by OSD UUID; empty if no drain has begun.
    private Map<String, String> savedWeights() {
        var weights = new TreeMap<String, String>();
        var saved =
                ceph.read(
                        "config-key dump " + weightsKey,
                        json -> json.path(weightsKey).asString("{}"));
        CephCli.parse("config-key dump", saved, JsonNode::properties)
                .forEach(entry -> weights.put(entry.getKey(), entry.getValue().asString()));
        return weights;
    }

    private static void refuseOnError(List<Notice> notices) {
        for (var notice : notices) {
            if (notice.isError()) {
                throw new CloudException(notice);
            }
        }
    }
}
