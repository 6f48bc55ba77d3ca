package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restores an instance with fixed addresses and autostart beside its original, and in its place.
@RealContainers
class RestoreTwinIT {
    @TempDir Path directory;

    @Test
    @RealIncus
    void sparesTheOriginalOnIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            sparesTheOriginal(cluster, 61);
        }
    }

    @Test
    @RealLxd
    void sparesTheOriginalOnLxd() throws IOException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            sparesTheOriginal(cluster, 62);
        }
    }

    @Test
    @RealPileus
    void sparesTheOriginalOnOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            sparesTheOriginal(cluster, 63);
        }
    }

    /// Runs the scene on a bridge of its own, since all tests share the host.
    private void sparesTheOriginal(RealCluster cluster, int subnet) throws IOException {
        var site = new RestoreSite(cluster, "m1", directory);
        var shared = Files.createDirectory(directory.resolve("shared"));
        var prefix = "10.249." + subnet;
        site.client(
                """
                network create BR ipv4.address=NET.1/24 ipv6.address=none
                profile create fixed
                profile set fixed boot.autostart=true
                profile device add fixed eth0 nic network=BR ipv4.address=NET.5
                init busybox web -p default -p fixed
                config device add web eth1 nic nictype=p2p host_name=BRp hwaddr=00:16:3e:00:00:05
                config device add web shared disk path=/shared source=SHARED
                query --wait -X POST -d {"name":"before"} /1.0/instances/web/snapshots
                """
                        .replace("BR", "tw" + subnet + "-" + ProcessHandle.current().pid())
                        .replace("NET", prefix)
                        .replace("SHARED", shared.toString()));
        site.backUp("");

        assertThat(site.restore(0, "--instance web --name twin --yes"))
                .contains("eth0 (ipv4.address=" + prefix + ".5)");

        cluster.stopDaemon("m1");
        cluster.startDaemon("m1");
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> site.client("list -f csv -c ns").contains("web,RUNNING"));
        assertThat(site.client("list -f csv -c ns")).contains("twin,STOPPED");
        site.client("query --wait -X PUT -d {\"restore\":\"before\"} /1.0/instances/twin");
        assertThat(site.client("config get twin boot.autostart")).isEqualTo("false");
        site.client("stop -f web\nstart twin\nstart web");
        cluster.client("exec", "twin", "--", "sh", "-c", "touch /shared/twin; true");
        assertThat(shared).isEmptyDirectory();

        site.client("delete -f web");
        site.restore(0, "--instance web --yes");
        assertThat(site.client("config show web --expanded"))
                .contains("boot.autostart: \"true\"", prefix + ".5", "00:16:3e:00:00:05")
                .doesNotContain("readonly");
    }
}
