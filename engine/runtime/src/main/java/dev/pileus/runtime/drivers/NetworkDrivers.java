package dev.pileus.runtime.drivers;

import dev.pileus.domain.networks.NetworkDriver;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.bridge.BridgeDriver;
import dev.pileus.runtime.network.macvlan.MacvlanDriver;
import dev.pileus.runtime.network.physical.PhysicalDriver;
import java.nio.file.Path;
import java.util.List;

/// The registry of network drivers.
public final class NetworkDrivers {
    private NetworkDrivers() {}

    /// Returns all drivers of one member.
    ///
    /// @param stateDir the member's state directory
    public static List<NetworkDriver> all(HostFiles files, Path stateDir) {
        return List.of(
                new BridgeDriver(files, stateDir),
                new MacvlanDriver(files),
                new PhysicalDriver(files));
    }
}
