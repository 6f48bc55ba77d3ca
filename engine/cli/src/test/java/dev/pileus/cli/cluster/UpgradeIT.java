package dev.pileus.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.cli.AdminTool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerClient;
import dev.pileus.client.ThisProgram;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealPreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/// A cluster goes to this build from the latest release, and from the one whose schema is 16.
@RealPileus
@RealContainers
@RealPreviousRelease
class UpgradeIT {
    private static final List<String> NAMES = List.of("m1", "m2", "m3");
    private static final String BACKUP = "database/global/database.schema-16.db";

    @Test
    void membersOfTheLatestReleaseWorkWithUpgradedOnesAndContainersStillStart() {
        try (var cluster = PileusCluster.startLatestRelease(ClusterOptions.size(3))) {
            awaitVoters(cluster);
            NAMES.forEach(member -> cluster.launch("on-" + member, member));
            cluster.launch("roamer", "m3");
            cluster.incus("exec", "roamer", "--", "sh", "-c", "echo kept >/note");
            cluster.incus("stop", "roamer", "--force");
            var pids = pids(cluster);

            for (var member : NAMES) {
                cluster.upgrade(member);
                admin(cluster, member, "waitready", "-t", "120");
                awaitStatuses(cluster, member, "Online", "Online", "Online");
                cluster.clientAt("m3", "config", "set", "user.last=" + member);
                assertThat(cluster.clientAt("m1", "config", "get", "user.last")).isEqualTo(member);
                cluster.clientAt("m1", "exec", "on-m3", "--", "true");
                cluster.clientAt("m3", "exec", "on-m1", "--", "true");
                cluster.clientAt("m1", "move", "roamer", "--target", "m1");
                cluster.clientAt("m1", "move", "roamer", "--target", "m3");
            }

            assertThat(pids(cluster)).isEqualTo(pids);
            NAMES.forEach(member -> cluster.incus("restart", "on-" + member, "--force"));
            assertThat(pids(cluster)).doesNotContainAnyElementsOf(pids).allMatch(pid -> pid > 0);
            cluster.incus("start", "roamer");
            assertThat(cluster.incus("exec", "roamer", "--", "cat", "/note")).isEqualTo("kept");
        }
    }

    @Test
    void oldMembersServeUntilTheLastIsUpgradedAndNoContainerRestarts() throws IOException {
        try (var cluster = PileusCluster.startPreviousRelease(ClusterOptions.size(3))) {
            awaitVoters(cluster);
            NAMES.forEach(member -> cluster.launch("on-" + member, member));
            var pids = pids(cluster);

            upgradeTheFirst(cluster);
            upgradeTheSecond(cluster);
            loseAWaitingMemberForAWhile(cluster);
            cluster.upgrade("m3");
            NAMES.forEach(member -> admin(cluster, member, "waitready", "-t", "120"));

            for (var member : NAMES) {
                awaitStatuses(cluster, member, "Online", "Online", "Online");
                try (var server = open(cluster, member)) {
                    assertThat(server.server().get().environment().serverVersion())
                            .isEqualTo(ThisProgram.VERSION);
                }
                assertThat(cluster.clientAt(member, "config", "show"))
                        .contains("user.first: kept", "user.second: kept", "user.third: kept");
                assertThat(dir(cluster, member).resolve(BACKUP)).isNotEmptyFile();
                cluster.incus("exec", "on-" + member, "--", "true");
            }
            assertThat(pids(cluster)).isEqualTo(pids).allMatch(pid -> pid > 0);
            assertThat(logLines(cluster))
                    .filteredOn(line -> line.contains("Migrated the database from schema 16"))
                    .hasSize(1);
            assertThat(logLines(cluster))
                    .noneMatch(line -> line.matches(".*no such (table|column).*"));
            joinAnother(cluster);
        }
    }

    /// The join returns only when the new member has its role.
    private static void joinAnother(PileusCluster cluster) {
        var preseed =
                """
                cluster:
                  enabled: true
                  server_address: %s
                  cluster_token: %s
                """
                        .formatted(
                                cluster.startNewcomer("m4").hostAndPort(), cluster.joinToken("m4"));

        assertThat(AdminTool.run(dir(cluster, "m4"), preseed, "init", "--preseed").errors())
                .isEmpty();

        assertThat(members(cluster, "m4").getLast().isStandby()).isTrue();
    }

    private static void upgradeTheFirst(PileusCluster cluster) {
        cluster.upgrade("m1");

        awaitWaiting(cluster, "m1", "m2, m3");
        // the release lists the older members as Blocked, as Incus does
        awaitStatuses(cluster, "m2", "Online", "Blocked", "Blocked");
        awaitStatuses(cluster, "m1", "Blocked", "Online", "Online");
        cluster.clientAt("m2", "config", "set", "user.first=kept");
        cluster.clientAt("m2", "exec", "on-m3", "--", "true");
        assertThatThrownBy(() -> cluster.clientAt("m2", "stop", "on-m1"))
                .hasMessageContaining("member \"m1\" is waiting for m2, m3 to be upgraded");
        assertThat(AdminTool.run(dir(cluster, "m1"), "", "waitready", "-t", "1").errors())
                .contains("not ready after 1 s: Cluster upgrade in progress");
    }

    private static void upgradeTheSecond(PileusCluster cluster) {
        cluster.upgrade("m2");

        awaitWaiting(cluster, "m2", "m3");
        awaitWaiting(cluster, "m1", "m3");
        if (leader(cluster).equals("m3")) {
            cluster.downgrade("m3"); // a restart, which hands the leadership over
        }
        await().untilAsserted(() -> assertThat(leader(cluster)).isIn("m1", "m2"));
        awaitStatuses(cluster, "m3", "Online", "Online", "Blocked");
        cluster.clientAt("m3", "config", "set", "user.second=kept");
        assertThat(admin(cluster, "m1", "cluster", "list"))
                .contains("BLOCKED", "Waiting for m3 to be upgraded");
        // the old member forwards this to the waiting leader
        var address = cluster.member("m3").hostAndPort();
        await().untilAsserted(() ->
                assertThat(
                                AdminTool.run(
                                                dir(cluster, "m3"),
                                                "",
                                                "cluster",
                                                "remove-raft-node",
                                                "-q",
                                                address)
                                        .errors())
                        .contains("Member \"m3\" is online"));
    }

    /// Without heartbeats from the waiting leader, the old member would list every member as
    /// Offline; without its vote, it could not write.
    private static void loseAWaitingMemberForAWhile(PileusCluster cluster) {
        var lost = leader(cluster).equals("m1") ? "m2" : "m1";
        cluster.killDaemon(lost);

        awaitStatuses(
                cluster,
                "m3",
                lost.equals("m1") ? "Offline" : "Online",
                lost.equals("m2") ? "Offline" : "Online",
                "Blocked");
        cluster.clientAt("m3", "config", "set", "user.third=kept");
        assertThat(dir(cluster, "m3").resolve(BACKUP)).doesNotExist();

        cluster.launchDaemon(lost);
        awaitWaiting(cluster, lost, "m3");
    }

    @Test
    void aLostEvacuatedMemberHoldsTheUpgradeBackUntilItIsRemoved() {
        try (var cluster = PileusCluster.startPreviousRelease(ClusterOptions.size(3))) {
            awaitVoters(cluster);
            cluster.incus(
                    "init",
                    PileusCluster.IMAGE,
                    "lost",
                    "--target",
                    "m3",
                    "-c",
                    "cluster.evacuate=stop");
            cluster.incus("cluster", "evacuate", "m3", "--force");
            cluster.killDaemon("m3");

            cluster.upgrade("m1");
            awaitWaiting(cluster, "m1", "m2, m3");
            cluster.upgrade("m2");
            awaitWaiting(cluster, "m2", "m3");
            awaitStatuses(cluster, "m1", "Blocked", "Blocked", "Evacuated");
            var declined =
                    AdminTool.run(dir(cluster, "m2"), "no\n", "cluster", "remove", "m3", "--force");
            assertThat(declined.errors()).isEqualTo("pileus: The member was not removed\n");

            var follower = leader(cluster).equals("m1") ? "m2" : "m1";
            admin(cluster, follower, "cluster", "remove", "m3", "--force", "-q");

            for (var member : List.of("m1", "m2")) {
                admin(cluster, member, "waitready", "-t", "120");
                awaitStatuses(cluster, member, "Online", "Online");
                assertThat(cluster.clientAt(member, "list", "-f", "csv")).isEmpty();
            }
        }
    }

    private static void awaitWaiting(PileusCluster cluster, String member, String awaited) {
        var reason =
                "Cluster upgrade in progress: member \"%s\" is waiting for %s to be upgraded"
                        .formatted(member, awaited);
        await().untilAsserted(() ->
                assertThat(admin(cluster, member, "waitready", "--allow-blocked", "-t", "120"))
                        .contains(reason));
        try (var server = open(cluster, member)) {
            assertThatThrownBy(() -> server.server().get())
                    .isInstanceOfSatisfying(
                            ClientException.class,
                            refused ->
                                    assertThat(refused.failure())
                                            .isEqualTo(new Failure.Refused(503, reason)));
        }
        assertThatThrownBy(() -> cluster.clientAt(member, "list")).hasMessageContaining(reason);
    }

    private static void awaitStatuses(PileusCluster cluster, String asked, String... statuses) {
        await().untilAsserted(() ->
                assertThat(members(cluster, asked))
                        .extracting(ClusterMember::status)
                        .containsExactly(statuses));
    }

    /// The release's join returns before the roles are assigned.
    private static void awaitVoters(PileusCluster cluster) {
        for (var member : NAMES) {
            await().until(() -> members(cluster, member).stream().allMatch(ClusterMember::isVoter));
        }
    }

    private static String leader(PileusCluster cluster) {
        return await().until(
                        () ->
                                members(cluster, "m1").stream()
                                        .filter(ClusterMember::isLeader)
                                        .toList(),
                        leaders -> leaders.size() == 1)
                .getFirst()
                .serverName();
    }

    private static List<ClusterMember> members(PileusCluster cluster, String asked) {
        try (var server = open(cluster, asked)) {
            return server.members().list();
        }
    }

    private static List<Long> pids(PileusCluster cluster) {
        return NAMES.stream()
                .map(member -> cluster.incus("query", "/1.0/instances/on-" + member + "/state"))
                .map(state -> Json.mapper().readTree(state).path("pid").asLong())
                .toList();
    }

    private static List<String> logLines(PileusCluster cluster) throws IOException {
        var lines = new ArrayList<String>();
        for (var member : NAMES) {
            lines.addAll(Files.readAllLines(cluster.root().resolve(member + ".out")));
        }
        return lines;
    }

    private static String admin(PileusCluster cluster, String member, String... words) {
        var result = AdminTool.run(dir(cluster, member), "", words);
        assertThat(result.code()).as(result.errors()).isZero();
        return result.output();
    }

    private static ServerClient open(PileusCluster cluster, String member) {
        return ServerClient.open(ClientSettings.unix(cluster.socket(member)));
    }

    private static Path dir(PileusCluster cluster, String member) {
        return cluster.member(member).stateDir();
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(250))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(ClientException.class);
    }
}
