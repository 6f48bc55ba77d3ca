package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Profile;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.command.InProcessCommand.Result;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shuts down an untidy cluster whose hosts the console does not reach, and takes that back.
@RealContainers
class ShutdownByHandIT {
    @TempDir private Path directory;
    private int files;

    @Test
    @RealIncus
    void onIncus() {
        leavesWhatItFound(IncusCluster::start);
    }

    @Test
    @RealIncus6
    void onIncus6() {
        leavesWhatItFound(Incus6Cluster::start);
    }

    @Test
    @RealLxd
    void onLxd() {
        leavesWhatItFound(LxdCluster::start);
    }

    @Test
    @RealPileus
    void onPileus() {
        leavesWhatItFound(PileusCluster::start);
    }

    @Test
    @RealIncus
    void aStartupWaitsForAGuestThatAKilledShutdownIsStillStopping() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var server = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            cluster.client("init", RealCluster.IMAGE, "web", "--target=m2");
            var init =
                    Files.writeString(
                            directory.resolve("init"),
                            "#!/bin/sh\ntrap 'sleep 15; exit 0' PWR\nwhile :; do sleep 1 & wait; done\n");
            cluster.client("file", "push", init.toString(), "web/sbin/init", "--mode=0755");
            cluster.client("start", "web");
            SavedClusters.awaitBoot(cluster);
            var file = directory.resolve("down").toString();
            assertThat(console().run("plan", "shutdown", connect(cluster), "-o", file).status())
                    .isZero();
            var down =
                    SeparateCommand.start(
                            directory, directory.resolve("log"), List.of("apply", file, "--yes"));
            try {
                await("the stop").atMost(Duration.ofMinutes(2)).until(() -> isStopping(server));
            } finally {
                down.destroyForcibly().waitFor();
            }

            var up = run(cluster, "startup");

            assertThat(up.status()).as("%s", up).isZero();
            assertThat(isStopping(server)).isFalse();
            assertThat(SavedClusters.instance(cluster, "web").isRunning()).isTrue();
        }
    }

    @Test
    @RealIncus
    void commandsNameTheShutdownOfASilentCluster() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            var address = "--connect=" + cluster.member("m1").address();
            console().run("check", address, "--token", cluster.issueTrustToken("console"));
            var file = directory.resolve("down").toString();
            cluster.issueTrustToken("alice");
            assertThat(console().run("plan", "shutdown", address, "-o", file).out())
                    .contains("The unused token for alice will be lost");
            assertThat(console().run("apply", file, "--yes").out())
                    .contains("Do not cut the power");
            List.of("m1", "m2").forEach(cluster::killDaemon);

            var check = console().run("check", address);

            assertThat(check.status()).isEqualTo(CheckResult.UNKNOWN);
            assertThat(check.out())
                    .containsSubsequence(
                            "The cluster is shut down (", "this is an outage", "Nothing listens");
            assertThat(console().run("check", "--all").out())
                    .contains("The cluster is shut down (");
        }
    }

    private static boolean isStopping(ServerClient server) {
        return server.operations().list().stream().anyMatch(OperationKind.STOPPING::isRunning);
    }

    private void leavesWhatItFound(Function<ClusterOptions, RealCluster> start) {
        try (var cluster = start.apply(ClusterOptions.size(5));
                var server = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            cluster.launch("web", "m4");
            cluster.launch("idle", "m2");
            cluster.launch("old", "m3");
            cluster.client(
                    "init",
                    RealCluster.IMAGE,
                    "spare",
                    "--target=m3",
                    "-c",
                    "boot.autostart=false");
            cluster.client("config", "set", "spare", "volatile.last_state.power=RUNNING");
            SavedClusters.awaitBoot(cluster);
            assertThat(run(cluster, "evacuate", "m4").status()).isZero();
            var refuge = SavedClusters.instance(cluster, "web").location();
            cluster.client("pause", "idle");
            cluster.killDaemon("m5");
            await("m5 is offline")
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() ->
                            server.members().get("m5").value().condition() == MemberStatus.OFFLINE);

            var down = run(cluster, "shutdown");

            assertThat(down.status()).as("%s", down).isEqualTo(CommandFailure.FAILED);
            assertThat(down.out())
                    .contains(
                            "m5 does not answer",
                            "idle stays stopped",
                            "Do not cut the power yet",
                            "cannot tell whether m5 is off")
                    .containsPattern(
                            "as root on (m\\d, and when those are off, on )?m1, m\\d, m\\d")
                    .doesNotContain("safe to cut");
            assertThat(server.instances().list()).noneMatch(Instance::isUp);
            var refused = run(cluster, "restore", "m2");
            assertThat(refused.status()).isEqualTo(ApplyCommand.REFUSED);
            assertThat(refused.err()).contains("The cluster is shut down");
            assertThat(console().run("check", connect(cluster)).out())
                    .contains("The cluster is shut down")
                    .doesNotContain("m2 is");

            cluster.client("delete", "old");
            var up = run(cluster, "startup");

            assertThat(up.status()).as("%s", up).isEqualTo(5);
            assertThat(up.out()).contains("old ran before the shutdown, but has been deleted");
            assertThat(server.instances().list())
                    .filteredOn(Instance::isUp)
                    .map(one -> one.name() + " " + one.location())
                    .containsExactly("web " + refuge);
            assertThat(server.members().list())
                    .filteredOn(member -> member.condition().inMaintenance())
                    .map(ClusterMember::serverName)
                    .containsExactly("m4");
            assertThat(run(cluster, "startup").err()).contains("has been started already");
            assertThat(directory.resolve("shutdowns")).isEmptyDirectory();
            holdsTheNamesOfALargeCluster(server);
        }
    }

    private static void holdsTheNamesOfALargeCluster(ServerClient server) {
        var names = IntStream.range(0, 20_000).mapToObj("shop/frontend-%05d"::formatted).toList();
        var config = Map.of(ShutdownRecord.KEY, Json.mapper().writeValueAsString(names));
        server.profiles()
                .create("default", new Profile.NewProfile("large", "", Map.of(), Map.of()));

        server.profiles()
                .change("default", "large", new Profile.ProfileUpdate("", config, Map.of()));

        assertThat(server.profiles().get("default", "large").value().config().equals(config))
                .isTrue();
    }

    private InProcessCommand console() {
        return InProcessCommand.in(directory);
    }

    private static String connect(RealCluster cluster) {
        return "--connect=unix:" + cluster.socket("m1");
    }

    /// Plans a job, and applies it unless the plan is refused.
    private Result run(RealCluster cluster, String... job) {
        var file = directory.resolve("plan-" + ++files).toString();
        var words = Stream.of(List.of("plan"), List.of(job), List.of(connect(cluster), "-o", file));
        var planned = console().run(words.flatMap(List::stream).toArray(String[]::new));
        return planned.status() == 0
                ? console().run("apply", file, "--yes", "--acknowledge")
                : planned;
    }
}
