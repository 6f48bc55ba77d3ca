package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Creates, edits, deletes and restores the forwards of two members that share a listen address.
@Timeout(600)
class BridgeForwardsIT {
    private static final ForwardKind KIND = ForwardKind.INSTANCE;
    private static final ForwardKind.Id FIRST =
            new ForwardKind.Id("default", "pltfw0", "192.0.2.7", "m1");
    private static final ForwardKind.Id SECOND =
            new ForwardKind.Id("default", "pltfw0", "192.0.2.7", "m2");
    private static final JsonFields PORT =
            JsonFields.parse("protocol=tcp listen_port=80 target_address=10.99.0.2");

    @Test
    @RealIncus
    void keepsMembersApartOnIncus() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces())) {
            check(cluster);
        }
    }

    @Test
    @RealLxd
    void keepsMembersApartOnLxd() throws Exception {
        try (var cluster = LxdCluster.start(ClusterOptions.size(2).inNamespaces())) {
            check(cluster);
        }
    }

    @Test
    @RealPileus
    void keepsMembersApartOnPileus() throws Exception {
        try (var cluster = PileusCluster.start(ClusterOptions.size(2).inNamespaces())) {
            check(cluster);
        }
    }

    private static void check(RealCluster cluster) throws Exception {
        cluster.client("network", "create", "pltfw0", "--target=m1");
        cluster.client("network", "create", "pltfw0", "--target=m2");
        cluster.client(
                "network", "create", "pltfw0", "ipv4.address=10.99.0.1/24", "ipv6.address=none");
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var server = console.client;

            console.run(plan(console, KIND.publish(server, SECOND, PORT)));
            var outdated = KIND.publish(server, SECOND, PORT.with("listen_port", "81"));
            cluster.client(
                    "network",
                    "forward",
                    "set",
                    "pltfw0",
                    "192.0.2.7",
                    "user.team=shop",
                    "--target=m2");
            assertThat(LiveRequests.said(console.attempt(plan(console, outdated)).remarks()))
                    .contains("nothing was overwritten");

            console.run(
                    plan(console, KIND.publish(server, SECOND, PORT.with("listen_port", "81"))));
            var edited = KIND.read(server, SECOND).value();
            assertThat(edited.ports()).hasSize(2);
            assertThat(edited.config()).containsEntry("user.team", "shop");

            console.run(plan(console, KIND.publish(server, FIRST, PORT)));
            var deleted = console.run(plan(console, DefinitionChange.deletion(SECOND)));
            assertThat(KIND.list(server)).map(KIND::subject).containsExactly(FIRST);
            console.undo(deleted);
            assertThat(KIND.read(server, SECOND).value()).isEqualTo(edited);

            // Incus 7 takes the first member's row, and violates a constraint of its database.
            var shared =
                    console.attempt(
                            plan(
                                    console,
                                    KIND.publish(server, SECOND, PORT.with("listen_port", "82"))));
            if (!shared.isDone()) {
                assertThat(cluster).isInstanceOf(IncusCluster.class);
                assertThat(LiveRequests.said(shared.remarks())).contains("UNIQUE constraint");
            }
            assertThat(KIND.read(server, SECOND).value().ports()).hasSize(shared.isDone() ? 3 : 2);
            assertThat(KIND.read(server, FIRST).value().ports()).containsExactly(PORT);
        }
    }

    private static PlannedChange plan(LiveRequests console, PlanRequest request) {
        var listed = KIND.list(console.client);
        return Planner.plan(
                request,
                PlanFacts.of(
                        console.awaitImage(image ->
                                KIND.doubt(image).isEmpty() && KIND.in(image).equals(listed)),
                        ""));
    }
}
