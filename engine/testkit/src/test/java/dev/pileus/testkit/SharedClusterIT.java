package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RealIncus
class SharedClusterIT {
    private final SharedCluster shared =
            new SharedCluster(() -> IncusCluster.start(ClusterOptions.size(1)));

    @AfterEach
    void close() {
        shared.close();
    }

    @Test
    void deletesWhatATestAddedAndKeepsTheCluster() {
        var cluster = shared.acquire();
        var baseline = ClusterContents.of(cluster);
        cluster.launch("c1", "m1");
        cluster.client("cluster", "group", "create", "gpu");
        cluster.client("storage", "create", "fast", "dir");
        cluster.client("storage", "volume", "create", "default", "data");
        cluster.client("network", "create", "mv0", "--type", "macvlan", "parent=lo");
        cluster.client("project", "create", "shop");
        cluster.client("profile", "create", "web");
        cluster.joinToken("m2");
        assertThat(ClusterContents.of(cluster).differencesFrom(baseline))
                .contains(
                        "/1.0/instances/c1 was added",
                        "/1.0/cluster/groups/gpu was added",
                        "/1.0/storage-pools/fast was added",
                        "/1.0/storage-pools/default/volumes/custom/data?target=m1 was added",
                        "/1.0/networks/mv0 was added",
                        "/1.0/projects/shop was added",
                        "/1.0/profiles/web was added")
                .anyMatch(difference -> difference.startsWith("/1.0/operations/"));

        shared.release("a test", false);

        assertThat(shared.acquire()).isSameAs(cluster);
        assertThat(ClusterContents.of(cluster).differencesFrom(baseline)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster set m1 scheduler.instance=manual",
                "config set user.note=changed",
                "profile set default limits.cpu=1",
                "image delete busybox"
            })
    void replacesAClusterThatStillDiffers(String command) {
        var cluster = shared.acquire();
        cluster.client(command.split(" ", -1));

        shared.release("a test", false);

        assertThat(cluster.root()).doesNotExist();
        assertThat(shared.acquire()).isNotSameAs(cluster);
    }

    @Test
    void replacesAClusterOnWhichATestFailed() {
        var cluster = shared.acquire();

        shared.release("a test", true);

        assertThat(cluster.root()).doesNotExist();
    }
}
