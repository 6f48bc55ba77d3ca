package dev.pileus.model.balance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Evacuates the replicas on one member, and restores it with the stock client.
class ReplicaEvacuationIT {
    private static final String RULE = "user.pileus.apart=db";
    private static final String READINESS = "user.pileus.readiness.command=";
    private static final MemberRequest.Evacuate EVACUATE =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);

    @Test
    @RealIncus
    void onIncus(@OwnCluster IncusCluster cluster) throws InterruptedException {
        evacuateAndRestore(cluster, RULE);
    }

    /// Uses a placement group where LXD has them.
    @Test
    @RealLxd
    void onLxd(@OwnCluster({"m1", "m2", "m3"}) LxdCluster cluster) throws InterruptedException {
        boolean groups = cluster.hasExtension("instance_placement_groups");
        if (groups) {
            cluster.client("placement-group", "create", "db", "policy=spread", "rigor=permissive");
        }
        evacuateAndRestore(cluster, groups ? "placement.group=db" : RULE);
    }

    @Test
    @RealPileus
    void onPileus(@OwnCluster PileusCluster cluster) throws InterruptedException {
        evacuateAndRestore(cluster, RULE);
    }

    @Test
    @RealIncus
    void plansCountNoReplicaOnADeadMember(@OwnCluster IncusCluster cluster)
            throws InterruptedException {
        for (var name : List.of("db1", "db2", "db3")) {
            cluster.launch(
                    name,
                    name.equals("db3") ? "m3" : "m1",
                    "-c",
                    RULE,
                    "-c",
                    "limits.memory=64MiB");
        }
        cluster.killDaemon("m3");
        cluster.awaitStatus("m3", MemberStatus.OFFLINE);
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var image =
                    console.awaitImage(now ->
                            now.pending().isEmpty()
                                    && now.member("m3").orElseThrow().isSilent()
                                    && now.members().stream()
                                                    .filter(one -> one.load().isPresent())
                                                    .count()
                                            >= 2);
            var stopping = console.plan(new MemberRequest.Evacuate("m1", EvacuationMode.STOP));
            var moving = console.plan(EVACUATE);
            var proposal = Balancer.propose(image, BalanceLimits.DEFAULT);

            assertThat(LiveRequests.said(stopping.cautions())).contains("db is interrupted");
            assertThat(LiveRequests.said(moving.cautions()))
                    .contains("db1 may share m2")
                    .doesNotContain("interrupted");
            assertThat(proposal.moves()).extracting(BalanceProposal.Move::to).containsExactly("m2");
            assertThat(PlanCase.ENGLISH.text(proposal.detail())).contains("m3");
            console.run(proposal.request());
        }
    }

    private static void evacuateAndRestore(RealCluster cluster, String rule)
            throws InterruptedException {
        var once = "user.pileus.readiness.timeout=1";
        cluster.launch("db1", "m1", "-c", rule, "-c", READINESS + "false", "-c", once);
        cluster.launch("db2", "m1", "-c", rule, "-c", READINESS + "true");
        cluster.launch("db3", "m1", "-c", rule);
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            awaitRunning(console, "m1");
            var halted = console.attempt(console.plan(EVACUATE));
            assertThat(halted.isDone()).isFalse();
            assertThat(LiveRequests.said(halted.remarks()))
                    .contains("db1 is not ready after its move");
            assertThat(instances(cluster))
                    .isEqualTo("db1,RUNNING,m2\ndb2,RUNNING,m1\ndb3,RUNNING,m1");

            // The server would send db2 to m2, which is no fuller than m3 and comes first.
            cluster.launch("other", "m3");
            console.awaitImage(image -> image.instances().size() == 4);
            awaitRunning(console, "m2");
            assertThat(cautionsOfMove(console, "db2", "db3")).contains("is known to be ready");
            assertThat(cautionsOfMove(console, "db3")).doesNotContain("interrupt");
            awaitRunning(console, "m2");
            var evacuated = console.attempt(console.plan(EVACUATE));
            assertThat(evacuated.report())
                    .as(LiveRequests.said(evacuated.remarks()))
                    .map(ResultReport::isAsPlanned)
                    .contains(true);
            assertThat(instances(cluster))
                    .isEqualTo("db1,RUNNING,m2\ndb2,RUNNING,m3\ndb3,RUNNING,m2");
        }
        cluster.client("cluster", "restore", "--force", "m1");
        assertThat(instances(cluster)).isEqualTo("db1,RUNNING,m1\ndb2,RUNNING,m1\ndb3,RUNNING,m1");
        assertThat(cluster.client("config", "get", "db2", Instance.EVACUATE_ORIGIN)).isEmpty();
    }

    /// Plans a move to m3 with the answers of the readiness commands.
    private static String cautionsOfMove(LiveRequests console, String... names) {
        var keys = Stream.of(names).map(name -> new InstanceKey("default", name)).toList();
        var image = console.image();
        var need = new ReplicaReadiness(Set.copyOf(keys));
        var facts =
                PlanFacts.of(image, "").with(need, Optional.of(need.ask(console.client, image)));
        var request = new InstanceRequest.Move(keys, "m3");
        return LiveRequests.said(Planner.plan(request, facts).cautions());
    }

    private static void awaitRunning(LiveRequests console, String firstOn) {
        console.awaitImage(image ->
                image.instancesOn(firstOn).stream().anyMatch(one -> one.name().equals("db1"))
                        && image.instances().stream().allMatch(Instance::isRunning)
                        && !ApartRules.of(image).replicas().isEmpty()
                        && image.operations().stream()
                                .allMatch(one ->
                                        one.isFinished()
                                                || one.operationClass()
                                                        .equals(Operation.CLASS_TOKEN)));
    }

    private static String instances(RealCluster cluster) {
        return cluster.client("list", "db", "-f", "csv", "-c", "nsL");
    }
}
