package dev.pileus.cloud.ceph;

import dev.pileus.base.PackagedText;
import java.util.List;

/// Lets an OSD find its disk at every start. A script looks for the disk with the OSD's label and
/// creates a device node that belongs to Ceph's user. udev does not know that node, and so does not
/// reset its owner.
final class OsdActivation {
    private static final String SCRIPT = "find-osd-disk.sh";

    private final CephFiles files;
    private final DaemonUnits units;

    OsdActivation(CephFiles files, DaemonUnits units) {
        this.files = files;
        this.units = units;
    }

    /// Installs the script that finds an OSD's disk, and makes the OSD's systemd unit run it as
    /// root before the daemon.
    void install(int id, OsdRecord record) {
        var script = files.state().resolve(SCRIPT);
        CephFiles.write(script, PackagedText.read(OsdActivation.class, SCRIPT), CephFiles.PUBLIC);
        var words =
                List.of(
                        script.toString(),
                        record.uuid(),
                        record.source(),
                        files.osdNode(record.uuid()).toString());
        units.extend(
                DaemonUnits.OSD,
                id,
                "[Service]\nExecStartPre=+/bin/sh " + ServiceUnit.commandLine(words) + "\n");
    }

    void uninstall() {
        CephFiles.delete(files.state().resolve(SCRIPT));
    }
}
