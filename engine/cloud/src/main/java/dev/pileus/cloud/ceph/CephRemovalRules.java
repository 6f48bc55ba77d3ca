package dev.pileus.cloud.ceph;

import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Decides from Ceph's maps whether a member can be removed from Ceph. Runs no commands.
final class CephRemovalRules {
    /// The used fraction of an OSD's capacity at which Ceph reports it as nearly full.
    private static final double USABLE = 0.85;

    private static final double GIB = 1L << 30;

    private CephRemovalRules() {}

    /// Checks that Ceph's monitors keep a quorum without the monitor of the member to be removed.
    static List<Notice> monitors(String member, MonitorMap map) {
        if (!map.has(member)) {
            return List.of();
        }
        var others = map.without(List.of(member));
        if (others.isEmpty()) {
            return List.of(Notice.error("ceph.removal.lastMonitor", member));
        }
        long working = others.stream().filter(MonitorMap.Monitor::inQuorum).count();
        return 2 * working > others.size()
                ? List.of()
                : List.of(Notice.error("ceph.removal.quorum", member));
    }

    /// Checks that enough members with working OSDs remain for all copies of the data once the
    /// given member is removed.
    static List<Notice> hosts(String member, OsdMap map) {
        var leaving = List.of(member);
        var own = map.on(leaving);
        var found = new ArrayList<Notice>();
        if (own.stream().noneMatch(OsdMap.Osd::everUp)) {
            return found;
        }
        int left = OsdMap.hostsOf(map.takingDataWithout(leaving)).size();
        if (left < map.mostCopies()) {
            found.add(Notice.error("ceph.removal.hosts", member, map.mostCopies(), left));
        }
        var down = map.downWithout(leaving);
        if (!down.isEmpty()) {
            found.add(Notice.error("ceph.osds.down", String.join(", ", down)));
        }
        if (own.stream().anyMatch(osd -> osd.everUp() && !osd.up())) {
            found.add(Notice.warning("ceph.removal.dead", member));
        }
        return found;
    }

    /// Checks that all placement groups are readable, so that their data can be copied off a
    /// member. Degraded ones give only a warning.
    static List<Notice> data(CephSummary summary) {
        int damaged =
                summary.count(
                        "down",
                        "incomplete",
                        "stale",
                        "unknown",
                        "inconsistent",
                        "recovery_unfound",
                        "backfill_unfound");
        if (damaged > 0) {
            return List.of(Notice.error("ceph.removal.damaged", damaged));
        }
        int degraded = summary.count("degraded", "undersized");
        return degraded > 0
                ? List.of(Notice.warning("ceph.removal.degraded", degraded))
                : List.of();
    }

    /// Checks that all copies of Ceph's data fit on the members that remain after a removal. A
    /// member holds at most one copy of each object, so its space beyond the size of one copy does
    /// not help.
    ///
    /// @param data the bytes in one copy of all objects
    static List<Notice> space(String member, OsdMap map, OsdUsage usage, long data) {
        var capacities = new HashMap<String, Long>();
        for (var osd : map.takingDataWithout(List.of(member))) {
            long capacity = usage.capacities().getOrDefault(osd.id(), 0L);
            if (capacity == 0) {
                // Refuses the removal while an OSD's capacity is unknown, as when a Ceph manager
                // has just taken over and has not heard from all OSDs.
                return List.of(Notice.error("ceph.removal.unmeasured", osd.host()));
            }
            capacities.merge(osd.host(), capacity, Long::sum);
        }
        long room =
                capacities.values().stream()
                        .mapToLong(bytes -> Math.min(data, (long) (bytes * USABLE)))
                        .sum();
        long needed = data * map.mostCopies();
        return room >= needed
                ? List.of()
                : List.of(Notice.error("ceph.removal.space", member, needed / GIB, room / GIB));
    }
}
