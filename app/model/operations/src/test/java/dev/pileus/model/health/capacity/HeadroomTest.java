package dev.pileus.model.health.capacity;

import static dev.pileus.model.health.HealthScene.GIB;
import static dev.pileus.model.health.HealthScene.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.HealthScene;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeadroomTest {
    private final HealthScene cluster = HealthScene.ofThree();

    private Headroom without(String... members) {
        return Headroom.of(cluster.image(), List.of(members));
    }

    @Test
    void comparesTheMemoryInUseWithWhatIsFreeElsewhere() {
        cluster.scene.running("m1", "a", "b").running("m2", "c");
        assertThat(without("m1")).isEqualTo(new Headroom.Fits(40 * GIB, 0));
        cluster.usedGib.putAll(Map.of("m1", 30L, "m2", 12L));
        assertThat(without("m1", "m2")).isEqualTo(new Headroom.Lacks(18 * GIB));
    }

    @Test
    void countsNoRoomOnMembersThatTakeNoInstances() {
        cluster.scene.running("m1", "a").status("Evacuated", "m2");
        assertThat(without("m1")).isEqualTo(new Headroom.Fits(16 * GIB, 0));
        cluster.scene.scheduler("m3", "manual");
        assertThat(without("m1"))
                .isEqualTo(new Headroom.NoTarget(List.of(new InstanceKey("default", "a"))));
    }

    @Test
    void anInstanceNeedsRoomWithinItsGroup() {
        cluster.scene
                .groups("m1", "g")
                .groups("m2", "g")
                .add(Guest.running("a").with(Instance.CLUSTER_GROUP, "g"));
        cluster.usedGib.put("m2", 30L);
        assertThat(without("m1")).isEqualTo(new Headroom.Lacks(6 * GIB));
    }

    @Test
    void aVirtualMachineNeedsItsLimitOnOneMember() {
        cluster.scene.add(Guest.running("a").vm().with("limits.memory", "28GiB"));
        assertThat(without("m1")).isEqualTo(new Headroom.Lacks(4 * GIB));
    }

    @Test
    void aLackThatTheZfsCacheMayExplainIsNotCertain() {
        cluster.pools.add(HealthScene.pool("tank", "zfs", "Created"));
        cluster.scene.add(Guest.running("a").vm().with("limits.memory", "28GiB"));
        assertThat(without("m1")).isInstanceOf(Headroom.Unknown.class);
        assertThat(said(without("m1").detail())).contains("may lack up to 4", "the cache of ZFS");

        for (var member : List.of("m2", "m3")) {
            cluster.scene.add(
                    Guest.running("on-" + member).on(member).vm().with("limits.memory", "7GiB"));
        }

        assertThat(without("m1")).isEqualTo(new Headroom.Lacks(4 * GIB));
    }

    @Test
    void roomThatIsSplitAmongMembersTakesNoWholeInstance() {
        for (var name : List.of("a", "b", "c")) {
            cluster.scene.add(Guest.running(name).vm().with("limits.memory", "15GiB"));
        }

        assertThat(without("m1")).isEqualTo(new Headroom.Lacks(6 * GIB));
    }

    @Test
    void aContainerNeedsItsMemoryOnOneMember() {
        cluster.scene.running("m1", "a");
        cluster.usedGib.put("m1", 30L);

        assertThat(without("m1")).isEqualTo(new Headroom.Lacks(6 * GIB));
    }

    @Test
    void unmeasuredContainersAreNotTakenToShareTheirMemoryEvenly() {
        cluster.scene.running("m1", "a", "b");
        cluster.usedGib.put("m1", 24L);
        assertThat(without("m1").fits()).isTrue();

        cluster.usedGib.put("m1", 30L);

        assertThat(without("m1")).isInstanceOf(Headroom.Unknown.class);
        assertThat(said(without("m1").detail())).matches("The memory use of a.*b is not known.");
    }

    @Test
    void aContainerNeedsNoMoreThanItsLimit() {
        cluster.scene.add(Guest.running("a").with("limits.memory", "1GiB"));
        assertThat(without("m1")).isEqualTo(new Headroom.Fits(47 * GIB, 0));
    }

    @Test
    void stoppedAndTiedInstancesNeedNoRoom() {
        cluster.scene.stopped("m1", "a").add(Guest.running("b").device("g", "type=gpu"));
        assertThat(without("m1")).isEqualTo(new Headroom.Fits(0, 1));
    }

    @Test
    void isUnknownWhereMissingFiguresDecide() {
        cluster.scene.running("m1", "a");
        cluster.usedGib.remove("m2");
        assertThat(without("m1").fits()).isTrue();
        cluster.usedGib.put("m3", 30L);
        assertThat(said(without("m1").detail())).isEqualTo("The memory use of m2 is not known.");
        cluster.usedGib.remove("m1");
        assertThat(said(without("m1").detail())).isEqualTo("The memory use of m1 is not known.");
        cluster.scene.add(Guest.running("lost").on("m3").status(StatusCode.ERROR));
        assertThat(without("m3")).isInstanceOf(Headroom.Unknown.class);
        assertThat(
                        Headroom.of(
                                HealthScene.ofThree().with(one -> one.restricted()).image(),
                                List.of("m1")))
                .isInstanceOf(Headroom.Unknown.class);
    }

    @Test
    void saysWhatTheLossOfEachDomainMeans() {
        var four = new HealthScene(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4");
        four.scene
                .member("m1", "failure_domain", "a")
                .member("m2", "failure_domain", "a")
                .member("m3", "failure_domain", "b");
        four.scene.running("m3", "small").running("m4", "large");
        four.usedGib.putAll(Map.of("m1", 30L, "m2", 30L, "m3", 26L, "m4", 6L));
        four.scene.add(Guest.running("vm").vm().on("m4").with("limits.memory", "20GiB"));

        var domains = four.report().capacity();

        assertThat(
                        domains.stream()
                                .map(one -> one.domain() + ": " + said(one.ifItFails().headline())))
                .containsExactly("a: quorum lost", "b: fits elsewhere", "default: 15 GiB short");
        assertThat(domains.getFirst().memoryShare()).hasValue(60.0 / 64);
        assertThat(domains.getFirst().processorShare()).hasValue(0.25);
        four.scene.justSilent("m2");
        assertThat(said(four.report().capacity().get(1).ifItFails().sentences()))
                .startsWith("unknown")
                .contains("m2");
    }
}
