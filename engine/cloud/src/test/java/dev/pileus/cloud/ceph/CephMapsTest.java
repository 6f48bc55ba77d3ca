package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.cloud.CephStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CephMapsTest {
    @Test
    void readsMonitorsOfBothAddressFamilies() {
        var map =
                CephCli.parse(
                        "",
                        """
                        {"quorum_names": ["a"], "monmap": {"fsid": "f", "mons": [
                          {"name": "a", "public_addrs": {"addrvec": [{"type": "v2", "addr": "192.0.2.1:3300"}]}},
                          {"name": "b", "public_addrs": {"addrvec": [{"type": "v2", "addr": "[2001:db8::2]:3300"}]}}]}}
                        """,
                        MonitorMap::parse);

        assertThat(map.hosts()).containsExactly("192.0.2.1", "[2001:db8::2]");
        assertThat(map.inQuorum("a")).isTrue();
        assertThat(map.inQuorum("b")).isFalse();
        assertThat(map.has("b")).isTrue();
        assertThat(CephNames.socket("[2001:db8::2]:6801/99"))
                .isEqualTo(new InetSocketAddress(InetAddress.ofLiteral("2001:db8::2"), 6801));
    }

    @Test
    void joinsOsdsWithTheirHostsAndFlags() {
        var tree =
                Json.mapper()
                        .readTree(
                                """
                                {"nodes": [{"id": -1, "name": "default", "type": "root", "children": [-2, -3]},
                                  {"id": -2, "name": "a", "type": "host", "children": [0]},
                                  {"id": -3, "name": "empty", "type": "host", "children": []},
                                  {"id": 0, "name": "osd.0", "type": "osd", "crush_weight": 0.25}]}
                                """);
        var map =
                CephCli.parse(
                        "",
                        """
                        {"flags_set": ["sortbitwise"], "crush_node_flags": {"a": ["noout"]},
                         "pools": [{"pool_name": "p", "size": 2, "read_balance": {"score":inf,"other":-nan}}],
                         "osds": [
                          {"osd": 0, "uuid": "u0", "up": 1, "in": 1, "up_from": 9, "public_addr": "192.0.2.1:6801/5"},
                          {"osd": 1, "uuid": "u1", "up": 0, "in": 1, "up_from": 0, "public_addr": "(unrecognized address family 0)/0"}]}
                        """,
                        dump -> OsdMap.parse(dump, tree));

        assertThat(map.osds().getFirst())
                .isEqualTo(
                        new OsdMap.Osd(
                                0, "u0", "a", 0.25, "192.0.2.1:6801/5", true, true, true, true));
        assertThat(map.osds().getLast())
                .matches(osd -> !osd.everUp() && !osd.takesData() && !osd.noout());
        assertThat(map.hosts()).containsExactlyInAnyOrder("a", "empty");
        assertThat(map.copies()).isEqualTo(Map.of("p", 2));
    }

    @Test
    void readsHealthWithoutMutedChecks() {
        var summary =
                CephCli.parse(
                        "",
                        """
                        {"health": {"status": "HEALTH_ERR", "checks": {
                           "OSD_FULL": {"severity": "HEALTH_ERR", "summary": {"message": "1 full"}, "muted": false},
                           "OSD_FLAGS": {"severity": "HEALTH_WARN", "summary": {"message": "flags"}, "muted": true}}},
                         "pgmap": {"data_bytes": 5, "bytes_used": 8000000000, "bytes_total": 9000000000, "pgs_by_state": [
                           {"state_name": "active+undersized+degraded", "count": 3}, {"state_name": "active+clean", "count": 4}]}}
                        """,
                        CephSummary::parse);

        assertThat(summary.checks())
                .containsExactly(new CephStatus.Check("OSD_FULL", true, "1 full"));
        assertThat(summary.count("degraded", "undersized")).isEqualTo(3);
        assertThat(summary.used()).isEqualTo(8_000_000_000L);
    }

    @Test
    void countsAFileSystemAsServedOnlyByAnActiveServer() {
        var map =
                CephCli.parse(
                        "",
                        """
                        {"standbys": [{"name": "c"}], "filesystems": [
                          {"mdsmap": {"fs_name": "one", "info": {"gid_1": {"name": "a", "state": "up:active"}}}},
                          {"mdsmap": {"fs_name": "two", "info": {"gid_2": {"name": "b", "state": "up:creating"}}}}]}
                        """,
                        FileSystemMap::parse);

        assertThat(map)
                .isEqualTo(
                        new FileSystemMap(
                                Set.of("one", "two"), Set.of("one"), Set.of("a", "b", "c")));
    }

    @Test
    void neverTakesAnUnknownAnswerForAnEmptyOne() {
        for (var answer : List.of("", "{}", "[]", "no JSON", "{\"nodes\": [{\"id\": \"x\"}]}")) {
            FakeCeph.assertRefused(
                    () -> CephCli.parse("osd df", answer, OsdUsage::parse), "ceph.unreadable");
        }
    }
}
