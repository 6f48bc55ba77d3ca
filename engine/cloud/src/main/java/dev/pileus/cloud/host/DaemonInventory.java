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

/// What the local daemon says of itself.
///
/// @param drivers the storage drivers that it supports; empty if it does not say
/// @param snap whether it is LXD's snap, which brings its own programs
record DaemonInventory(Daemon daemon, List<String> drivers, boolean snap) {
    /// Lets systemd start a daemon that is activated by its socket.
    private static final Timeouts TIMEOUTS = Timeouts.DEFAULT.patient(Duration.ofMinutes(1));

    /// @throws CloudException if the daemon does not answer every question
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

    /// Leaves out a cluster's volumes: a member joins nothing, and its pools may be pending.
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
