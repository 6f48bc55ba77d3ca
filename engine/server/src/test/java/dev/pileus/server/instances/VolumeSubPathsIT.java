package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import org.junit.jupiter.api.Test;

/// Disks whose `source` is a path in a custom volume.
@RealContainers
class VolumeSubPathsIT {

    @Test
    @RealIncus
    void onIncus(IncusCluster cluster) {
        mountsOnlyThatPath(cluster);
    }

    @Test
    @RealPileus
    void onTheEngine(PileusCluster cluster) {
        mountsOnlyThatPath(cluster);

        assertThatThrownBy(() -> run(cluster, "storage volume rename default vol other"))
                .hasMessageContaining("use");
        assertThatThrownBy(() -> run(cluster, "move c1 --target m2"))
                .hasMessageContaining("Storage volume \"vol\" for disk");
        assertThatThrownBy(() -> attach(cluster, "up", "vol/../other"))
                .hasMessageContaining("without \"..\"");
        run(cluster, "profile create sub");
        run(cluster, "profile device add sub d disk pool=default source=vol/a path=/mnt");
        run(cluster, "storage volume create default vo --target m1");
        assertThat(run(cluster, "storage volume show default vol")).contains("/1.0/profiles/sub");
        assertThat(run(cluster, "storage volume show default vo")).contains("used_by: []");
    }

    private static void mountsOnlyThatPath(RealCluster cluster) {
        run(cluster, "storage volume create default vol --target m1");
        cluster.launch("c1", "m1");
        attach(cluster, "whole", "vol");
        inside(
                cluster,
                "cd /whole; mkdir sub; echo x >secret; echo one >sub/f; busybox ln -s /etc out");

        attach(cluster, "part", "vol/sub");
        attach(cluster, "file", "vol/sub/f");
        attach(cluster, "fresh", "vol/a/b");

        assertThat(
                        inside(
                                        cluster,
                                        "ls /part; cat /file; busybox stat -c '%a %u' /whole/a /fresh")
                                .lines())
                .containsExactly("f", "one", "711 0", "711 0");
        assertThatThrownBy(() -> attach(cluster, "out", "vol/out"))
                .hasMessageContaining("resolves outside of the volume");
        run(cluster, "config device remove c1 whole");
        assertThat(run(cluster, "storage volume show default vol")).contains("/1.0/instances/c1");
        assertThatThrownBy(() -> run(cluster, "storage volume delete default vol"))
                .hasMessageContaining("in use");
        run(cluster, "restart --force c1");
        assertThat(inside(cluster, "ls /part")).isEqualTo("f");

        attach(cluster, "whole", "vol");
        inside(cluster, "cd /whole; mv a old; busybox ln -s ../.. a");
        run(cluster, "stop --force c1");
        assertThatThrownBy(() -> run(cluster, "start c1"))
                .hasMessageContaining("resolves outside of the volume");
    }

    private static void attach(RealCluster cluster, String name, String source) {
        run(
                cluster,
                "config device add c1 %s disk pool=default source=%s path=/%1$s"
                        .formatted(name, source));
    }

    private static String inside(RealCluster cluster, String script) {
        return cluster.client("exec", "c1", "--", "sh", "-ec", script);
    }

    private static String run(RealCluster cluster, String line) {
        return cluster.client(line.split(" ", -1));
    }
}
