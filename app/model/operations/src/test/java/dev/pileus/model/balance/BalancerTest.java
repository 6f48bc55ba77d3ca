package dev.pileus.model.balance;

import static dev.pileus.model.balance.Sketch.GIB;
import static dev.pileus.model.balance.Sketch.container;
import static dev.pileus.model.balance.Sketch.live;
import static dev.pileus.model.balance.Sketch.replica;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.balance.BalanceProposal.Memory;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BalancerTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private static BalanceProposal propose(Sketch cluster) {
        return Balancer.propose(cluster.image(), BalanceLimits.DEFAULT);
    }

    private static List<String> moves(BalanceProposal proposal) {
        return proposal.moves().stream()
                .map(one -> one.instance().name() + " " + one.to())
                .toList();
    }

    private static String text(BalanceProposal proposal) {
        return ENGLISH.text(proposal.headline()) + " " + ENGLISH.text(proposal.detail());
    }

    private static Sketch pair(UnaryOperator<Guest> change, long... sizes) {
        return new Sketch(sizes)
                .add(
                        change.apply(replica(container("a", "m1", 2), "db")),
                        change.apply(replica(container("b", "m1", 1), "db")));
    }

    @Test
    void mendsARuleAndThenEvensOutMemory() {
        var cluster =
                new Sketch(64, 64, 64)
                        .add(
                                replica(container("db-1", "m1", 16), "db"),
                                replica(live("db-2", "m1", 16), "db"),
                                container("search", "m1", 8),
                                container("queue", "m1", 10),
                                replica(container("web-1", "m1", 4), "web"),
                                container("build", "m2", 12),
                                container("cache", "m2", 6),
                                replica(container("web-2", "m2", 4), "web"),
                                container("mail", "m3", 12),
                                replica(container("web-3", "m3", 4), "web"));
        cluster.totals.keySet().forEach(name -> cluster.scene.member(name, "failure_domain", name));

        var proposal = propose(cluster);

        assertThat(moves(proposal)).containsExactly("db-2 m3", "search m2");
        assertThat(proposal.memory()).containsEntry("m1", new Memory(54 * GIB, 30 * GIB, 64 * GIB));
        assertThat(text(proposal))
                .isEqualTo(
                        "2 moves put db-1 and db-2 in different failure domains, and bring the fullest"
                                + " member from 84 % to 50 %. db-2 moves live. search restarts."
                                + " Afterwards there is memory to evacuate any one member.");
        assertThat(new Messages(Language.JAPANESE, Clock.systemUTC()).text(proposal.headline()))
                .isEqualTo("2 回の移動：db-1 と db-2 を別々の障害ドメインに置きます。最も高いメモリ使用率を 84 % から 50 % に下げます。");
    }

    @Test
    void comparesSharesAndToleratesTenPoints() {
        var cluster =
                new Sketch(100, 200)
                        .add(live("a", "m1", 25), live("b", "m1", 4), live("c", "m2", 40));

        assertThat(text(propose(cluster)))
                .isEqualTo("The cluster is balanced. There is memory to evacuate any one member.");
    }

    @Test
    void saysThatTheMemoryOfAMovedInstanceIsAGuess() {
        var cluster =
                new Sketch(64, 64)
                        .add(replica(Guest.running("a"), "db"), replica(Guest.running("b"), "db"));

        assertThat(text(propose(cluster))).containsPattern("The memory of [ab] is only a guess");
    }

    @Test
    void anUnreadPlacementGroupIsNotCalledBalanced() {
        var cluster =
                new Sketch(64, 64)
                        .add(
                                container("a", "m1", 1).with(PlacementGroups.KEY, "g"),
                                container("b", "m1", 1).with(PlacementGroups.KEY, "g"));

        assertThat(text(propose(cluster)))
                .startsWith("Balance has no move to propose. The placement group g has not been");
    }

    @Test
    void restartsNothingForATrivialGain() {
        var cluster =
                new Sketch(100, 100).add(container("big", "m1", 40), container("tiny", "m1", 1));

        assertThat(text(propose(cluster)))
                .startsWith(
                        "Balance has no move to propose. Members stay between 0 % and 41 % full");
    }

    @Test
    void spreadsManySmallInstances() {
        var cluster = new Sketch(400, 400);
        IntStream.range(0, 100).forEach(index -> cluster.add(container("c" + index, "m1", 1)));

        assertThat(propose(cluster).moves()).hasSizeBetween(30, 31);
    }

    @Test
    void leavesPinnedInstancesAloneAndSaysSo() {
        Stream.<UnaryOperator<Guest>>of(
                        one -> one.with(Instance.EVACUATE, "stop"),
                        one -> one.with(Instance.EVACUATE_ORIGIN, "m2"),
                        one -> one.with(PlacementGroups.KEY, "unread"),
                        one -> one.status(StatusCode.FROZEN),
                        Guest::passing,
                        one -> one.device("gpu", "type=gpu").with(Instance.EVACUATE, "migrate"),
                        one ->
                                one.device(
                                        "data",
                                        "type=disk",
                                        "pool=local",
                                        "source=" + one.name(),
                                        "path=/d"))
                .forEach(pin -> {
                    var cluster = pair(pin, 64, 64);
                    cluster.scene.pool("local", "dir");
                    assertThat(text(propose(cluster)))
                            .startsWith(
                                    "Balance has no move to propose. Replicas of db stay together: a device,");
                });
    }

    @Test
    void usesOnlyMembersThatAreAvailableAndEligible() {
        var cluster = pair(one -> one, 64, 64, 64, 64, 64, 0, 64, 8);
        cluster.scene
                .status("Evacuated", "m2")
                .silent("m3")
                .scheduler("m4", "manual")
                .member("m5", "architecture", "aarch64");
        var turn = MarkedImages.turn(Stage.REBOOT, "m7", false, Instant.EPOCH);

        var proposal =
                Balancer.propose(
                        MarkedImages.locked(cluster.image(), turn.config()), BalanceLimits.DEFAULT);

        assertThat(proposal.moves()).singleElement().matches(one -> one.to().equals("m8"));
        assertThat(text(proposal)).contains("m2, m3, m6, m7 are left out");
    }

    @Test
    void avoidsATargetThatTheScriptletRefuses() {
        var cluster = pair(one -> one, 64, 64, 32);
        cluster.scene
                .administered()
                .config(
                        "instances.placement.scriptlet",
                        """
                        def instance_placement(request, candidate_members):
                            if candidate_members[0].server_name == "m2":
                                fail("not m2")
                        """);

        assertThat(propose(cluster).moves()).singleElement().matches(one -> one.to().equals("m3"));
    }

    @Test
    void addsUpTheDisksThatGoToOnePool() {
        var cluster = new Sketch(64, 64);
        cluster.scene.pool("local", "dir").uses("m1", 0, 800).uses("m2", 0, 750);
        var samples = new HashMap<InstanceKey, MeasuredUsage.Sample>();
        for (int index = 0; index < 8; index++) {
            cluster.add(
                    live("v" + index, "m1", 6).device("root", "type=disk", "path=/", "pool=local"));
            samples.put(
                    new InstanceKey("default", "v" + index),
                    new MeasuredUsage.Sample(Instant.EPOCH, 0, 100 * GIB));
        }

        var proposal =
                Balancer.propose(
                        cluster.image().withObservation(new MeasuredUsage(samples)),
                        BalanceLimits.DEFAULT);

        assertThat(proposal.moves()).hasSize(2);
        assertThat(text(proposal)).contains("the storage pool on m2 may have no room");
    }

    @Test
    void spreadsReplicasThatOutnumberTheMembers() {
        var cluster =
                pair(one -> one, 64, 64)
                        .add(
                                replica(container("c", "m1", 1), "db"),
                                replica(container("d", "m1", 1), "db"));

        assertThat(propose(cluster).moves()).hasSize(2);
        assertThat(text(propose(cluster))).contains("there are too few available members");
    }

    @Test
    void clearsAMemberForAReplica() {
        var cluster =
                new Sketch(32, 32)
                        .add(
                                replica(live("a", "m1", 12), "db"),
                                replica(live("b", "m1", 12), "db"),
                                live("c", "m2", 18),
                                live("d", "m2", 6));

        assertThat(moves(propose(cluster))).containsExactly("d m1", "a m2");
    }

    @Test
    void gathersFreeMemoryForAnEvacuation() {
        var cluster = new Sketch(100, 100, 100, 100).add(live("big", "m1", 54));
        for (int index = 0; index < 15; index++) {
            cluster.add(live("v" + index, "m" + (2 + index % 3), 10));
        }
        assertThat(Headroom.of(cluster.image(), List.of("m1")).fits()).isFalse();

        var proposal = propose(cluster);

        assertThat(text(proposal))
                .startsWith("1 move makes room for an evacuation.")
                .endsWith("Afterwards there is memory to evacuate any one member.");
    }

    @Test
    void saysWhichLimitLeavesARuleBroken() {
        var cluster = pair(one -> one, 64, 64, 64).add(replica(container("c", "m1", 1), "db"));

        assertThat(text(Balancer.propose(cluster.image(), new BalanceLimits(5, true))))
                .contains("a move would restart one");
        assertThat(text(Balancer.propose(cluster.image(), new BalanceLimits(1, false))))
                .contains("the limit of moves is reached");
    }

    @Test
    void proposesNothingFromAnIncompleteReading() {
        var cluster = pair(one -> one, 64, 64);
        cluster.scene.unread(UnreadPart.Part.INSTANCES, "timeout");

        assertThat(text(propose(cluster))).startsWith("The cluster cannot be balanced now.");
        assertThat(text(propose(pair(one -> one, 64, 0)))).contains("two available members");
    }
}
