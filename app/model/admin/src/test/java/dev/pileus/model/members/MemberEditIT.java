package dev.pileus.model.members;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberUpdate;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Edits members of LXD and of our engine. The window's `ArrangementIT` does so on Incus.
class MemberEditIT {
    abstract static class Contract {
        final RealCluster cluster;
        final LiveRequests console;

        Contract(RealCluster cluster) throws InterruptedException {
            this.cluster = cluster;
            console = new LiveRequests(Peers.overSocket(cluster, "m1"));
            console.awaitImage(image -> !image.groups().isEmpty());
        }

        @AfterEach
        void close() {
            console.close();
        }

        @Test
        void keepsAKeyOfAnotherClientAndUndoesAMove() {
            var edit = editOfM2("rack-z", "", Map.of("user.rack", "7"), "default");
            cluster.client("cluster", "set", "m2", "user.by=another");
            console.run(edit);
            assertThat(cluster.clusterMember("m2").config())
                    .containsEntry("user.rack", "7")
                    .containsEntry("user.by", "another");
            awaitDomain("m2", "rack-z");

            movesAndUndoes(List.of("m1"));

            console.awaitImage(image -> member(image, "m2").config().containsKey("user.by"));
            console.run(editOfM2("default", "", Map.of(), "default"));
            awaitDomain("m2", "default");
            assertThat(cluster.clusterMember("m2").config())
                    .doesNotContainKeys("user.rack", "user.by");
        }

        void movesAndUndoes(List<String> members) {
            var moved = console.run(new MemberRequest.SetDomain(members, "rack-z"));
            members.forEach(member -> awaitDomain(member, "rack-z"));
            console.undo(moved);
            members.forEach(member -> awaitDomain(member, "default"));
        }

        MemberRequest editOfM2(
                String domain, String description, Map<String, String> config, String... groups) {
            var before = member(console.image(), "m2").writable();
            var after =
                    new MemberUpdate(before.roles(), domain, description, config, List.of(groups));
            return new MemberRequest.Edit(List.of(new MemberEdit.Change("m2", before, after)));
        }

        void awaitDomain(String name, String domain) {
            console.awaitImage(image -> member(image, name).failureDomain().equals(domain));
            assertThat(cluster.clusterMember(name).failureDomain()).isEqualTo(domain);
        }

        private static ClusterMember member(ClusterImage image, String name) {
            return image.member(name).orElseThrow().member();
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

        @Test
        void foreseesTheLossOfADomainAndMovesTwoMembersAtOnce() {
            awaitVerdict(Set.of("m2"), "The database keeps 2 of 3 votes and works.");
            var apart = console.run(new MemberRequest.SetDomain(List.of("m2"), "rack-z"));
            awaitDomain("m2", "rack-z");
            awaitVerdict(Set.of("m1", "m3"), "The database stops");

            movesAndUndoes(List.of("m1", "m3"));
            console.undo(apart);
        }

        private void awaitVerdict(Set<String> lost, String verdict) {
            console.awaitImage(image -> {
                var lines = WhatIf.of(image, lost, FailureImpact.of(image, lost)).lines();
                return PlanCase.ENGLISH.text(lines.getFirst()).startsWith(verdict);
            });
        }

        @Test
        void changesNothingIfAGroupIsDeletedMeanwhile() {
            cluster.client("cluster", "group", "create", "gpu");
            console.awaitImage(image -> image.group("gpu").isPresent());
            var late = console.plan(editOfM2("default", "by the door", Map.of(), "default", "gpu"));
            assertThat(late.obstacles()).isEmpty();
            cluster.client("cluster", "group", "delete", "gpu");

            assertThat(console.attempt(late).isDone()).isFalse();
            assertThat(cluster.clusterMember("m2").description()).isEmpty();

            console.run(editOfM2("default", "by the door", Map.of(), "default"));
            assertThat(cluster.clusterMember("m2").description()).isEqualTo("by the door");
            cluster.client("cluster", "set", "m2", "--property", "description=");
        }

        @Test
        void addsAMemberToAGroupAndUndoesIt() {
            cluster.client("cluster", "group", "create", "gpu");
            cluster.client("cluster", "group", "assign", "m2", "gpu");
            console.awaitImage(image -> image.group("gpu").isPresent());

            var added = console.run(new MemberRequest.AddToGroup(List.of("m1"), "gpu", ""));
            assertThat(cluster.clusterMember("m1").groups())
                    .containsExactlyInAnyOrder("default", "gpu");
            console.undo(added);
            assertThat(cluster.clusterMember("m1").groups()).containsExactly("default");

            cluster.client("cluster", "group", "assign", "m2", "default");
        }

        @Test
        void reportsWhatBecameOfTheEditOfAMemberThatDied() {
            var plan = console.plan(new MemberRequest.SetDomain(List.of("m3"), "rack-z"));
            assertThat(plan.obstacles()).isEmpty();
            cluster.killDaemon("m3");

            var outcome = console.attempt(plan);

            assertThat(cluster.clusterMember("m3").failureDomain())
                    .as(said(outcome.remarks()))
                    .isEqualTo(outcome.isDone() ? "rack-z" : "default");
            cluster.startDaemon("m3");
            cluster.awaitOnline();
            cluster.client("cluster", "set", "m3", "--property", "failure_domain=default");
        }
    }
}
