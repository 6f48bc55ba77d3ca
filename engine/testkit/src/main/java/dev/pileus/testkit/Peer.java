package dev.pileus.testkit;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The server products that tests start, and how their programs differ.
enum Peer {
    /// Incus 7.0 LTS, installed beside the distribution's Incus, or the one that `PILEUS_INCUS`
    /// names.
    INCUS(
            "Incus 7",
            "INCUS",
            ProgramPaths.INCUS_FOLDER + "/incusd",
            ProgramPaths.INCUS_FOLDER + "/incus",
            "Install as root: .ci/install-incus7"),
    /// Incus 6.0 LTS, from the distribution.
    INCUS_6(
            "Incus 6",
            "INCUS",
            "incusd",
            "incus",
            "Install as root: apt-get install -t bookworm-backports incus incus-client"),
    /// The distribution's LXD, or the one that [LxdPrograms] names.
    LXD(
            "LXD",
            "LXD",
            LxdPrograms.CHOSEN.program("lxd"),
            LxdPrograms.CHOSEN.program("lxc"),
            LxdPrograms.CHOSEN.advice()),
    /// The latest build of the Pileus engine, driven by the client of Incus 7, or else by the
    /// distribution's.
    PILEUS(
            "Pileus",
            "INCUS",
            "pileus",
            ProgramPaths.find(INCUS.client).isPresent() ? INCUS.client : "incus",
            "./pileus test installs it, as root on Debian and Ubuntu");

    private final String title;
    private final String prefix;
    private final String daemon;
    private final String client;
    private final String advice;

    Peer(String title, String prefix, String daemon, String client, String advice) {
        this.title = title;
        this.prefix = prefix;
        this.daemon = daemon;
        this.client = client;
        this.advice = advice;
    }

    String title() {
        return title;
    }

    /// Returns the absolute path of the daemon.
    String daemonPath() {
        return ProgramPaths.find(daemon).orElseThrow().toString();
    }

    String client() {
        return client;
    }

    /// Returns the `init` command, which reads a preseed from standard input.
    List<String> init() {
        return this == LXD
                ? List.of(daemon, "init", "--preseed")
                : List.of(client, "admin", "init", "--preseed");
    }

    /// Describes a missing prerequisite of this product and how to get it; empty if none is
    /// missing.
    ///
    /// @throws IllegalStateException if the engine was built from older sources
    Optional<String> missing() {
        if (this == PILEUS) {
            if (PileusScript.find().isEmpty()) {
                return Optional.of("The engine is not built: " + PileusScript.BUILD_COMMAND);
            }
            PileusScript.requireCurrentEngine();
        }
        var absent = new ArrayList<String>();
        for (var binary : this == PILEUS ? List.of(client) : List.of(daemon, client)) {
            if (ProgramPaths.find(binary).isEmpty()) {
                absent.add(binary);
            }
        }
        if (!absent.isEmpty()) {
            return Optional.of(
                    "Tests on %s need %s. %s"
                            .formatted(title, String.join(" and ", absent), advice));
        }
        if (!runsInstances()) {
            return Optional.empty();
        }
        if (!Files.isExecutable(GuestImage.BUSYBOX)) {
            return Optional.of(
                    "No %s for containers: apt-get install busybox-static"
                            .formatted(GuestImage.BUSYBOX));
        }
        if (!ContainerTools.isRoot()) {
            return Optional.of("%s daemons need root: run the tests as root".formatted(title));
        }
        return Optional.empty();
    }

    /// Returns whether this product's test clusters run containers. A Pileus cluster runs without
    /// containers if the host lacks their prerequisites.
    boolean runsInstances() {
        return this != PILEUS || ContainerTools.missing().isEmpty();
    }

    /// Returns whether the cluster has received a heartbeat or a start announcement from a member
    /// since its daemon was started.
    boolean hasHeard(RealCluster cluster, String member, Instant start) {
        try {
            if (this == PILEUS) { // Reads the log: Pileus does not store heartbeats.
                return Files.readString(cluster.root().resolve(member + ".out"))
                        .contains("Announced its start");
            }
            var query = "SELECT heartbeat FROM nodes WHERE name = '%s'".formatted(member);
            var body =
                    Json.mapper().writeValueAsString(Map.of("database", "global", "query", query));
            var answer =
                    Json.mapper()
                            .readTree(
                                    cluster.client(
                                            "query", "-X", "POST", "/internal/sql", "-d", body));
            return Instant.parse(answer.findPath("rows").at("/0/0").asString()).isAfter(start);
        } catch (IOException | CommandFailedException notReady) {
            return false;
        }
    }

    /// Whether requests for a member that was offline still fail at once. Incus 7 records the
    /// member's heartbeat before it reconnects to its events, and refuses to forward in between.
    boolean refusesForwarding(RealCluster cluster, String member) {
        if (this == PILEUS) {
            return false;
        }
        try {
            cluster.client("query", "/1.0?target=" + member);
            return false;
        } catch (CommandFailedException failure) {
            return String.valueOf(failure.getMessage()).contains("member is unavailable");
        }
    }

    List<String> daemonCommand(Path stateDir, Path logFile) {
        if (this == PILEUS) {
            var door = PileusScript.find().orElseThrow(() -> new IllegalStateException("No door"));
            return List.of(door.toString(), "engine", "daemon", "--state-dir", stateDir.toString());
        }
        var binary =
                ProgramPaths.find(daemon)
                        .orElseThrow(() -> new IllegalStateException("No " + daemon));
        return List.of(binary.toString(), "--logfile", logFile.toString(), "--group", "root");
    }

    /// Returns the environment of the command-line client, which inherits no proxy, remote or
    /// project from the developer's environment.
    Map<String, String> clientEnvironment(Path root, Path stateDir) {
        return Map.of(
                "PATH",
                ProgramPaths.PATH,
                "HOME",
                root.toString(),
                "LANG",
                "C.UTF-8",
                prefix + "_CONF",
                root.resolve("client").toString(),
                prefix + "_DIR",
                stateDir.toString());
    }

    /// Returns the daemon's environment. The LXC template directory is empty on purpose: the host's
    /// has lxcfs hooks, of which `lxc.reboot.hook` sleeps half a second at every stop. Instance
    /// types are skipped because they would be fetched from the internet.
    Map<String, String> daemonEnvironment(Path root, Path stateDir) {
        if (this == PILEUS) {
            return PileusScript.environment(root);
        }
        return Map.of(
                "PATH",
                ProgramPaths.PATH,
                "HOME",
                root.toString(),
                "LANG",
                "C.UTF-8",
                prefix + "_DIR",
                stateDir.toString(),
                prefix + "_LXC_TEMPLATE_CONFIG",
                root.resolve("templates").toString(),
                prefix + "_SKIP_INSTANCE_TYPES",
                "true",
                HostTraces.MARK,
                root.toString());
    }
}
