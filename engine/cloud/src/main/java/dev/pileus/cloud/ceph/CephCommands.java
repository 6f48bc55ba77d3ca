package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup.CephAccess;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Administers the Ceph cluster that this computer is a client of. Thread-safe.
public final class CephCommands implements CephAdmin {
    private final CephCli ceph;
    private final CephCli patient;
    private final ClientConfiguration client;
    private final CephPools pools;
    private final CephStopCheck stopCheck;

    public CephCommands(Programs programs) {
        this(programs, new CephFiles(Path.of("/")), Polling::accepts);
    }

    CephCommands(Programs programs, CephFiles files, Predicate<InetSocketAddress> accepts) {
        this.ceph = new CephCli(programs, CephCli.PROMPT);
        this.client = new ClientConfiguration(files);
        this.patient = new CephCli(programs, CephCli.PATIENT);
        this.pools = new CephPools(programs, patient);
        this.stopCheck = new CephStopCheck(ceph, accepts);
    }

    @Override
    public CephAccess access() {
        return client.access(ceph);
    }

    @Override
    public CephStatus status() {
        var summary = CephSummary.read(ceph);
        var monitors = MonitorMap.read(ceph);
        var map = OsdMap.read(ceph);
        var names = new TreeSet<>(map.hosts());
        monitors.monitors().forEach(monitor -> names.add(monitor.name()));
        return new CephStatus(
                summary.health(),
                summary.checks(),
                names.stream().map(name -> member(name, monitors, map)).toList(),
                map.copies().values().stream().mapToInt(size -> size).min().orElse(0),
                summary.used(),
                summary.capacity());
    }

    private static CephStatus.Member member(String name, MonitorMap monitors, OsdMap map) {
        var osds = map.on(List.of(name));
        return new CephStatus.Member(
                name,
                monitors.has(name),
                monitors.inQuorum(name),
                osds.size(),
                (int) osds.stream().filter(OsdMap.Osd::up).count(),
                osds.stream().anyMatch(OsdMap.Osd::noout));
    }

    @Override
    public void ensurePools(boolean cephfs) {
        // Reads the monitor map first to fail within half a minute if no monitor answers; the pool
        // commands wait longer.
        MonitorMap.read(ceph);
        pools.ensure(cephfs);
    }

    @Override
    public List<Notice> obstaclesToStop(List<String> members) {
        return stopCheck.obstacles(members.stream().map(CephNames::member).toList());
    }

    @Override
    public void setNoout(String member, boolean noout) {
        if (OsdMap.read(ceph).hosts().contains(CephNames.member(member))) {
            ceph.run("osd", noout ? "set-group" : "unset-group", "noout", member);
        }
    }

    @Override
    public List<Notice> checkRemoval(String member) {
        return new CephDecommission(ceph, member).check();
    }

    @Override
    public int drain(String member) {
        return new CephDecommission(patient, member).drain();
    }

    @Override
    public void cancelDrain(String member) {
        new CephDecommission(patient, member).cancelDrain();
    }

    @Override
    public void purge(String member) {
        new CephDecommission(patient, member).purge();
    }
}
