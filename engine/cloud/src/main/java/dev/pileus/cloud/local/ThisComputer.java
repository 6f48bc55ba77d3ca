package dev.pileus.cloud.local;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.ceph.CephCommands;
import dev.pileus.cloud.ceph.HostCeph;
import dev.pileus.cloud.daemon.ApiDaemon;
import dev.pileus.cloud.host.LinuxHost;
import dev.pileus.cloud.os.InstalledPrograms;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/// The server on which this process runs.
public final class ThisComputer implements CloudHost {
    private final ServerClient client;
    private final HostSetup host;
    private final DaemonSetup daemon;
    private final HostCeph ceph;
    private final CephAdmin cephAdmin;

    /// Creates the set-up operations for this server's host, daemon and Ceph, without contacting
    /// the daemon yet.
    ///
    /// @param socket the daemon's unix socket
    /// @param serveCommand the command line with which systemd starts `cloud serve` for that daemon
    public ThisComputer(Path socket, List<String> serveCommand, InstantSource time) {
        var programs = new InstalledPrograms();
        client = ServerClient.open(ClientSettings.unix(socket));
        host = LinuxHost.of(socket, programs, time);
        daemon = new ApiDaemon(client);
        ceph = new HostCeph(programs, serveCommand);
        cephAdmin = new CephCommands(programs);
    }

    /// Returns the daemon's REST API.
    public ServerApi api() {
        return client;
    }

    @Override
    public HostSetup host() {
        return host;
    }

    @Override
    public DaemonSetup daemon() {
        return daemon;
    }

    @Override
    public HostCeph ceph() {
        return ceph;
    }

    @Override
    public CephAdmin cephAdmin() {
        return cephAdmin;
    }

    @Override
    public void close() {
        host.stopListening();
        client.close();
    }
}
