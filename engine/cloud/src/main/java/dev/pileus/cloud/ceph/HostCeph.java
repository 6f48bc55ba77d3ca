package dev.pileus.cloud.ceph;

import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.os.Programs;
import java.util.List;

/// Ceph's files and daemons on this computer.

public final class HostCeph implements CephSetup {
    private final Programs programs;

    /// @param serveCommand the words that start `cloud serve`, the first an absolute path
    public HostCeph(Programs programs, List<String> serveCommand) {
        this.programs = programs;
    }

    /// Rewrites `mon_host` if the monitors have changed. Logs a failure instead of throwing it.
    public void refreshMonitors() {
        configure(new CephCommands(programs).access());
    }

    @Override
    public CephAccess bootstrap(
            String fsid, String member, String address, CloudSpec.Ceph settings) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void configure(CephAccess access) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void addControlDaemons(String member, String address) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void addOsd(String member, DiskChoice disk, String device) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ServiceAddress startService(String address) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void remove(String member) {
        throw new UnsupportedOperationException();
    }
}
