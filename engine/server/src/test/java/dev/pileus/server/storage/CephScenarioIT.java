package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCeph;
import java.util.List;
import java.util.Map;
import java.util.Set;

@RealCeph
class CephScenarioIT extends StorageScenario {
    private final CephCluster ceph = CephCluster.reserve();

    @Override
    String driver() {
        return "ceph";
    }

    @Override
    Set<PoolFeature> features() {
        return Set.of(
                PoolFeature.INSTANCES,
                PoolFeature.SHARED,
                PoolFeature.COPY_ON_WRITE,
                PoolFeature.QUOTAS);
    }

    @Override
    Map<String, String> environment() {
        return ceph.environment();
    }

    @Override
    AutoCloseable prepare(PileusCluster cluster) {
        return ceph.startOn(cluster.hostAddress());
    }

    @Override
    List<String> memberKeys(PeerMember member) {
        return member.name().equals("m3") ? List.of() : List.of("source=disks");
    }

    @Override
    List<String> globalKeys() {
        return List.of(
                "ceph.osd.pg_num=4",
                "ceph.rbd.features=layering,exclusive-lock,object-map,fast-diff");
    }

    @Override
    void whileInUse(PileusCluster cluster) {
        assertThat(ceph.run("rbd", "ls", "disks").lines())
                .contains("container_c1", "custom_default_v1", "incus_disks");

        cluster.launch(
                "c2",
                "m3",
                "-s",
                POOL,
                "-c",
                "security.privileged=false",
                "-c",
                "security.idmap.isolated=true");
        assertThat(ceph.run("rbd", "info", "disks/container_c2")).contains("_ext4@readonly");
        cluster.incus("delete", "--force", "c2");

        cluster.killDaemon("m2");
        cluster.startDaemon("m2");
        cluster.awaitOnline();
        cluster.incus("cluster", "remove", "m3");

        assertThat(
                        cluster.incus(
                                "exec",
                                "c1",
                                "--",
                                "sh",
                                "-ec",
                                "echo still >/root/alive; sync /root/alive; cat /root/alive /data/note"))
                .isEqualTo("still\nexported");
    }

    @Override
    void assertNothingLeft(PileusCluster cluster) {
        assertThat(ceph.run("rados", "lspools").lines()).doesNotContain("disks");
        assertThat(ceph.run("ceph", "osd", "blocklist", "ls")).isEmpty();
    }
}
