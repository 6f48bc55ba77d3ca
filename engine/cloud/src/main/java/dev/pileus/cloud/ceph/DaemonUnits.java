package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import dev.pileus.cloud.os.Systemd;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Runs Ceph's daemons through the distribution's systemd units.
final class DaemonUnits {
    static final String MON = "mon";
    static final String MGR = "mgr";
    static final String MDS = "mds";
    static final String OSD = "osd";

    /// The kinds of Ceph daemon, in the order in which they are stopped.
    static final List<String> KINDS = List.of(MDS, OSD, MGR, MON);

    private final Programs programs;
    private final Systemd systemd;
    private final CephFiles files;

    DaemonUnits(Programs programs, CephFiles files) {
        this.programs = programs;
        this.systemd = new Systemd(programs);
        this.files = files;
    }

    /// Gives a daemon's directory to Ceph's user, without following links.
    void handOver(Path directory) {
        programs.output("chown", "-R", "-h", "ceph:ceph", directory.toString());
    }

    /// Starts a daemon now and at every boot, and waits until Ceph reports it.
    ///
    /// @throws CloudException as soon as systemd has given up on it
    void start(String kind, Object id, BooleanSupplier isUp) {
        var unit = name(kind, id);
        programs.output("systemctl", "enable", "ceph.target", "ceph-" + kind + ".target");
        systemd.enable(unit);
        var failed = Notice.error("ceph.unit.failed", unit);
        Polling.until(
                () -> {
                    if (programs.run("systemctl", "is-failed", "--quiet", unit).succeeded()) {
                        throw new CloudException(failed);
                    }
                    return isUp.getAsBoolean();
                },
                failed);
    }

    /// Adds settings to the unit of one daemon.
    void extend(String kind, Object id, String settings) {
        CephFiles.write(dropIns(kind, id).resolve("pileus.conf"), settings, CephFiles.PUBLIC);
        systemd.reload();
    }

    /// Stops a daemon for good, and keeps its directory.
    void stop(String kind, Object id) {
        systemd.disable(name(kind, id));
        programs.run("systemctl", "reset-failed", name(kind, id));
        CephFiles.delete(dropIns(kind, id));
    }

    /// Stops a daemon for good, and deletes its directory.
    void delete(String kind, Object id) {
        stop(kind, id);
        CephFiles.delete(files.daemon(kind, id));
    }

    /// Disables Debian's `ceph-mon.service`, which would compete with `ceph-mon@` for the store of
    /// the monitor that is named after the host. Other distributions lack it.
    void disableUnnamedMonitor() {
        programs.run("systemctl", "disable", "--now", "ceph-mon.service");
    }

    private Path dropIns(String kind, Object id) {
        return files.unit(name(kind, id) + ".d");
    }

    private static String name(String kind, Object id) {
        return "ceph-" + kind + "@" + id + ".service";
    }
}
