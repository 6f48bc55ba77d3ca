package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.members.maintenance.MaintenanceProgress.Stage;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// The servers do what the plans foresee.
class MaintenanceRunIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// What Incus and our engine have in common.
    abstract static class Contract {
        private final RealCluster cluster;

        Contract(RealCluster cluster) {
            this.cluster = cluster;
        }

        @Test
        void evacuatesAndRestoresAsPlanned() {
            try (var server = Peers.overSocket(cluster, "m2")) {
                List.of("a1", "a2", "a3", "a4").forEach(name -> cluster.launch(name, "m1"));
                // so many that m3 is the lighter one, however fast the server is
                List.of("b1", "b2", "b3", "b4", "b5").forEach(name -> cluster.launch(name, "m2"));
                cluster.client("config", "set", "a2", "cluster.evacuate=stop");
                cluster.client("stop", "-f", "a4");
                var before = cluster.client("list", "-f", "csv", "-c", "nsL");

                var plan = evacuation(server, "m1");
                assertThat(destinations(plan))
                        .containsExactly(
                                tuple("a1", new Destination.MovesTo("m3"), UserImpact.RESTARTS),
                                tuple(
                                        "a2",
                                        new Destination.StaysHere(),
                                        UserImpact.STOPPED_UNTIL_RESTORE),
                                tuple("a3", new Destination.MovesTo("m3"), UserImpact.RESTARTS),
                                tuple("a4", new Destination.MovesTo("m3"), UserImpact.WAS_STOPPED));
                wentAsPlanned(new MaintenanceRun(server).carryOut(plan));
                assertThat(cluster.client("list", "-f", "csv", "-c", "nsL"))
                        .isEqualTo(
                                """
                                a1,RUNNING,m3
                                a2,STOPPED,m1
                                a3,RUNNING,m3
                                a4,STOPPED,m3
                                b1,RUNNING,m2
                                b2,RUNNING,m2
                                b3,RUNNING,m2
                                b4,RUNNING,m2
                                b5,RUNNING,m2\
                                """);

                wentAsPlanned(new MaintenanceRun(server).carryOut(restore(server, "m1")));
                assertThat(cluster.client("list", "-f", "csv", "-c", "nsL")).isEqualTo(before);
            } finally {
                cluster.tidy();
            }
        }

        @Test
        void showsHowFarItIs() {
            try (var server = Peers.overSocket(cluster, "m2");
                    var live = Witness.watch(server)) {
                List.of("a1", "a2", "a3").forEach(name -> cluster.launch(name, "m1"));
                var plan = evacuation(server, "m1");
                var seen = ConcurrentHashMap.<Stage>newKeySet();
                live.subscribe(update ->
                        seen.addAll(
                                MaintenanceProgress.of(plan, update.image()).stages().values()));
                wentAsPlanned(new MaintenanceRun(server).carryOut(plan));

                await().atMost(TIMEOUT)
                        .until(() -> MaintenanceProgress.of(plan, live.image()).done() == 3);
                assertThat(seen).contains(Stage.WAITING, Stage.MOVING, Stage.DONE);
            } finally {
                cluster.tidy();
            }
        }
    }

    @Nested
    @RealIncus
    class OnIncus extends Contract {
        OnIncus(IncusCluster cluster) {
            super(cluster);
        }

        @Test
        void reachesAMemberThatTakesInstancesByGroupOnly(@OwnCluster IncusCluster cluster) {
            try (var server = Peers.overSocket(cluster, "m2")) {
                placeByGroup(cluster);

                var result = new MaintenanceRun(server).carryOut(evacuation(server, "m1"));

                wentAsPlanned(result);
                assertThat(locations(result)).containsEntry("a2", "m2");
            }
        }

        /// The server would take projects in the order of their creation, which it does not tell.
        @Test
        void namesOneTargetWhateverTheOrderOfProjects(@OwnCluster IncusCluster cluster) {
            try (var server = Peers.overSocket(cluster, "m2")) {
                project(cluster, "zz", "z1");
                project(cluster, "aa", "a1", "a2");

                var plan = evacuation(server, "m1");
                assertThat(destinations(plan))
                        .extracting(tuple -> tuple.toList().get(1))
                        .containsExactly(
                                new Destination.MovesTo("m2"),
                                new Destination.MovesTo("m3"),
                                new Destination.MovesTo("m2"));
                var result = new MaintenanceRun(server).carryOut(plan);

                wentAsPlanned(result);
                assertThat(locations(result)).isEqualTo(Map.of("a1", "m2", "a2", "m3", "z1", "m2"));
            }
        }

        private void project(IncusCluster cluster, String project, String... instances) {
            var features = List.of("features.images=false", "features.profiles=false");
            cluster.incus(
                    "project", "create", project, "-c", features.get(0), "-c", features.get(1));
            List.of(instances).forEach(name -> cluster.launch(name, "m1", "--project", project));
        }

        @Test
        void survivesTheLossOfTheMemberThatItTalksTo(@OwnCluster IncusCluster cluster) {
            var leader = name(cluster, true);
            var followers = followers(cluster);
            var evacuated = followers.getFirst();
            var lost = followers.getLast();
            cluster.incus("cluster", "set", lost, "scheduler.instance=manual");
            for (int i = 1; i <= 6; i++) {
                cluster.launch("a" + i, evacuated);
            }
            try (var server = Peers.overHttps(cluster, lost)) {
                var plan = evacuation(server, evacuated);
                var result =
                        CompletableFuture.supplyAsync(
                                () -> new MaintenanceRun(server).carryOut(plan));
                await().atMost(TIMEOUT)
                        .until(() ->
                                cluster.clientAt(leader, "list", "-f", "csv", "-c", "L")
                                        .contains(leader));
                cluster.killDaemon(lost);

                wentAsPlanned(result.join());
                assertThat(locations(result.join()).values()).containsOnly(leader);
            }
        }

        private String name(IncusCluster cluster, boolean leader) {
            return cluster.clusterMembers().stream()
                    .filter(member -> member.isLeader() == leader)
                    .findFirst()
                    .orElseThrow()
                    .serverName();
        }

        private List<String> followers(IncusCluster cluster) {
            return cluster.clusterMembers().stream()
                    .filter(member -> !member.isLeader())
                    .map(ClusterMember::serverName)
                    .toList();
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        /// 6.0.4 gives up at the first instance without a target, and stops the rest on the way. To
        /// members that take instances by group only it evacuates nothing, not even by that group.
        @Test
        void saysWhatTheFailureLeftStopped(@OwnCluster Incus6Cluster cluster) {
            try (var server = Peers.overSocket(cluster, "m2")) {
                placeByGroup(cluster);

                var plan = evacuation(server, "m1");
                var result = new MaintenanceRun(server).carryOut(plan);

                assertThat(result.ending())
                        .isEqualTo(
                                new Ending.Failed(
                                        "POST /1.0/cluster/members/m1/state",
                                        "Failed to evacuate instances: Couldn't find a cluster"
                                                + " member for the instance"));
                assertThat(destinations(plan))
                        .extracting(tuple -> tuple.toList().getLast())
                        .containsExactly(
                                UserImpact.RESTARTS,
                                UserImpact.STOPPED_BY_FAILURE,
                                UserImpact.RESTARTS,
                                UserImpact.STOPPED_BY_FAILURE);
                assertThat(result.instances())
                        .extracting(one -> one.instance().name(), InstanceResult::verdict)
                        .containsExactlyInAnyOrder(
                                tuple("a1", Verdict.AS_PLANNED),
                                tuple("a2", Verdict.LEFT_STOPPED),
                                tuple("a3", Verdict.AS_PLANNED),
                                tuple("a4", Verdict.LEFT_STOPPED));
                assertThat(cluster.incus("list", "-f", "csv", "-c", "nsL"))
                        .isEqualTo(
                                """
                                a1,RUNNING,m3
                                a2,STOPPED,m1
                                a3,RUNNING,m3
                                a4,STOPPED,m1\
                                """);
            }
        }
    }

    /// Starts four instances on `m1`. One is placed in a group whose only other member, `m2`, takes
    /// instances by group only.
    private static void placeByGroup(IncusCluster cluster) {
        cluster.incus("cluster", "group", "create", "gpu");
        cluster.incus("cluster", "group", "add", "m1", "gpu");
        cluster.launch("a1", "m1");
        cluster.launch("a2", "@gpu");
        cluster.launch("a3", "m1");
        cluster.launch("a4", "m1", "-c", "cluster.evacuate=stop");
        cluster.incus("cluster", "group", "add", "m2", "gpu");
        cluster.incus("cluster", "set", "m2", "scheduler.instance=group");
    }

    @Nested
    @RealPileus
    @RealContainers
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) {
            super(cluster);
        }

        @Test
        void stopsWhatHasNowhereToGoAndStartsNothingThatWasStopped(PileusCluster cluster) {
            cluster.client("cluster", "set", "m2", "scheduler.instance=manual");
            cluster.client("cluster", "set", "m3", "scheduler.instance=group");
            try (var server = Peers.overSocket(cluster, "m2")) {
                cluster.launch("a1", "m1");
                cluster.launch("a2", "m1", "-c", "volatile.cluster.group=default");
                cluster.launch("a3", "m1", "-c", "volatile.cluster.group=default");
                cluster.client("config", "set", "a3", "boot.autostart=true");
                cluster.client("stop", "-f", "a3");
                var plan = evacuation(server, "m1");

                assertThat(destinations(plan))
                        .extracting(tuple -> tuple.toList().getLast())
                        .containsExactly(
                                UserImpact.STOPPED_UNTIL_RESTORE,
                                UserImpact.RESTARTS,
                                UserImpact.WAS_STOPPED);
                wentAsPlanned(new MaintenanceRun(server).carryOut(plan));
                assertThat(cluster.client("list", "-f", "csv", "-c", "nsL"))
                        .isEqualTo("a1,STOPPED,m1\na2,RUNNING,m3\na3,STOPPED,m3");
                wentAsPlanned(new MaintenanceRun(server).carryOut(restore(server, "m1")));
                assertThat(cluster.client("list", "-f", "csv", "-c", "nsL"))
                        .isEqualTo("a1,RUNNING,m1\na2,RUNNING,m1\na3,STOPPED,m1");
            } finally {
                cluster.client("cluster", "unset", "m2", "scheduler.instance");
                cluster.client("cluster", "unset", "m3", "scheduler.instance");
                cluster.tidy();
            }
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void evacuatesAndRestoresAsPlanned(LxdCluster cluster) {
            try (var server = Peers.overSocket(cluster, "m1")) {
                List.of("a1", "a2").forEach(name -> cluster.launch(name, "m2"));
                cluster.launch("a3", "m2", "-c", "cluster.evacuate=stop");
                cluster.launch("b1", "m1");
                var before = cluster.lxc("list", "-f", "csv", "-c", "nsL");

                wentAsPlanned(new MaintenanceRun(server).carryOut(evacuation(server, "m2")));
                assertThat(cluster.lxc("list", "-f", "csv", "-c", "nsL"))
                        .isEqualTo(
                                """
                                a1,RUNNING,m1
                                a2,RUNNING,m1
                                a3,STOPPED,m2
                                b1,RUNNING,m1\
                                """);

                wentAsPlanned(new MaintenanceRun(server).carryOut(restore(server, "m2")));
                assertThat(cluster.lxc("list", "-f", "csv", "-c", "nsL")).isEqualTo(before);
            } finally {
                cluster.tidy();
            }
        }

        @Test
        void skipsWhatHasNowhereToGo(LxdCluster cluster) {
            cluster.lxc("cluster", "set", "m1", "scheduler.instance=manual");
            try (var server = Peers.overSocket(cluster, "m1")) {
                cluster.launch("a1", "m2");
                var plan = evacuation(server, "m2");

                assertThat(destinations(plan))
                        .extracting(tuple -> tuple.toList().getLast())
                        .containsExactly(UserImpact.STOPPED_UNTIL_RESTORE);
                wentAsPlanned(new MaintenanceRun(server).carryOut(plan));
                wentAsPlanned(new MaintenanceRun(server).carryOut(restore(server, "m2")));
                assertThat(cluster.lxc("list", "-f", "csv", "-c", "nsL"))
                        .isEqualTo("a1,RUNNING,m2");
            } finally {
                cluster.lxc("cluster", "set", "m1", "scheduler.instance=all");
                cluster.tidy();
            }
        }

        @Test
        void failsAtAContainerThatShouldMoveLive(LxdCluster cluster) {
            try (var server = Peers.overSocket(cluster, "m1")) {
                cluster.launch("a1", "m2", "-c", "cluster.evacuate=live-migrate");
                cluster.launch("a2", "m2");
                var result = new MaintenanceRun(server).carryOut(evacuation(server, "m2"));

                assertThat(result.ending()).isInstanceOf(Ending.MoveFailed.class);
                assertThat(result.instances())
                        .extracting(InstanceResult::verdict)
                        .containsExactly(Verdict.NOT_MOVED, Verdict.AS_PLANNED);
            } finally {
                cluster.tidy();
            }
        }
    }

    private static EvacuationForecast evacuation(ServerApi server, String member) {
        Peers.awaitQuiet(server);
        return EvacuationForecast.of(Witness.image(server), member, EvacuationMode.AUTOMATIC);
    }

    private static RestoreForecast restore(ServerApi server, String member) {
        return RestoreForecast.of(Witness.image(server), member, RestoreMode.EVERYTHING);
    }

    private static List<Tuple> destinations(EvacuationForecast plan) {
        return plan.instances().stream()
                .sorted(Comparator.comparing(InstanceForecast::instance))
                .map(one -> tuple(one.instance(), one.destination(), one.meanwhile()))
                .toList();
    }

    private static Map<String, String> locations(MaintenanceResult result) {
        return result.instances().stream()
                .collect(Collectors.toMap(one -> one.instance().name(), InstanceResult::location));
    }

    private static void wentAsPlanned(MaintenanceResult result) {
        assertThat(result.ending()).isEqualTo(new Ending.Done());
        assertThat(result.instances())
                .isNotEmpty()
                .extracting(InstanceResult::verdict)
                .containsOnly(Verdict.AS_PLANNED);
    }
}
