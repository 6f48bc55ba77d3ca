package dev.pileus.model.definitions;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Creates and deletes pools, networks, projects and profiles on our engine. The window's
/// `DefinitionsIT` and `NetworksIT` do so on Incus.
@RealPileus
class DefinitionChangeIT {
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

    private final PileusCluster cluster;
    private final LiveRequests console;

    DefinitionChangeIT(PileusCluster cluster) throws InterruptedException {
        this.cluster = cluster;
        console = new LiveRequests(Peers.overSocket(cluster, "m1"));
        console.awaitImage(image -> image.pending().isEmpty());
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void finishesAPoolAndANetworkThatWereStoppedHalfWay() {
        for (var wanted : poolAndBridge("pileus-it2", false)) {
            var plan = console.plan(new DefinitionChange.Define(wanted));
            var stopped = console.attempt(plan, new StopAfterOneStep());
            assertThat(said(stopped.remarks())).contains("You have stopped it.");
            console.awaitImage(image -> wanted.in(image).status().equals("Pending"));

            console.retry(plan, stopped);
            awaitCreatedAndDelete(wanted);
        }
    }

    @Test
    void finishesAPoolAndANetworkThatWereBegunWhileAMemberWasDown() {
        cluster.killDaemon("m3");
        awaitThird(MemberStatus.OFFLINE);
        for (var wanted : poolAndBridge("pileus-it1", false)) {
            var plan = console.plan(new DefinitionChange.Define(wanted));
            assertThat(said(plan.cautions())).contains("m3: no answer.", "You can define it now");
            assertThat(console.attempt(plan).isDone()).isTrue();
            console.awaitImage(image -> wanted.in(image).status().equals("Pending"));
        }

        cluster.startDaemon("m3");
        cluster.awaitOnline();
        awaitThird(MemberStatus.ONLINE);
        for (var wanted : poolAndBridge("pileus-it1", true)) {
            assertThat(MEMBERS)
                    .noneMatch(member -> wanted.shareOf(console.client, member).isCreated());
            console.run(new DefinitionChange.Define(wanted));
            assertThat(cluster.client(wanted.kind().command, "get", wanted.name(), "user.rack"))
                    .isEqualTo("7");
            awaitCreatedAndDelete(wanted);
        }
    }

    @Test
    void createsAProfileOnceItsNameIsFreeAndDeletesItWithItsProject() {
        console.run(
                new DefinitionChange.CreateProject(
                        "blue", "", Map.of("features.profiles", "true")));
        console.awaitImage(image -> image.definitions().project("blue").isPresent());
        var plan = console.plan(new DefinitionChange.CreateProfile("blue", "web", ""));
        cluster.client("profile", "create", "web", "--project", "blue");
        var refused = console.attempt(plan);
        assertThat(said(refused.remarks())).contains("The profile “web” was not created.");

        cluster.client("profile", "delete", "web", "--project", "blue");
        assertThat(said(console.retry(plan, refused).remarks()))
                .contains("Created the profile “web”.");
        console.awaitImage(image -> image.definitions().profile("blue", "web").isPresent());
        assertThat(cluster.client("profile", "list", "--project", "blue", "-f", "csv"))
                .contains("web");

        console.run(deletion(new Entity.Profile("blue", "web")));
        console.awaitImage(image ->
                image.definitions().profile("blue", "web").isEmpty()
                        && console.plan(deletion(new Entity.Project("blue")))
                                .obstacles()
                                .isEmpty());
        console.run(deletion(new Entity.Project("blue")));
        console.awaitImage(image -> image.definitions().project("blue").isEmpty());
        assertThat(said(console.plan(deletion(new Entity.Project("default"))).obstacles()))
                .contains("default is in use");
    }

    /// Returns the requests for a pool and a bridge of one name.
    ///
    /// @param begun whether they finish what is pending, and so write each member's settings again
    private static List<DefinitionRequest> poolAndBridge(String name, boolean begun) {
        var common = Map.of("user.rack", "7");
        Map<String, Map<String, String>> own =
                Map.of("m1", Map.of(), "m2", Map.of(), "m3", Map.of());
        return List.of(
                new DefinitionRequest(
                        Kind.POOL, "", name, "dir", "", common, own, begun, List.of()),
                new DefinitionRequest(
                        Kind.NETWORK,
                        "default",
                        name,
                        "bridge",
                        "",
                        common,
                        own,
                        begun,
                        List.of()));
    }

    private static DefinitionChange deletion(Entity entity) {
        return new DefinitionChange.Delete(List.of(entity));
    }

    private void awaitCreatedAndDelete(DefinitionRequest wanted) {
        console.awaitImage(image -> wanted.in(image).isCreated());
        console.run(deletion(wanted.entity()));
        console.awaitImage(image -> wanted.in(image).status().isEmpty());
    }

    private void awaitThird(MemberStatus status) {
        console.awaitImage(image -> {
            var member = image.member("m3").orElseThrow();
            return member.condition() == status
                    && member.isSilent() == (status == MemberStatus.OFFLINE);
        });
    }

    private static final class StopAfterOneStep implements PlannedChange.Progress {
        private volatile boolean stopped;

        @Override
        public void tell(Phrase what, double share) {
            // not shown
        }

        @Override
        public void tell(Object row, PlanSheet.State state) {
            if (state.equals(PlanSheet.State.DONE)) {
                stopped = true;
            }
        }

        @Override
        public boolean isStopped() {
            return stopped;
        }
    }
}
