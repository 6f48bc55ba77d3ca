package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealZfs;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The members share one zfs-fuse, so each has a zpool of its own name.
@RealZfs
class ZfsScenarioIT extends StorageScenario {
    @Override
    String driver() {
        return "zfs";
    }

    @Override
    Set<PoolFeature> features() {
        return Set.of(PoolFeature.INSTANCES, PoolFeature.COPY_ON_WRITE, PoolFeature.QUOTAS);
    }

    @Override
    List<String> memberKeys(PeerMember member) {
        return List.of("size=1GiB", "zfs.pool_name=" + member.name());
    }

    @Override
    void whileInUse(PileusCluster cluster) {
        assertThatThrownBy(() ->
                        cluster.launch(
                                "unprivileged",
                                "m1",
                                "-s",
                                POOL,
                                "-c",
                                "security.privileged=false"))
                .hasMessageContaining("has no idmapped mounts");
        cluster.incus("delete", "--force", "unprivileged");
        comesBackAfterAPowerFailure(cluster);
    }

    private static void comesBackAfterAPowerFailure(PileusCluster cluster) {
        cluster.powerOff("m2");
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> Command.of("zpool", "export", "m2").output());
        cluster.reconnect("m2");
        cluster.startDaemon("m2");
        cluster.awaitOnline();

        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(
                                        cluster.incus(
                                                "exec",
                                                "c1",
                                                "--",
                                                "cat",
                                                "/root/note",
                                                "/data/note"))
                                .isEqualTo("exported\nexported"));
    }

    @Override
    void assertNothingLeft(PileusCluster cluster) {
        assertThat(Command.of("zpool", "list", "-H", "-o", "name").output())
                .doesNotContain("m1", "m2", "m3");
    }
}
