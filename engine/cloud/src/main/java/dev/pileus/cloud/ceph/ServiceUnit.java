package dev.pileus.cloud.ceph;

import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import dev.pileus.cloud.os.Systemd;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// The systemd unit of `cloud serve`.
final class ServiceUnit {
    private static final String NAME = "pileus-cloud.service";

    private final Programs programs;
    private final Systemd systemd;
    private final Path file;
    private final List<String> command;

    ServiceUnit(Programs programs, CephFiles files, List<String> command) {
        this.programs = programs;
        this.systemd = new Systemd(programs);
        this.file = files.unit(NAME);
        this.command = List.copyOf(command);
    }

    /// Starts the service now and at every boot, and waits until it accepts connections.
    void start(InetSocketAddress address) {
        boolean changed = CephFiles.write(file, text(), CephFiles.PUBLIC);
        systemd.reload();
        if (changed) {
            programs.output("systemctl", "try-restart", NAME);
        }
        systemd.enable(NAME);
        Polling.until(() -> Polling.accepts(address), Notice.error("ceph.unit.failed", NAME));
    }

    /// Deletes the unit. Stops it a few seconds later, since it may be serving this very call.
    void remove() {
        if (Files.notExists(file)) {
            return;
        }
        programs.output("systemctl", "disable", NAME);
        programs.output(
                "systemd-run",
                "--collect",
                "--on-active=5",
                "--timer-property=AccuracySec=1",
                "systemctl",
                "stop",
                NAME);
        CephFiles.delete(file);
        systemd.reload();
    }

    private String text() {
        return """
        [Unit]
        Description=Pileus: Ceph administration for the cluster's clients
        Wants=network-online.target
        After=network-online.target
        StartLimitIntervalSec=0

        [Service]
        ExecStart=%s
        SuccessExitStatus=143
        Restart=on-failure
        RestartSec=5

        [Install]
        WantedBy=multi-user.target
        """
                .formatted(commandLine(command));
    }

    /// Quotes words so that systemd neither splits nor expands them.
    static String commandLine(List<String> words) {
        return words.stream().map(ServiceUnit::quote).collect(Collectors.joining(" "));
    }

    private static String quote(String word) {
        if (word.matches("[\\w/.:=,+-]+")) {
            return word;
        }
        var escaped =
                word.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("%", "%%")
                        .replace("$", "$$");
        return "\"" + escaped + "\"";
    }
}
