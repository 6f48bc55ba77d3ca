package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.Notice;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CephStopCheckTest {
    private final FakeCeph ceph = new FakeCeph();
    private final Set<String> dead = new HashSet<>();

    private List<Notice> obstacles(String... members) {
        return new CephStopCheck(
                        new CephCli(ceph, CephCli.PROMPT),
                        address -> !dead.contains(address.getHostString()))
                .obstacles(List.of(members));
    }

    @Test
    void allowsAStopThatCephConfirmsForEachKindOfDaemon() {
        assertThat(obstacles("b")).isEmpty();
        assertThat(ceph.commands)
                .contains("mon ok-to-stop b", "mds ok-to-stop b", "osd ok-to-stop 1");
    }

    @Test
    void reportsEachRefusal() {
        ceph.fail("mon ok-to-stop", 16, "Error EBUSY: no quorum");
        ceph.fail("mds ok-to-stop", 16, "Error EBUSY: no standby");
        ceph.fail("osd ok-to-stop", 16, "{}\nError EBUSY: 8 PGs would be offline");

        assertThat(obstacles("a", "b", "c"))
                .containsExactly(
                        Notice.error("ceph.stop.quorum"),
                        Notice.error("ceph.stop.manager"),
                        Notice.error("ceph.stop.metadata", "no standby"),
                        Notice.error("ceph.stop.data", "8 PGs would be offline"));
    }

    @Test
    void refusesWhileAnotherOsdIsDownWhateverTheStatisticsSay() {
        ceph.osds.set(2, FakeCeph.osd(2, "c", false));

        assertThat(obstacles("b")).containsExactly(Notice.error("ceph.osds.down", "c"));
        assertThat(obstacles("c")).isEmpty();
    }

    @Test
    void refusesBeforeCephHasNoticedADeadMember() {
        dead.add("192.0.2.2");

        assertThat(obstacles("b")).containsExactly(Notice.error("ceph.stop.unreachable", "c"));
    }

    @Test
    void takesEveryMissingAnswerForAnObstacle() {
        for (var query :
                List.of(
                        "osd ok-to-stop",
                        "mds ok-to-stop",
                        "mon ok-to-stop",
                        "mgr dump",
                        "osd dump",
                        "quorum_status")) {
            ceph.hang(query);
            assertThat(FakeCeph.keys(obstacles("b"))).as(query).containsExactly("ceph.silent");
        }
    }

    @Test
    void doesNotCountOnTheManagerOfAMemberThatHasLeft() {
        ceph.monitors(List.of("a", "d", "e"), List.of("a", "d", "e"));

        assertThat(FakeCeph.keys(obstacles("a"))).containsExactly("ceph.stop.manager");
    }

    @Test
    void refusesWithoutAnActiveManager() {
        ceph.answer("mgr dump", () -> "{\"available\":false,\"active_name\":\"\",\"standbys\":[]}");

        assertThat(FakeCeph.keys(obstacles("b"))).containsExactly("ceph.manager.none");
    }
}
