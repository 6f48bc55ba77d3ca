package dev.pileus.model.join;

import dev.pileus.api.HostDevices;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.InterfaceChecks;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.check.KeyChoice;
import dev.pileus.model.join.check.PoolSetup;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.List;

/// The comparison of a standalone server with the cluster: its version, address, disks and
/// interfaces.
///
/// @param address at which it will join; empty if none is known
public record ServerReview(
        ServerSurvey server,
        KeyChoice keys,
        String address,
        List<PoolSetup> pools,
        List<JoinCheck> checks) {

    /// Returns the disks to offer as the source of a pool.
    public List<HostDevices.Disk> disks() {
        return server.devices().orElse(HostDevices.NONE).storage().disks().stream()
                .filter(disk -> !disk.mounted() && !disk.readOnly())
                .filter(disk -> server.host().at(disk.path()).content() != HostView.Content.BUSY)
                .toList();
    }

    /// Returns the interfaces to offer as the parent of a network.
    public List<String> interfaces() {
        return InterfaceChecks.offered(server);
    }
}
