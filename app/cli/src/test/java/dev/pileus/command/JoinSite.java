package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A cluster whose members have disks outside their state directories, and the console of its
/// administrator.
record JoinSite(RealCluster cluster, Path home) {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /// Creates the `dir` pool `files` and the `btrfs` pool `fast`.
    void createPools() {
        for (var member : cluster.members()) {
            client(
                    "storage create files dir source=%s --target %s"
                            .formatted(folder(member.name()), member.name()));
            client(
                    "storage create fast btrfs source=%s --target %s"
                            .formatted(disk(member.name()), member.name()));
        }
        client("storage create files dir");
        client("storage create fast btrfs");
    }

    void createNetwork(String name, String own, String common) {
        cluster.clusterMembers()
                .forEach(member ->
                        client(
                                "network create %s %s --target %s"
                                        .formatted(name, own, member.serverName())));
        client("network create " + name + " " + common);
    }

    /// Creates a folder that outlives any state directory.
    String folder(String name) {
        var path = cluster.root().resolve("outside").resolve(name).toString();
        Command.of("mkdir", "-p", path).output();
        return path;
    }

    /// Attaches a blank disk, which goes with the cluster.
    String disk(String name) {
        var file = folder("disks") + "/" + name + ".img";
        Command.of("truncate", "-s", "1G", file).output();
        return Command.of("losetup", "--find", "--show", file).output();
    }

    String client(String line) {
        return cluster.client(line.split(" +", -1));
    }

    String clientAt(String member, String line) {
        return cluster.clientAt(member, line.split(" +", -1));
    }

    JsonNode query(String path) {
        return Json.mapper().readTree(cluster.client("query", path));
    }

    String socket(String member) {
        return "unix:" + cluster.socket(member);
    }

    Path planFile() {
        return home.resolve("plan.yaml");
    }

    /// Runs a command, asserts its exit status, and returns its output on one line.
    String pileus(int status, String line) {
        var result = InProcessCommand.in(home.resolve("pileus")).run(line.split(" +", -1));
        System.out.println("$ pileus " + line + "\n" + result.out() + result.err());
        assertThat(result.status()).as("%s", result).isEqualTo(status);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    /// Saves a plan, over the socket of `m1` unless the line names a connection.
    String plan(int status, String line) {
        return pileus(
                status,
                "plan "
                        + line
                        + (line.contains("--connect") ? "" : " --connect " + socket("m1"))
                        + " -o "
                        + planFile());
    }

    String apply(int status) {
        return pileus(status, "apply --yes --acknowledge " + planFile());
    }

    /// Applies the plan in a process of its own, and kills that at a request.
    ///
    /// @param arrives whether the request still reaches its server
    void killAt(GateProxy proxy, String request, boolean arrives) throws Exception {
        var gate = proxy.hold(request);
        var log = home.resolve("log");
        var process =
                SeparateCommand.start(
                        home,
                        log,
                        List.of("apply", "--yes", "--acknowledge", planFile().toString()));
        try {
            await(request).atMost(PATIENCE).until(() -> gate.isReached() || !process.isAlive());
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(gate.isReached()).as("%s in %s", request, Files.readString(log)).isTrue();
        if (arrives) {
            gate.pass();
        } else {
            gate.drop();
        }
    }

    /// Applies the plan in the background, and returns once it has reached a gate or has ended.
    CompletableFuture<String> applyUntil(int status, GateProxy.Gate gate) {
        var applied =
                CompletableFuture.supplyAsync(() -> apply(status), Thread::startVirtualThread);
        await("the request").atMost(PATIENCE).until(() -> gate.isReached() || applied.isDone());
        return applied;
    }

    /// Applies the plan, and runs an action after all checks, just before the server receives its
    /// join.
    String applyWithBeforeJoin(int status, GateProxy server, Runnable action) {
        var gate = server.hold("^PUT /1.0/cluster ");
        var applied = applyUntil(status, gate);
        if (gate.isReached()) {
            action.run();
        }
        gate.pass();
        return applied.join();
    }

    /// Applies the plan with a fault that the server meets only after it has spent the token, and
    /// mends that fault again.
    String applyWithLateFailure(GateProxy server, String member, String pool) {
        if (cluster instanceof PileusCluster) {
            var told =
                    applyWithBeforeJoin(
                            1,
                            server,
                            () ->
                                    createNetwork(
                                            "late",
                                            "--type macvlan parent=eth0",
                                            "--type macvlan"));
            client("network delete late");
            return told;
        }
        var told =
                applyWithBeforeJoin(
                        1,
                        server,
                        () -> clientAt(member, "storage set " + pool + " user.planted=yes"));
        clientAt(member, "storage unset " + pool + " user.planted");
        return told;
    }

    /// Returns the open join tokens and the names in the trust store.
    List<String> trust() {
        return Stream.concat(
                        client("cluster list-tokens -f csv").lines(),
                        query("/1.0/certificates?recursion=1")
                                .valueStream()
                                .map(entry -> entry.path("name").asString()))
                .sorted()
                .toList();
    }
}
