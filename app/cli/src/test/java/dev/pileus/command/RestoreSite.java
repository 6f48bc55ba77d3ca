package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// One server or cluster of a restore test, reached through one member.
///
/// @param directory holds the console's configuration and the backups
/// @param store the text for `--to` and `--from`
/// @param variables if there are any, commands run with them in a JVM of their own, on real time
record RestoreSite(
        RealCluster cluster,
        String member,
        Path directory,
        Clock clock,
        String store,
        Map<String, String> variables) {
    RestoreSite(RealCluster cluster, String member, Path directory, Clock clock) {
        this(cluster, member, directory, clock, directory.resolve("backups").toString(), Map.of());
    }

    RestoreSite(RealCluster cluster, String member, Path directory) {
        this(cluster, member, directory, Clock.systemUTC());
    }

    /// Returns a copy that uses a restic repository.
    RestoreSite with(String repository, Map<String, String> access) {
        return new RestoreSite(cluster, member, directory, clock, repository, access);
    }

    /// Runs lines of the stock client, and returns the output of the last.
    String client(String lines) {
        return lines.lines()
                .map(line -> cluster.clientAt(member, line.split(" ", -1)))
                .toList()
                .getLast();
    }

    void write(String project, String instance, String file, String text) {
        cluster.clientAt(
                member,
                "exec",
                instance,
                "--project",
                project,
                "--",
                "sh",
                "-c",
                "echo " + text + " >" + file);
    }

    JsonNode query(String path) {
        return Json.mapper().readTree(client("query /1.0/" + path));
    }

    Path folder() {
        return directory.resolve("backups");
    }

    void backUp(String options) {
        pileus(0, "run --to " + store + " " + options);
    }

    /// Restores, expects an exit status, and returns all output.
    String restore(int status, String options) {
        return pileus(status, "restore --from " + store + " " + options);
    }

    private String pileus(int status, String words) {
        var line =
                "backup "
                        + words
                        + (words.contains("--connect")
                                ? ""
                                : " --connect unix:" + cluster.socket(member));
        var arguments = line.split(" +", -1);
        var result =
                variables.isEmpty()
                        ? InProcessCommand.in(directory.resolve("console"))
                                .with(clock)
                                .run(arguments)
                        : runSeparately(arguments);
        assertThat(result.status()).as(result.toString()).isEqualTo(status);

        return result.out() + result.err();
    }

    /// Starts without any configuration, as on a new computer.
    private InProcessCommand.Result runSeparately(String... arguments) {
        try {
            var home = Files.createTempDirectory(directory, "home");
            var log = home.resolve("log");
            var process = SeparateCommand.start(home, log, List.of(arguments), variables);
            try {
                assertThat(process.waitFor(10, TimeUnit.MINUTES))
                        .as(Files.readString(log))
                        .isTrue();
                return new InProcessCommand.Result(process.exitValue(), Files.readString(log), "");
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Removes what the testkit has set up, which leaves no pool and an empty default profile.
    void empty() {
        client(
                """
                profile device remove default root
                profile unset default security.privileged
                storage delete default
                """);
    }

    /// Returns the settings of the objects at some paths, without the state of their last start.
    Map<String, JsonNode> settings(List<String> paths) {
        var all = new TreeMap<String, JsonNode>();
        for (var path : paths) {
            var object =
                    ((ObjectNode) query(path))
                            .retain(
                                    "config",
                                    "devices",
                                    "expanded_devices",
                                    "profiles",
                                    "description",
                                    "architecture",
                                    "ingress",
                                    "ports");
            object.withObjectProperty("config")
                    .properties()
                    .removeIf(key ->
                            key.getKey().matches("volatile\\.(?!uuid$|base_image|.*hwaddr).*"));
            // LXD 5.0 omits the description of a snapshot.
            object.putIfAbsent("description", object.stringNode(""));
            all.put(path, object);
        }
        return all;
    }
}
