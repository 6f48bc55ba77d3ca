package dev.pileus.model.members;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterGroup;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Changes the cluster groups of LXD and of our engine. The window's `GroupsIT` does so on Incus.
class GroupRequestIT {
    abstract static class Contract {
        private final RealCluster cluster;
        private final LiveRequests console;

        Contract(RealCluster cluster) throws InterruptedException {
            this.cluster = cluster;
            console = new LiveRequests(Peers.overSocket(cluster, "m1"));
            console.awaitImage(image -> image.group("default").isPresent());
        }

        @AfterEach
        void close() {
            console.close();
        }

        @Test
        void createsRenamesDeletesAndUndoes() {
            console.run(new GroupRequest.Create("gpu", "", List.of("m2")));
            awaitMembers("gpu", List.of("m2")::equals);

            // From now on m2 is in no other group.
            cluster.client("cluster", "group", "assign", "m2", "gpu");
            awaitMembers("default", members -> !members.contains("m2"));
            var rename =
                    console.plan(
                            new GroupRequest.Edit(
                                    "gpu", "fast", Optional.empty(), List.of(), List.of()));
            console.client.members().change("m1", old -> old.withGroups(List.of("default", "gpu")));
            console.run(rename);
            awaitMembers("fast", List.of("m1", "m2")::equals);
            cluster.client("cluster", "group", "assign", "m1", "default");
            awaitMembers("fast", List.of("m2")::equals);

            console.undo(deleteFast());
            awaitMembers("default", members -> !members.contains("m2"));
            awaitMembers("fast", List.of("m2")::equals);
            deleteFast();
        }

        private Outcome deleteFast() {
            var deleted = console.run(new GroupRequest.Delete("fast"));
            assertThat(said(deleted.remarks()))
                    .contains("The group “fast” is deleted; its members stay.");
            awaitMembers("default", members -> members.contains("m2"));
            console.awaitImage(image -> image.group("fast").isEmpty());
            return deleted;
        }

        @Test
        void failsWhileTheServerIsDownAndAfterTheGroupIsDeleted() {
            cluster.client("cluster", "group", "create", "nightly");
            console.awaitImage(image -> image.group("nightly").isPresent());
            var edit =
                    new GroupRequest.Edit(
                            "nightly", "nightly", Optional.of("lost"), List.of(), List.of());
            var plan = console.plan(edit);

            cluster.killDaemon("m1");
            assertThat(said(console.attempt(plan).remarks()))
                    .contains("The group “nightly” was not changed.");
            cluster.startDaemon("m1");
            cluster.awaitOnline();
            console.awaitImage(image -> image.link() instanceof Link.Connected);
            assertThat(cluster.client("cluster", "group", "show", "nightly"))
                    .doesNotContain("lost");

            cluster.client("cluster", "group", "delete", "nightly");
            var late = console.attempt(plan);
            assertThat(late.isDone()).isFalse();
            assertThat(said(late.remarks())).doesNotContain("Changed ");
        }

        private void awaitMembers(String group, Predicate<List<String>> wanted) {
            // LXD 6 lists the members in the order of their arrival.
            console.awaitImage(image ->
                    image.group(group)
                            .map(ClusterGroup::members)
                            .filter(members -> wanted.test(members.stream().sorted().toList()))
                            .isPresent());
        }
    }

    @Nested
    @RealLxd
    class OnLxd extends Contract {
        OnLxd(LxdCluster cluster) throws InterruptedException {
            super(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) throws InterruptedException {
            super(cluster);
        }
    }
}
