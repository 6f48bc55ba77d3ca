package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The daemons that a [BareHost] can run, each as a systemd unit with the name and paths that its
/// installation package uses.
public enum BareDaemon {
    ENGINE("pileus-engine.service", "pileus/engine"),
    INCUS("incus.service", "incus"),
    LXD("lxd.service", "lxd");

    private static final String LXD_UNIT =
            """
            [Service]
            Environment=HOME=/root LXD_LXC_TEMPLATE_CONFIG=/run/lxd-templates
            RuntimeDirectory=lxd-templates
            ExecStart=%s --group root
            KillMode=process
            Delegate=yes
            Restart=on-failure
            [Install]
            WantedBy=multi-user.target
            """;

    /// The systemd unit of Incus 7. [Peer#daemonEnvironment] explains its environment variables.
    private static final String INCUS_UNIT =
            """
            [Service]
            Environment=HOME=/root INCUS_SKIP_INSTANCE_TYPES=true INCUS_LXC_TEMPLATE_CONFIG=/run/incus-templates
            RuntimeDirectory=incus-templates
            ExecStart=%s --group root
            ExecStop=/bin/sh -c 'test "$(systemctl is-system-running)" != stopping || exec incus admin shutdown'
            KillMode=process
            Delegate=yes
            Restart=on-failure

            [Install]
            WantedBy=multi-user.target
            """;

    private static final String INCUS_SCRIPT =
            """
            mkdir -p /run/incus-templates
            exec env INCUS_SKIP_INSTANCE_TYPES=true INCUS_LXC_TEMPLATE_CONFIG=/run/incus-templates incusd --group root
            """;

    private static final String ENGINE_SCRIPT =
            "exec pileus-engine daemon --state-dir /var/lib/pileus/engine --group pileus\n";

    private static final String UNITS = "/etc/systemd/system/";
    private static final String CONTAINERS_UNIT = "pileus-containers.service";
    private static final String STOP_SCRIPT = "/usr/lib/pileus-engine/bin/stop-containers";

    private final String unit;
    private final String stateDir;

    BareDaemon(String unit, String stateDir) {
        this.unit = unit;
        this.stateDir = stateDir;
    }

    public String unit() {
        return unit;
    }

    /// Returns the state directory on a host.
    public String directory() {
        return "/var/lib/" + stateDir;
    }

    private String program() {
        return (this == LXD ? Peer.LXD : Peer.INCUS).daemonPath();
    }

    /// Returns the words that call the stock client on a host.
    Stream<String> client() {
        return this == LXD
                ? Stream.of(Peer.LXD.client())
                : Stream.of("INCUS_DIR=" + directory(), Peer.INCUS.client());
    }

    /// Makes the unit wait for the daemon as those of Debian's packages do, also after the daemon
    /// has failed.
    void awaitReadiness(BareHost host) {
        if (this != ENGINE) {
            override(
                    host,
                    "ready",
                    "ExecStartPost=%s waitready --timeout=600\nTimeoutStartSec=600\nTimeoutStopSec=30"
                            .formatted(program()));
        }
    }

    /// Makes the unit run Incus 6, or our last release with an older schema, until [#update].
    void useOlderVersion(BareHost host) {
        var command =
                switch (this) {
                    case INCUS -> "/usr/libexec/incus/incusd --group root";
                    case ENGINE ->
                            "env HOME=/root LANG=C.UTF-8 JAVA_HOME=%s PILEUS_BUILD=%s %s engine daemon --state-dir %s"
                                    .formatted(
                                            System.getProperty("java.home"),
                                            PreviousRelease.BUILD,
                                            PreviousRelease.OLDER_SCHEMA.launcher(),
                                            directory());
                    case LXD -> throw new IllegalArgumentException("There is only one LXD");
                };
        override(host, "older", "Type=simple\nExecStart=\nExecStart=" + command);
    }

    /// Builds the older engine before a test leaves for its isolated network, where Maven can fetch
    /// nothing.
    public static final class OlderEngine implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            PreviousRelease.OLDER_SCHEMA.launcher();
        }
    }

    /// Installs the current version on a host, without restarting the daemon.
    public void update(BareHost host) {
        host.run("rm", UNITS + unit + ".d/older.conf");
        host.run("systemctl", "daemon-reload");
    }

    private void override(BareHost host, String name, String settings) {
        host.write(UNITS + unit + ".d/" + name + ".conf", "[Service]\n" + settings + "\n");
    }

    /// Returns the state directory, relative to `/var/lib`.
    String stateDir() {
        return stateDir;
    }

    /// Installs, enables and starts the unit, without waiting for the daemon.
    void start(BareHost host) {
        if (this == ENGINE) {
            host.write(UNITS + unit, packaged(unit));
            host.write(UNITS + CONTAINERS_UNIT, packaged(CONTAINERS_UNIT));
            host.write(STOP_SCRIPT, packaged("stop-containers"));
            host.run("chmod", "+x", STOP_SCRIPT);
        } else {
            host.run("rm", "-f", UNITS + unit);
            host.run("ln", "-sf", program(), "/usr/local/bin/");
            host.write(UNITS + unit, (this == LXD ? LXD_UNIT : INCUS_UNIT).formatted(program()));
        }
        host.run("systemctl", "enable", "--now", "--no-block", unit);
    }

    /// Starts the daemon now and at each boot, with the kit's `systemctl.sh`.
    void startWithoutSystemd(BareHost host) {
        host.write("/etc/testkit/daemon", this == ENGINE ? ENGINE_SCRIPT : INCUS_SCRIPT);
        host.run("ln", "-sf", Peer.INCUS.daemonPath(), "/usr/local/bin/");
        host.run("systemctl", "start", unit);
    }

    /// Writes the script that becomes a host's `/usr/bin/pileus-engine`, if the engine is built.
    static void writeAdminTool(Path file) {
        var variables = PileusScript.environment(file);
        PileusScript.find()
                .ifPresent(script -> {
                    try {
                        Files.writeString(
                                file,
                                """
                                #!/bin/sh
                                export HOME="${HOME:-/root}" LANG="${LANG:-C.UTF-8}" JAVA_HOME='%s' PILEUS_BUILD='%s' PILEUS_SHORT_LIVED='%s'
                                export PILEUS_DIR="${PILEUS_DIR:-/var/lib/pileus/engine}"
                                exec '%s' engine "$@"
                                """
                                        .formatted(
                                                variables.get("JAVA_HOME"),
                                                variables.get("PILEUS_BUILD"),
                                                variables.get("PILEUS_SHORT_LIVED"),
                                                script));
                    } catch (IOException e) {
                        throw new UncheckedIOException("Cannot write " + file, e);
                    }
                });
    }

    private static String packaged(String file) {
        var script =
                PileusScript.find()
                        .orElseThrow(() -> new IllegalStateException("The engine is not built"));
        try {
            return Files.readString(script.resolveSibling("installers").resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }
}
