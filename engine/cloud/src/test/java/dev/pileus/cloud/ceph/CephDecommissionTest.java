package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CephDecommissionTest {
    private final FakeCeph ceph = new FakeCeph();
    private final CephDecommission decommission =
            new CephDecommission(new CephCli(ceph, CephCli.PROMPT), "c");

    @BeforeEach
    void addFourthMember() {
        ceph.osds.add(FakeCeph.osd(3, "d", true));
    }

    @Test
    void allowsARemovalThatLeavesAMemberForEachCopy() {
        assertThat(decommission.check()).isEmpty();
    }

    @Test
    void refusesToLeaveFewerMembersThanCopies() {
        ceph.osds.removeLast();

        assertThat(decommission.check())
                .map(Notice::text)
                .containsExactly(
                        "Ceph keeps 3 copies of the data, each on another member. Without c, only 2 members have OSDs. Add a member with a disk first.");
        FakeCeph.assertRefused(decommission::drain, "ceph.removal.hosts");
        assertThat(ceph.changes()).isEmpty();
    }

    @Test
    void refusesIfOneMemberCannotHoldItsCopyHoweverLargeTheOthersAre() {
        var capacities = Map.of(0, 100 * FakeCeph.GIB, 1, 100 * FakeCeph.GIB, 3, 10 * FakeCeph.GIB);
        var usage = new OsdUsage(capacities, Map.of());
        var map = new OsdMap(ceph.osds, Set.of(), ceph.pools);

        assertThat(CephRemovalRules.space("c", map, usage, 8 * FakeCeph.GIB)).isEmpty();
        assertThat(FakeCeph.keys(CephRemovalRules.space("c", map, usage, 9 * FakeCeph.GIB)))
                .containsExactly("ceph.removal.space");
    }

    @Test
    void saysSoIfCephDoesNotKnowTheSpaceYet() {
        ceph.answer("osd df", () -> "{\"nodes\": [{\"id\": 0, \"kb\": 0, \"pgs\": 0}]}");

        assertThat(decommission.check())
                .containsExactly(Notice.error("ceph.removal.unmeasured", "a"));
    }

    @Test
    void onlyWarnsIfTheLeavingMemberIsDead() {
        ceph.osds.set(2, FakeCeph.osd(2, "c", false));
        ceph.monitors(List.of("a", "b", "c"), List.of("a", "b"));
        ceph.data("active+undersized+degraded", 1);

        assertThat(decommission.check())
                .containsExactly(
                        Notice.warning("ceph.removal.dead", "c"),
                        Notice.warning("ceph.removal.degraded", 8));
    }

    @Test
    void refusesIfAnotherMemberIsDeadOrDataIsUnavailable() {
        ceph.osds.set(1, FakeCeph.osd(1, "b", false));
        ceph.monitors(List.of("a", "b", "c"), List.of("a", "c"));
        ceph.data("incomplete", 1);

        assertThat(decommission.check())
                .allMatch(Notice::isError)
                .map(Notice::key)
                .containsExactly("ceph.removal.quorum", "ceph.osds.down", "ceph.removal.damaged");
    }

    @Test
    void savesTheWeightsBeforeItDrainsAndCountsWhatIsLeft() {
        ceph.fail("osd safe-to-destroy", 16, "Error EBUSY");

        assertThat(decommission.drain()).isEqualTo(6);
        assertThat(ceph.changes())
                .containsExactly(
                        "config-key set pileus/drain/1/c {\"%s\":\"0.50000\"}"
                                .formatted(new UUID(0, 2)),
                        "osd crush reweight-subtree c 0",
                        "osd out 2");
    }

    @Test
    void reportsWorkLeftUntilCephCallsTheOsdsSafe() {
        ceph.osds.set(2, new OsdMap.Osd(2, "u", "c", 0, "", true, false, true, false));
        ceph.answer("osd df", () -> "{\"nodes\": [{\"id\": 2, \"kb\": 0, \"pgs\": 0}]}");
        assertThat(decommission.drain()).isZero();

        ceph.fail("osd safe-to-destroy", 11, "Error EAGAIN");
        assertThat(decommission.drain()).isOne();
    }

    @Test
    void restoresTheSavedWeightsOnCancel() {
        ceph.answer(
                "config-key dump",
                () ->
                        Json.mapper()
                                .writeValueAsString(
                                        Map.of(
                                                "pileus/drain/1/c",
                                                "{\"%s\":\"0.25000\"}".formatted(new UUID(0, 2)))));

        decommission.cancelDrain();

        assertThat(ceph.changes())
                .containsExactly(
                        "osd crush reweight osd.2 0.25000",
                        "osd in 2",
                        "config-key rm pileus/drain/1/c");
    }

    @Test
    void purgesNothingUnlessTheOsdsAreSafeAndAQuorumRemains() {
        ceph.fail("osd safe-to-destroy", 16, "Error EBUSY: 6 pgs");
        FakeCeph.assertRefused(decommission::purge, "ceph.removal.unsafe");
        ceph.monitors(List.of("c"), List.of("c"));
        FakeCeph.assertRefused(decommission::purge, "ceph.removal.lastMonitor");

        assertThat(ceph.changes()).isEmpty();
    }

    @Test
    void purgesTheMonitorLast() {
        decommission.purge();

        assertThat(ceph.changes())
                .containsSubsequence(
                        "osd stop 2",
                        "osd purge osd.2 --yes-i-really-mean-it",
                        "osd crush rm c",
                        "auth rm mgr.c",
                        "mgr fail c")
                .endsWith("mon rm c");
    }
}
