package dev.pileus.model.balance;

import static dev.pileus.model.balance.Sketch.GIB;
import static dev.pileus.model.balance.Sketch.container;
import static dev.pileus.model.balance.Sketch.live;
import static dev.pileus.model.balance.Sketch.replica;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.balance.BalanceProposal.Memory;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.HeldMemory;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Balance restarts nothing for a gain that rests on a guess or on a cache.
class BalanceDoubtTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final long TINY = 700 << 10;

    @Test
    void theHostsOwnMemoryIsNotTakenForThatOfTinyContainers() {
        var cluster =
                new Sketch(16, 16, 16)
                        .add(
                                replica(Guest.running("db-1"), "db"),
                                replica(Guest.running("db-2"), "db"),
                                Guest.running("cache").on("m2"),
                                Guest.running("queue").on("m2"),
                                Guest.running("mail").on("m2"));
        cluster.otherGib.putAll(Map.of("m1", 3L, "m2", 3L, "m3", 3L));

        var measured = propose(allHolding(TINY, cluster));
        var unmeasured = propose(cluster.unmeasured());

        assertThat(measured.moves()).singleElement().matches(move -> move.reason() == Reason.APART);
        assertThat(measured.memory())
                .containsEntry("m1", new Memory(3 * GIB, 3 * GIB - TINY, 16 * GIB));
        assertThat(unmeasured.moves())
                .singleElement()
                .matches(move -> move.reason() == Reason.APART);
        assertThat(unmeasured.memory().values())
                .allMatch(memory -> memory.after() == memory.before());
    }

    @Test
    void aContainersLimitIsNoMeasurement() {
        var cluster = new Sketch(64, 64).add(container("a", "m1", 12), container("b", "m1", 12));

        assertThat(propose(cluster.image()).moves()).hasSize(1);
        assertThat(propose(allHolding(TINY, cluster)).moves()).isEmpty();
        assertThat(text(propose(cluster.unmeasured())))
                .startsWith("Balance has no move")
                .contains("The memory of a, b could not be measured");
    }

    @Test
    void anUnmeasuredReplicaMayHaveClosedTheGapAlready() {
        var cluster =
                new Sketch(64, 64)
                        .add(
                                replica(container("a", "m1", 12), "db"),
                                replica(container("b", "m1", 12), "db"),
                                container("vm", "m1", 4).vm());

        assertThat(propose(cluster.unmeasured()).moves())
                .singleElement()
                .matches(move -> move.reason() == Reason.APART);
    }

    @Test
    void theEmptyZfsCacheOfARebootedMemberAttractsNothing() {
        var cluster =
                new Sketch(64, 64)
                        .add(
                                container("a", "m1", 4),
                                container("b", "m1", 4),
                                container("c", "m2", 8));
        cluster.otherGib.put("m1", 30L);
        assertThat(propose(cluster.image()).moves()).isNotEmpty();

        cluster.scene.pool("tank", "zfs");

        assertThat(text(propose(cluster.image())))
                .startsWith("The cluster is balanced.")
                .contains("the cache of ZFS");
        assertThat(text(propose(cluster.unmeasured()))).startsWith("Balance has no move");
    }

    @Test
    void idleMachinesDoNotExplainAZfsCache() {
        var cluster =
                new Sketch(64, 64)
                        .add(container("a", "m1", 16).vm(), container("b", "m1", 16).vm());
        cluster.scene.pool("tank", "zfs");
        cluster.sharedGib.put("m1", 32L);
        assertThat(propose(cluster.image()).moves()).hasSize(1);

        cluster.sharedGib.put("m1", 2L);

        assertThat(MemberMemory.of(cluster.image(), "m1").orElseThrow().doubt())
                .isEqualTo(30 * GIB);
        assertThat(propose(cluster.image()).moves()).isEmpty();
    }

    @Test
    void aZfsCacheDoesNotHideUnevenInstances() {
        var cluster = new Sketch(64, 64).add(container("a", "m1", 12), container("b", "m1", 12));
        cluster.otherGib.put("m2", 24L);
        cluster.scene.pool("tank", "zfs");

        assertThat(propose(cluster.image()).moves()).hasSize(1);
    }

    @Test
    void restartsNothingToMakeRoomThatACacheMayGiveUp() {
        var cluster = new Sketch(100, 100, 100).add(container("big", "m1", 30));
        for (int index = 0; index < 6; index++) {
            cluster.add(container("c" + index, "m" + (2 + index % 2), 10));
        }
        cluster.otherGib.putAll(Map.of("m1", 45L, "m2", 45L, "m3", 45L));
        assertThat(propose(cluster.image()).moves()).anyMatch(move -> move.reason() == Reason.ROOM);

        cluster.scene.pool("tank", "zfs");

        assertThat(propose(cluster.image()).moves()).isEmpty();
    }

    @Test
    void aContainerNeedsRoomForWhatItHoldsAlthoughItsShareWouldFit() {
        var cluster =
                new Sketch(64, 16)
                        .add(
                                replica(Guest.running("a"), "db"),
                                replica(Guest.running("b"), "db"),
                                Guest.running("c"),
                                Guest.running("d"));
        cluster.otherGib.put("m1", 40L);
        var held =
                Map.of(
                        new InstanceKey("default", "a"),
                        19 * GIB,
                        new InstanceKey("default", "b"),
                        19 * GIB);

        assertThat(propose(cluster.unmeasured().withObservation(new HeldMemory(held))).moves())
                .isEmpty();
    }

    @Test
    void theHeadlineNamesEveryPurpose() {
        var cluster =
                new Sketch(100, 100, 100)
                        .add(
                                live("big", "m1", 45),
                                replica(live("a", "m2", 1), "db"),
                                replica(live("b", "m2", 1), "db"),
                                live("c", "m2", 15),
                                live("d", "m2", 15));

        assertThat(text(propose(cluster.image())))
                .startsWith("2 moves put a and b on different members, and even out memory.");
    }

    private static ClusterImage allHolding(long bytes, Sketch cluster) {
        var image = cluster.unmeasured();
        var held =
                image.instances().stream().collect(Collectors.toMap(InstanceKey::of, _ -> bytes));
        return image.withObservation(new HeldMemory(held));
    }

    private static BalanceProposal propose(ClusterImage image) {
        return Balancer.propose(image, BalanceLimits.DEFAULT);
    }

    private static String text(BalanceProposal proposal) {
        return ENGLISH.text(proposal.headline()) + " " + ENGLISH.text(proposal.detail());
    }
}
