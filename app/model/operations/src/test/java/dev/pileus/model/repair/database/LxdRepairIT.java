package dev.pileus.model.repair.database;

import static dev.pileus.model.repair.database.StandInHost.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Product;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.MemberShell;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealLxd;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Carries out the repairs with LXD's own tools, and checks what the cluster holds afterwards.
@RealLxd
class LxdRepairIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String STATE = "/state-directory";

    @Test
    void theSurvivorGoesOnAlone(@OwnCluster({"m1", "m2", "m3"}) LxdCluster cluster)
            throws Exception {
        furnish(cluster);
        try (var client = Peers.overSocket(cluster, "m1");
                var live =
                        LiveCluster.open(
                                new ClientSource(client),
                                Intervals.standard(),
                                InstantSource.system())) {
            assertThat(live.awaitFirst(TIMEOUT)).isTrue();
            cluster.killDaemon("m2");
            cluster.killDaemon("m3");
            live.refresh();
            var image =
                    await().atMost(TIMEOUT)
                            .until(live::image, now -> now.link() instanceof Link.Interrupted);
            var survivor = inspect(new Host(cluster, "m1", true));
            var probes = AnsweringMembers.probe(DatabaseMember.of(image, survivor.raft()));

            run(
                    new DatabaseRepair(new Diagnosis(image, probes, List.of(survivor)), "copy"),
                    client);
        }

        assertIntact(cluster);
        for (var lost : List.of("m2", "m3")) {
            assertThat(cluster.clusterMember(lost).config()).containsEntry(OwnWork.LEFT_OUT, "m1");
            cluster.lxc("cluster", "remove", lost, "--force", "--yes");
        }
        assertThat(cluster.clusterMembers()).map(ClusterMember::serverName).containsExactly("m1");
    }

    /// With a fourth member, the voters hand over their roles while they stop.
    @Test
    void theMembersMoveToOtherAddresses(@OwnCluster({"m1", "m2", "m3", "m4"}) LxdCluster cluster)
            throws Exception {
        furnish(cluster);
        var typed = new HashMap<String, String>();
        var hosts = new HashMap<Integer, Host>();
        for (var member : cluster.members()) {
            int port = FreePorts.free();
            typed.put(member.name(), "127.0.0.1:" + port);
            hosts.put(port, new Host(cluster, member.name(), false));
        }
        var inspected = inspect(new Host(cluster, "m1", false));

        try (var client = Peers.overSocket(cluster, "m1")) {
            run(
                    new AddressChange(
                            new NewAddresses(inspected.raft(), typed),
                            address -> hosts.get(address.port()),
                            inspected.commands(),
                            "copy"),
                    client);
        }

        cluster.awaitOnline();
        assertThat(cluster.clusterMembers())
                .hasSize(4)
                .allMatch(one -> one.url().equals("https://" + typed.get(one.serverName())));
        assertIntact(cluster);
    }

    /// Stores an instance and a setting, and waits until every member knows all voters.
    private static void furnish(LxdCluster cluster) {
        cluster.lxc("init", "--empty", "kept", "--target", "m1", "-c", "user.note=before");
        cluster.lxc("config", "set", "user.note", "before");
        for (var member : cluster.members()) {
            var host = new Host(cluster, member.name(), false);
            await("the roles on " + member.name())
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() ->
                            assertThat(RaftMembers.parse(host.raft()).holders())
                                    .hasSameSizeAs(cluster.members())
                                    .allMatch(node -> DatabaseMember.of(node).hasCopy())
                                    .filteredOn(node -> node.role().equals("voter"))
                                    .hasSize(3));
        }
    }

    private static void assertIntact(LxdCluster cluster) {
        assertThat(cluster.lxc("config", "get", "kept", "user.note")).isEqualTo("before");
        assertThat(cluster.lxc("config", "get", "user.note")).isEqualTo("before");
        cluster.lxc("config", "set", "kept", "user.note", "after");
        assertThat(cluster.lxc("config", "get", "kept", "user.note")).isEqualTo("after");
    }

    private static Inspection inspect(Host host) throws Exception {
        var attempt = Inspection.run(host, host.commands(), "", List.of());
        assertThat(attempt).isInstanceOf(Inspection.Attempt.Found.class);
        var inspection = ((Inspection.Attempt.Found) attempt).inspection();
        assertThat(inspection.member()).isEqualTo(host.host());
        return inspection;
    }

    private static void run(StepPlan plan, ServerClient client) {
        var outcome =
                new PlanRunner(client, () -> ConnectionMark.NONE)
                        .run(plan, Consent.to(plan), Progress.NONE);
        assertThat(outcome.isDone())
                .as(
                        outcome.remarks().stream()
                                .map(remark -> remark.sentences().in(ENGLISH))
                                .collect(Collectors.joining("\n")))
                .isTrue();
    }

    /// Runs commands in a member's state directory, and stops and starts its daemon.
    ///
    /// @param kills whether to stop with SIGKILL, as a service manager ends a daemon without quorum
    private record Host(LxdCluster cluster, String host, boolean kills) implements CommandShell {
        AdminCommands commands() {
            return new AdminCommands(
                    Product.LXD, cluster.daemonProgram().toString(), STATE, "stop", "start");
        }

        String raft() throws IOException, InterruptedException {
            var reply = run(commands().show(), "");
            assertThat(reply).isInstanceOf(HostReply.Succeeded.class);
            return ((HostReply.Succeeded) reply).output();
        }

        @Override
        public HostReply run(String command, String input)
                throws IOException, InterruptedException {
            switch (command) {
                case "stop" -> {
                    if (kills) {
                        cluster.killDaemon(host);
                    } else {
                        cluster.stopDaemon(host);
                    }
                }
                case "start" -> cluster.launchDaemon(host);
                default -> {
                    var state = cluster.member(host).stateDir().toString();
                    return new MemberShell("").run(command.replace(STATE, state), input);
                }
            }
            return new HostReply.Succeeded("");
        }
    }
}
