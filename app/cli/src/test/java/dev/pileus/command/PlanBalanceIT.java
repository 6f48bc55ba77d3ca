package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.change.power.PauseMark;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `plan balance` and `apply` part replicas that share a member.
@RealIncus
class PlanBalanceIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir private Path directory;
    private int savedPlans;

    @Test
    void mendsABrokenRuleAndThenProposesNothing(IncusCluster cluster) {
        cluster.tidy();
        try {
            for (var name : List.of("db-1", "db-2", "db-3")) {
                cluster.launch(name, "m1");
                cluster.client(
                        "config", "set", name, "user.pileus.apart=db", "limits.memory=64MiB");
            }
            var file = directory.resolve("plan.yaml").toString();
            var socket = "--connect=unix:" + cluster.socket("m1");

            var live = run("plan", "balance", "--live-only", socket);
            var planned = run("plan", "balance", "--max-moves", "2", socket, "-o", file);
            var applied = run("apply", file, "--yes");
            var again = run("plan", "balance", socket);

            assertThat(live.status()).as(live.toString()).isEqualTo(ApplyCommand.REFUSED);
            assertThat(live.err()).contains("a move would restart one");
            assertThat(planned.out())
                    .as(planned.toString())
                    .contains("2 moves spread the replicas of db");
            assertThat(applied.status()).as(applied.toString()).isZero();
            assertThat(cluster.client("list", "-c", "Ls", "-f", "csv").lines())
                    .containsExactlyInAnyOrder("m1,RUNNING", "m2,RUNNING", "m3,RUNNING");
            assertThat(again.status()).as(again.toString()).isEqualTo(ApplyCommand.REFUSED);
            assertThat(again.err()).doesNotContain("stay together");
        } finally {
            cluster.tidy();
        }
    }

    @Test
    void waitsForASlowShutdownAndReportsAStopByForce(IncusCluster cluster) {
        cluster.tidy();
        try {
            launchReplicas(cluster, "trap 'sleep 33; echo clean >/ended; exit 0' PWR", 120);
            var slow = run("apply", savedBalance(cluster.socket("m1")), "--yes");

            assertThat(slow.status()).as(slow.toString()).isZero();
            assertThat(slow.out()).contains("may take up to 120 s");
            var moved =
                    cluster.client("list", "-c", "nL", "-f", "csv")
                            .lines()
                            .filter(line -> !line.endsWith(",m1"))
                            .findFirst()
                            .orElseThrow()
                            .replaceFirst(",.*", "");
            assertThat(cluster.client("file", "pull", moved + "/ended", "-")).isEqualTo("clean");
            assertThat(cluster.client("config", "show", moved)).doesNotContain(PauseMark.KEY);

            cluster.tidy();
            launchReplicas(cluster, "trap '' PWR", 3);
            var forced = run("apply", savedBalance(cluster.socket("m1")), "--yes");

            assertThat(forced.status()).as(forced.toString()).isEqualTo(5);
            assertThat(forced.toString())
                    .contains("within 3 s, and was stopped by force")
                    .doesNotContain("The result is as planned");
            assertThat(cluster.client("list", "-c", "s", "-f", "csv").lines())
                    .containsOnly("RUNNING");
        } finally {
            cluster.tidy();
        }
    }

    @Test
    void namesAndFinishesTheMoveOfAKilledRun(IncusCluster cluster) throws Exception {
        cluster.tidy();
        var socket = directory.resolve("socket");
        try (var proxy = new GateProxy(socket, cluster.socket("m1"))) {
            launchReplicas(cluster, "trap 'exit 0' PWR", 120);
            var file = savedBalance(socket);
            var start = proxy.hold("\"action\":\"start\"");
            var process =
                    SeparateCommand.start(
                            directory, directory.resolve("log"), List.of("apply", file, "--yes"));
            try {
                await().atMost(LIMIT).until(() -> start.isReached() || !process.isAlive());
            } finally {
                process.destroyForcibly().waitFor();
            }
            start.drop();
            var stopped = cluster.client("list", "status=stopped", "-c", "n", "-f", "csv");
            var target = cluster.client("list", stopped, "-c", "L", "-f", "csv");
            assertThat(target).isIn("m2", "m3");
            var left = "The move of " + stopped + " from m1 to " + target + " has not ended";

            var again = run("apply", file, "--yes");
            var check = run("check", "--connect=unix:" + socket);

            assertThat(again.status()).as(again.toString()).isEqualTo(ApplyCommand.OUTDATED);
            assertThat(again.err()).contains(left);
            assertThat(check.status()).as(check.toString()).isEqualTo(2);
            assertThat(check.out()).contains(left);

            var finish = directory.resolve("finish.yaml").toString();
            run("plan", "finish-move", stopped, "--connect=unix:" + socket, "-o", finish);
            var finished = run("apply", finish, "--yes");

            assertThat(finished.status()).as(finished.toString()).isZero();
            assertThat(cluster.client("list", stopped, "-c", "sL", "-f", "csv"))
                    .isEqualTo("RUNNING," + target);
            assertThat(run("check", "--connect=unix:" + socket).out()).doesNotContain(left);
        } finally {
            cluster.tidy();
        }
    }

    /// Starts two replicas on m1, whose init has the given handler of the shutdown signal.
    private static void launchReplicas(IncusCluster cluster, String trap, int timeout) {
        var init = "#!/bin/sh\n" + trap + "\n: >/booted\nwhile sleep 3600 & wait $!; do :; done";
        var install = "echo \"$0\" >/next; busybox chmod +x /next; busybox mv /next /sbin/init";
        for (var name : List.of("db-1", "db-2")) {
            cluster.launch(name, "m1");
            cluster.client(
                    "config",
                    "set",
                    name,
                    "user.pileus.apart=db",
                    "limits.memory=64MiB",
                    "boot.host_shutdown_timeout=" + timeout);
            cluster.client("exec", name, "--", "sh", "-ec", install, init);
            cluster.client("restart", "--force", name);
            await().atMost(LIMIT)
                    .until(() -> cluster.client("exec", name, "--", "ls", "/").contains("booted"));
        }
    }

    private String savedBalance(Path socket) {
        var file = directory.resolve("plan-" + ++savedPlans + ".yaml").toString();
        var planned =
                run("plan", "balance", "--max-moves=1", "--connect=unix:" + socket, "-o", file);
        assertThat(planned.status()).as(planned.toString()).isZero();
        return file;
    }

    private InProcessCommand.Result run(String... arguments) {
        return InProcessCommand.in(directory).run(arguments);
    }
}
