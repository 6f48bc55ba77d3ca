package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.runtime.storage.ceph.CephHost;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCeph;
import java.util.List;
import java.util.Map;
import java.util.Set;

@RealCeph
class CephFsScenarioIT extends StorageScenario {
    private final CephCluster ceph = CephCluster.reserve();

    @Override
    String driver() {
        return "cephfs";
    }

    @Override
    Set<PoolFeature> features() {
        return Set.of(PoolFeature.SHARED, PoolFeature.MULTI_MOUNT, PoolFeature.QUOTAS);
    }

    @Override
    Map<String, String> environment() {
        return ceph.environment();
    }

    @Override
    AutoCloseable prepare(PileusCluster cluster) {
        ceph.startOn(cluster.hostAddress()).createFileSystem("files");
        return ceph;
    }

    @Override
    List<String> memberKeys(PeerMember member) {
        return List.of("source=files/pool");
    }

    @Override
    void whileInUse(PileusCluster cluster) {
        cluster.killDaemon("m2");
        assertThat(
                        cluster.member("m2")
                                .stateDir()
                                .resolve("storage-pools/" + POOL + "/custom/default_v1/note"))
                .hasContent("exported");
        cluster.startDaemon("m2");
        cluster.awaitOnline();

        assertThat(
                        cluster.incus(
                                "exec",
                                "c1",
                                "--",
                                "sh",
                                "-ec",
                                "echo still >/data/alive; sync /data/alive; cat /data/alive"))
                .isEqualTo("still");
        snapshotsTheWritesOfTwoMembers(cluster);

        if (!CephHost.hasModule("ceph")) {
            cluster.launch(
                    "c2",
                    "m3",
                    "-c",
                    "security.privileged=false",
                    "-c",
                    "security.idmap.isolated=true");
            assertThatThrownBy(() ->
                            cluster.incus(
                                    "config",
                                    "device",
                                    "add",
                                    "c2",
                                    "data",
                                    "disk",
                                    "pool=" + POOL,
                                    "source=v1",
                                    "path=/data"))
                    .hasMessageContaining("only instances with security.privileged=true");
            cluster.incus("delete", "--force", "c2");
        }
    }

    private static void snapshotsTheWritesOfTwoMembers(PileusCluster cluster) {
        cluster.launch("far", "m3");
        cluster.incus("storage", "volume", "attach", POOL, "v1", "far", "data", "/data");
        cluster.incus("exec", "far", "--", "sh", "-c", "echo far >/data/far");

        cluster.incus("storage", "volume", "snapshot", "create", POOL, "v1", "both");
        cluster.incus("storage", "volume", "copy", POOL + "/v1", POOL + "/both", "--volume-only");

        cluster.incus("storage", "volume", "attach", POOL, "both", "far", "copy", "/copy");
        assertThat(cluster.incus("exec", "far", "--", "cat", "/copy/alive", "/copy/far"))
                .isEqualTo("still\nfar");
        assertThat(cluster.incus("list", "c1", "-f", "csv", "-c", "s")).isEqualTo("RUNNING");
        cluster.incus("delete", "--force", "far");
        cluster.incus("storage", "volume", "delete", POOL, "both");
    }

    @Override
    void assertNothingLeft(PileusCluster cluster) {
        assertThat(ceph.run("ceph", "config-key", "ls")).doesNotContain("pileus");
    }
}
