package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks whether the Ceph daemons of some members can be stopped safely, and reports the
/// obstacles.
final class CephStopCheck {
    private final CephCli ceph;
    private final Predicate<InetSocketAddress> accepts;

    /// Creates a check that queries Ceph and probes the ports of its daemons.
    ///
    /// @param accepts tells whether a daemon's port accepts a connection
    CephStopCheck(CephCli ceph, Predicate<InetSocketAddress> accepts) {
        this.ceph = ceph;
        this.accepts = accepts;
    }

    /// Returns the reasons why the members' Ceph daemons cannot be stopped now. A Ceph query that
    /// fails or times out counts as a reason too.
    List<Notice> obstacles(List<String> members) {
        var found = new ArrayList<Notice>();
        try {
            var monitors = MonitorMap.read(ceph);
            var osds = OsdMap.read(ceph);
            var managers = ManagerMap.read(ceph);
            var withMonitor = members.stream().filter(monitors::has).toList();
            var ids = osds.idsOn(members);
            if (!withMonitor.isEmpty()) {
                refusal("mon", withMonitor)
                        .ifPresent(_ -> found.add(Notice.error("ceph.stop.quorum")));
            }
            if (members.stream().anyMatch(managers::has)
                    && !managers.remainsWithout(members, monitors)) {
                found.add(Notice.error("ceph.stop.manager"));
            }
            if (!members.isEmpty()) {
                refusal("mds", members.stream().map(CephNames::metadataServer).toList())
                        .ifPresent(why -> found.add(Notice.error("ceph.stop.metadata", why)));
            }
            if (!ids.isEmpty()) {
                osdObstacle(osds, managers, members).ifPresent(found::add);
            }
            if (found.isEmpty() && !(withMonitor.isEmpty() && ids.isEmpty())) {
                unnoticedFailure(monitors, osds, members)
                        .ifPresent(
                                member -> found.add(Notice.error("ceph.stop.unreachable", member)));
            }
        } catch (CloudException e) {
            found.add(e.notice());
        }
        return found;
    }

    /// Returns why the members' OSDs cannot be stopped. Refuses without running `ok-to-stop` while
    /// another member's OSD is down, since the manager answers from statistics that are some
    /// seconds older than the OSD map.
    private Optional<Notice> osdObstacle(OsdMap osds, ManagerMap managers, List<String> members) {
        var down = osds.downWithout(members);
        if (!down.isEmpty()) {
            return Optional.of(Notice.error("ceph.osds.down", String.join(", ", down)));
        }
        if (!managers.available()) {
            return Optional.of(Notice.error("ceph.manager.none"));
        }
        return refusal("osd", osds.idsOn(members)).map(why -> Notice.error("ceph.stop.data", why));
    }

    /// Returns a member, other than those to be stopped, whose monitor or OSD is up according to
    /// Ceph but accepts no connection. Ceph itself takes 20 seconds or more to notice a dead
    /// server.
    private Optional<String> unnoticedFailure(
            MonitorMap monitors, OsdMap osds, List<String> members) {
        return Stream.concat(
                        monitors.without(members).stream()
                                .filter(MonitorMap.Monitor::inQuorum)
                                .map(monitor -> Map.entry(monitor.name(), monitor.address())),
                        osds.takingDataWithout(members).stream()
                                .filter(OsdMap.Osd::up)
                                .map(osd -> Map.entry(osd.host(), osd.address())))
                .filter(daemon -> !accepts.test(CephNames.socket(daemon.getValue())))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// Runs `ceph KIND ok-to-stop` and returns Ceph's reason for refusing; empty if the daemons may
    /// be stopped.
    private Optional<String> refusal(String kind, List<?> daemons) {
        var answer = ceph.attempt(kind + " ok-to-stop", daemons);
        return answer.succeeded() ? Optional.empty() : Optional.of(reason(answer));
    }

    /// Returns the last line of a failed `ceph` command's error output, without a prefix such as
    /// `Error EBUSY:`.
    static String reason(Programs.Result answer) {
        var lines = answer.errors().strip().lines().toList();
        return lines.isEmpty()
                ? answer.command()
                : lines.getLast().replaceFirst("^Error E\\w+: ", "");
    }
}
