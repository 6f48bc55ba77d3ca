package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Evacuates and restores the failure domain `rack-a`, which holds `m2` and `m3`, in one plan.
@RealContainers
class SeveralMembersIT {
    private static final ClusterOptions CLUSTER =
            ClusterOptions.size(4).failureDomain("m2", "rack-a").failureDomain("m3", "rack-a");
    private static final String[] AT_HOME = {
        "pinned,RUNNING,m3", "web-1,RUNNING,m2", "web-2,RUNNING,m3"
    };

    @TempDir private Path home;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        maintain(IncusCluster::start, SeveralMembersIT::keepsReplicasApart);
    }

    @Test
    @RealLxd
    void onLxd() throws IOException {
        maintain(LxdCluster::start, SeveralMembersIT::refusesWrongArguments);
    }

    @Test
    @RealPileus
    void onPileus() throws IOException {
        maintain(PileusCluster::start, SeveralMembersIT::stopsAtAReplicaThatIsNotReady);
    }

    /// Runs `first` while all members are online, and the common part while `m4` is offline.
    private void maintain(Function<ClusterOptions, RealCluster> start, Consumer<JoinSite> first)
            throws IOException {
        var socket = home.resolve("socket");
        try (var cluster = start.apply(CLUSTER);
                var proxy = new GateProxy(socket, cluster.socket("m1"))) {
            cluster.launch("web-1", "m2", "-c", "user.pileus.apart=web");
            cluster.launch("web-2", "m3", "-c", "user.pileus.apart=web");
            cluster.launch("pinned", "m3", "-c", "cluster.evacuate=stop");
            var site = new JoinSite(cluster, home);

            first.accept(site);
            cluster.stopDaemon("m4");
            cluster.awaitStatus("m4", MemberStatus.OFFLINE);
            assertThat(site.plan(ApplyCommand.REFUSED, "evacuate m2 m4"))
                    .contains("m4 does not answer");
            namesTheFailedMemberAndDoesTheRest(site, proxy, socket);
        }
    }

    private static void keepsReplicasApart(JoinSite site) {
        site.plan(0, "evacuate m2 m3");
        assertThat(site.apply(0)).contains("m2, m3 are evacuated.");
        assertThat(instances(site))
                .containsExactly("pinned,STOPPED,m3", "web-1,RUNNING,m1", "web-2,RUNNING,m4");

        site.plan(0, "restore m2 m3");
        site.apply(0);
        assertThat(instances(site)).containsExactly(AT_HOME);
    }

    /// The file in `/dev` that makes `web-1` ready does not outlive its restart.
    private static void stopsAtAReplicaThatIsNotReady(JoinSite site) {
        var key = "user.pileus.readiness.";
        site.client("exec web-1 -- busybox touch /dev/ready");
        site.cluster()
                .client(
                        "config",
                        "set",
                        "web-1",
                        key + "command=test -e /dev/ready",
                        key + "timeout=8");

        site.plan(0, "evacuate m2 m3");
        assertThat(site.apply(1)).contains("The evacuation of m3 did not start.", "web-1");
        assertThat(instances(site))
                .containsExactly("pinned,RUNNING,m3", "web-1,RUNNING,m1", "web-2,RUNNING,m3");

        site.client("config unset web-1 " + key + "command");
        assertThat(site.plan(0, "restore m2 m3")).contains("m3 is not evacuated");
        site.apply(0);
    }

    private static void refusesWrongArguments(JoinSite site) {
        assertThat(site.plan(CommandFailure.USAGE, "evacuate"))
                .contains("Name at least one member");
        assertThat(site.plan(CommandFailure.USAGE, "restore --domain moon"))
                .contains("domain moon");
        assertThat(site.plan(CommandFailure.FAILED, "evacuate m2 m9")).contains("no member m9");
    }

    private static void namesTheFailedMemberAndDoesTheRest(
            JoinSite site, GateProxy proxy, Path socket) {
        assertThat(site.plan(0, "evacuate --domain rack-a --connect unix:" + socket))
                .contains("Evacuate m2, m3", "if m2, m3 go down together")
                .contains("web-1 m2 m1", "web-2 m3 m1", "may not stay apart");
        var firstRequest = proxy.hold("^POST /1.0/cluster/members/m2/state");
        var applied = site.applyUntil(1, firstRequest);
        var records = records(site.cluster());
        var halfway = instances(site);
        proxy.admit(line -> !line.startsWith("POST /1.0/cluster/members/m3/state"));
        firstRequest.pass();

        assertThat(applied.join()).contains("m2 is evacuated.", "Left to do: m3.");
        assertThat(records)
                .map(work -> work.claim().members())
                .containsExactly(List.of("m2", "m3"));
        assertThat(halfway).contains("web-1,RUNNING,m1", "web-2,RUNNING,m3");
        assertThat(records(site.cluster())).isEmpty();
        assertThat(evacuated(site)).containsExactly("m2");

        assertThat(site.plan(0, "evacuate m2 m3")).contains("m2 is evacuated already");
        site.apply(0);
        assertThat(evacuated(site)).containsExactly("m2", "m3");
        assertThat(instances(site))
                .containsExactly("pinned,STOPPED,m3", "web-1,RUNNING,m1", "web-2,RUNNING,m1");

        site.plan(0, "restore --domain rack-a");
        assertThat(site.apply(0)).contains("m2, m3 are restored.");
        assertThat(evacuated(site)).isEmpty();
        assertThat(instances(site)).containsExactly(AT_HOME);
    }

    private static List<String> instances(JoinSite site) {
        return site.client("list -c nsL -f csv").lines().sorted().toList();
    }

    private static List<String> evacuated(JoinSite site) {
        return site.cluster().clusterMembers().stream()
                .filter(member -> member.condition() == MemberStatus.EVACUATED)
                .map(ClusterMember::serverName)
                .sorted()
                .toList();
    }

    private static List<WorkRecord> records(RealCluster cluster) {
        try (var server = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            return WorkRecords.among(server.profiles().list("default")).all();
        }
    }
}
