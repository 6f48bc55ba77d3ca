package dev.pileus.runtime.network.bridge;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.api.ApiException;
import dev.pileus.base.Retry;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import dev.pileus.runtime.network.ParentInterface;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The ports of a bridge: its `bridge.external_interfaces`, and the NICs of instances.
final class BridgePorts {
    private static final Logger LOG = LoggerFactory.getLogger(BridgePorts.class);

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

    /// Rejects with 400 an external interface that is missing, or that the host uses otherwise.
    void requireUsable(List<String> wanted) {
        for (var name : wanted) {
            var port = new ParentInterface(files, bridge, name);
            if (name.equals(bridge) || port.isBridge()) {
                throw port.refused("bridge \"%s\" cannot be an external interface".formatted(name));
            }
            if (!attached().contains(name)) {
                port.requireUnused();
            }
        }
    }

    /// Rejects with 400 an external interface that is missing. One that has addresses is accepted,
    /// since earlier releases stored such interfaces.
    void requirePresent(List<String> wanted) {
        wanted.forEach(name -> new ParentInterface(files, bridge, name).requirePresent());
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
        wanted.forEach(port -> host.ip("link", "set", "dev", port, "master", bridge, "up"));
    }

    private List<String> external() {
        return folder.read(RECORD).lines().toList();
    }

    private List<String> attached() {
        return files.names(NET + bridge + "/brif");
    }

    /// Returns the ports that are not external interfaces.
    private List<String> ofInstances() {
        var external = external();
        return attached().stream().filter(port -> !external.contains(port)).toList();
    }

    /// Lets the instances' ports receive their own packets, so that an instance reaches itself
    /// through a forward where the kernel filters bridged traffic.
    void enableHairpin() {
        for (var port : ofInstances()) {
            try {
                if (!files.flag(NET + port + "/brport/hairpin_mode")) {
                    host.ip("link", "set", "dev", port, "type", "bridge_slave", "hairpin", "on");
                }
            } catch (ApiException e) {
                // Only logs the failure to enable hairpin mode, since the instance may have stopped
                // meanwhile.
                LOG.debug("No hairpin mode on {}: {}", port, e.text());
            }
        }
    }

    /// Waits up to 10 seconds for veth ports to disappear. The kernel removes them some time after
    /// a container exits, and other members on this host may still be stopping containers.
    ///
    /// @return whether only external interfaces are left
    boolean awaitUnused() {
        Retry.every(POLL_INTERVAL)
                .within(UNPLUGGING)
                .uninterruptibly()
                .until(() -> ofInstances().stream().noneMatch(port -> port.startsWith("veth")));
        return ofInstances().isEmpty();
    }
}
