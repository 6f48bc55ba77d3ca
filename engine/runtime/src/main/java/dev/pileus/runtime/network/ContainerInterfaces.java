package dev.pileus.runtime.network;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.ContainerSpec.Nic.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds and removes the network interfaces of running containers with the host's `ip`.
public final class ContainerInterfaces {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerInterfaces.class);

    private final PhysicalNics physical = new PhysicalNics();

    /// Creates a NIC in a process's network namespace, attaches it to its parent and brings it up.
    ///
    /// @throws ApiException 500 if `ip` fails
    public void connect(String handle, long process, ContainerSpec.Nic nic) {
        var host = host(nic);
        switch (nic.kind()) {
            case BRIDGED, POINT_TO_POINT -> pair(process, nic, host);
            case MACVLAN -> macvlan(process, nic, host);
            case PHYSICAL -> physical.add(handle, process, nic, properties(process, nic));
        }
    }

    /// Tracks a physical NIC that the container has already.
    public void trackPhysical(String handle, long process, ContainerSpec.Nic nic) {
        physical.track(handle, process, nic);
    }

    /// Returns the physical NICs of a stopped container to the host.
    public void releasePhysical(String handle) {
        physical.release(handle);
    }

    private static void pair(long process, ContainerSpec.Nic nic, HostCommand host) {
        var words = new ArrayList<>(List.of("link", "add", "name", nic.hostName()));
        words.addAll(mtu(nic));
        Collections.addAll(words, "type", "veth", "peer", "name", nic.name());
        words.addAll(properties(process, nic));
        host.ip(words.toArray(String[]::new));
        try {
            if (nic.kind() == Kind.BRIDGED) {
                host.ip("link", "set", "dev", nic.hostName(), "master", nic.parent());
            }
            host.ip("link", "set", "dev", nic.hostName(), "up");
            switchOn(process, nic, host);
        } catch (ApiException e) {
            attempt(() -> host.ip("link", "delete", "dev", nic.hostName()));
            throw e;
        }
    }

    private static void macvlan(long process, ContainerSpec.Nic nic, HostCommand host) {
        var words =
                new ArrayList<>(List.of("link", "add", "link", nic.parent(), "name", nic.name()));
        words.addAll(properties(process, nic));
        Collections.addAll(words, "type", "macvlan", "mode", "bridge");
        host.ip(words.toArray(String[]::new));
        try {
            switchOn(process, nic, host);
        } catch (ApiException e) {
            attempt(() -> inside(process, host, "link", "delete", "dev", nic.name()));
            throw e;
        }
    }

    private static void switchOn(long process, ContainerSpec.Nic nic, HostCommand host) {
        inside(process, host, "link", "set", "dev", nic.name(), "up");
    }

    private static List<String> properties(long process, ContainerSpec.Nic nic) {
        var words = new ArrayList<String>();
        if (!nic.hardwareAddress().isEmpty()) {
            Collections.addAll(words, "address", nic.hardwareAddress());
        }
        words.addAll(mtu(nic));
        Collections.addAll(words, "netns", Long.toString(process));
        return words;
    }

    private static List<String> mtu(ContainerSpec.Nic nic) {
        return nic.mtu() == 0 ? List.of() : List.of("mtu", Integer.toString(nic.mtu()));
    }

    /// Deletes a NIC, or returns a physical one to the host; does nothing if it is already gone.
    ///
    /// @throws ApiException 500 if `ip` fails
    public void disconnect(String handle, long process, ContainerSpec.Nic nic) {
        if (physical.remove(handle, nic.name())) {
            return;
        }
        var host = host(nic);
        switch (nic.kind()) {
            case BRIDGED, POINT_TO_POINT -> {
                // Deletes the host end of the veth pair, unless a bridge has taken its name since
                // it disappeared.
                if (!Files.exists(Path.of("/sys/class/net", nic.hostName(), "bridge"))) {
                    unlessGone(() -> host.ip("link", "delete", "dev", nic.hostName()));
                }
            }
            case MACVLAN ->
                    unlessGone(() -> inside(process, host, "link", "delete", "dev", nic.name()));
            case PHYSICAL -> {}
        }
    }

    private static void unlessGone(Runnable deletion) {
        try {
            deletion.run();
        } catch (ApiException e) {
            if (!e.text().contains("Cannot find device")) {
                throw e;
            }
        }
    }

    /// Runs the host's `ip` in the network namespace of a process.
    private static String inside(long process, HostCommand host, String... arguments) {
        return host.ipIn(Path.of("/proc", Long.toString(process), "ns", "net"), arguments);
    }

    private static void attempt(Runnable undo) {
        try {
            undo.run();
        } catch (ApiException e) {
            LOG.debug("Nothing to undo: {}", e.text());
        }
    }

    private static HostCommand host(ContainerSpec.Nic nic) {
        return new HostCommand("Interface \"%s\"".formatted(nic.name()));
    }
}
