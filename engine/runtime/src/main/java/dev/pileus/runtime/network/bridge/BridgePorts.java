package dev.pileus.runtime.network.bridge;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// The ports of a bridge: its `bridge.external_interfaces`, and the NICs of instances.
final class BridgePorts {
    /// The file that lists the external interfaces, one on each line.
    private static final String RECORD = "ports";

    private static final Duration UNPLUGGING = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final HostFiles files;
    private final String bridge;
    private final BridgeFolder folder;
    private final HostCommand host;

    BridgePorts(HostFiles files, String bridge, BridgeFolder folder) {
        this.files = files;
        this.bridge = bridge;
        this.folder = folder;
        this.host = HostCommand.network(bridge);
    }

    /// Checks that the external interfaces exist; called before anything is stopped.
    void demandUsable(List<String> wanted) {
        for (var port : wanted) {
            if (!files.exists(NET + port)) {
                throw host.problem("the host has no interface \"%s\"".formatted(port));
            }
        }
    }

    /// Attaches the external interfaces. Detaches only those recorded as configured earlier, since
    /// instance NICs are ports of the bridge too.
    void set(List<String> wanted) {
        for (var port : external()) {
            if (!wanted.contains(port) && attached().contains(port)) {
                host.ip("link", "set", "dev", port, "nomaster");
            }
        }
        folder.write(RECORD, String.join("\n", wanted));
        wanted.forEach(port -> host.ip("link", "set", "dev", port, "master", bridge));
    }

    private List<String> external() {
        return folder.read(RECORD).lines().toList();
    }

    private List<String> attached() {
        return files.names(NET + bridge + "/brif");
    }

    /// Waits up to 10 seconds for veth ports to disappear. The kernel removes them some time after
    /// a container exits, and other members on this host may still be stopping containers.
    ///
    /// @return whether no port is left
    boolean awaitUnused() {
        long deadline = System.nanoTime() + UNPLUGGING.toNanos();
        while (attached().stream().anyMatch(port -> port.startsWith("veth"))
                && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return attached().isEmpty();
    }
}
