package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CephAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CephPoolsTest {
    private final FakeCeph ceph = new FakeCeph();
    private final CephPools pools = new CephPools(ceph, new CephCli(ceph, CephCli.PROMPT));

    @Test
    void keepsAsManyCopiesAsThereAreMembersWithOsds() {
        ceph.osds.set(2, FakeCeph.osd(2, "b", true));
        ceph.pools.clear();
        ceph.pools.put(".mgr", 3);

        pools.ensure(false);

        assertThat(ceph.changes())
                .contains(
                        "osd pool create pileus_remote 32 --size 2",
                        "osd pool set .mgr size 2 --yes-i-really-mean-it");
    }

    @Test
    void waitsForTheSecondCopyBeforeItAsksForAThird() {
        ceph.pools.putAll(Map.of(CephAdmin.RBD_POOL, 1, "foreign", 1));
        var acting = new ArrayList<>(List.of("[0]", "[0, 1]"));
        ceph.answer(
                "pg ls-by-pool",
                () -> "{\"pg_stats\": [{\"acting\": %s}]}".formatted(acting.removeFirst()));

        pools.ensure(false);

        assertThat(ceph.commands)
                .filteredOn(command -> command.matches("osd pool .*|pg .*"))
                .containsExactly(
                        "osd pool set pileus_remote size 2 --yes-i-really-mean-it",
                        "pg ls-by-pool pileus_remote --format json",
                        "pg ls-by-pool pileus_remote --format json",
                        "osd pool set pileus_remote size 3 --yes-i-really-mean-it");
    }

    @Test
    void neverLowersTheCopies() {
        ceph.osds.removeLast();

        pools.ensure(false);

        assertThat(ceph.changes())
                .contains("config set global osd_pool_default_size 3")
                .noneMatch(command -> command.startsWith("osd pool"));
    }

    @Test
    void refusesWithoutOsds() {
        ceph.osds.clear();

        FakeCeph.assertRefused(() -> pools.ensure(true), "ceph.pools.noOsd");
    }
}
