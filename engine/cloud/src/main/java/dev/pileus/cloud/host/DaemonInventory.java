package dev.pileus.cloud.host;

import dev.pileus.api.Network;
import dev.pileus.api.Server.ServerEnvironment.StorageDriver;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.HostReport.Daemon;
import dev.pileus.cloud.Notice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The state of this computer's daemon (Pileus engine, Incus or LXD) as its API reports it:
/// product, cluster membership, existing resources and storage drivers.
///
/// @param drivers the storage drivers that it supports; empty if it does not say
/// @param snap whether it is LXD's snap, which brings its own programs
record DaemonInventory(Daemon daemon, List<String> drivers, boolean snap) {
    /// The timeouts of requests to the local daemon; long enough for systemd to start a
    /// socket-activated daemon.
    private static final Timeouts TIMEOUTS = Timeouts.DEFAULT.patient(Duration.ofMinutes(1));

    /// Queries the local daemon through its unix socket.
    ///
    /// @throws CloudException if any request fails, or the daemon does not trust this client
    static DaemonInventory read(Path socket) {
        try (var client = ServerClient.open(ClientSettings.unix(socket).with(TIMEOUTS))) {
            var server = client.server().get();
            if (!server.isTrusted()) {
                throw CloudException.of("host.daemon.untrusted", socket.toString());
            }
            var environment = server.environment();
            var clustered = environment.serverClustered();
            return new DaemonInventory(
                    new Daemon(
                            server.product(),
                            environment.serverVersion(),
                            clustered ? environment.serverName() : "",
                            environment.certificateFingerprint(),
                            server.config().getOrDefault("core.https_address", ""),
                            holdings(client, clustered)),
                    environment.storageSupportedDrivers().stream()
                            .map(StorageDriver::name)
                            .toList(),
                    socket.startsWith("/var/snap"));
        } catch (ClientException e) {
            throw new CloudException(
                    Notice.error("host.daemon.silent", socket.toString(), e.reason()), e);
        }
    }

    /// Lists the daemon's instances, pools, custom volumes and managed networks, which a join would
    /// erase or collide with. Skips the volumes on a cluster member: it will not join, and its
    /// pools may be pending.
    private static List<String> holdings(ServerApi api, boolean clustered) {
        var holdings = new ArrayList<String>();
        for (var instance : api.instances().list()) {
            holdings.add("instance " + qualified(instance.project(), instance.name()));
        }
        for (var pool : api.storagePools().list()) {
            holdings.add("storage pool " + pool.name());
            if (!clustered) {
                for (var volume : api.volumes().listAll(pool.name())) {
                    var name = pool.name() + "/" + volume.name();
                    holdings.add("volume " + qualified(volume.project(), name));
                }
            }
        }
        api.networks().listAll().stream()
                .filter(Network::managed)
                .forEach(one -> holdings.add("network " + qualified(one.project(), one.name())));
        return holdings;
    }

    private static String qualified(String project, String name) {
        return project.isEmpty() || project.equals("default")
                ? name
                : "%s (project %s)".formatted(name, project);
    }

    boolean refuses(String driver) {
        return !drivers.isEmpty() && !drivers.contains(driver);
    }
}
