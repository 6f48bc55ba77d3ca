package dev.pileus.server;

import dev.pileus.runtime.posix.Descriptor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports to systemd for a unit of `Type=notify`; see `sd_notify(3)`.
final class SystemdNotify {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotify.class);

    private SystemdNotify() {}

    /// Reports that this process has started, if its environment asks for that. Only logs a
    /// failure, since the variable may be inherited from another service.
    static void ready(Map<String, String> environment) {
        var name = environment.getOrDefault("NOTIFY_SOCKET", "");
        if (name.isEmpty()) {
            return;
        }
        try (var socket = Descriptor.unixDatagramSocket(name)) {
            socket.writeSome(StandardCharsets.UTF_8.encode("READY=1"));
        } catch (IOException e) {
            LOG.warn("Cannot notify systemd at {}: {}", name, e.getMessage());
        }
    }
}
