package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LoopbackHosts;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@RealIncus
class ReplicaRebootIT {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRebootIT.class);
    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");
    private static final String URL = "http://127.0.0.1:8080/";

    /// Serves the instance's name, but only some time after its start.
    private static final String INIT =
            """
            #!/bin/sh
            trap 'exit 0' PWR TERM INT
            busybox ip link set lo up
            (sleep 1; exec busybox httpd -f -p 8080 -h /www-*) &
            while sleep 3600 & wait $!; do :; done
            """;

    /// The document root, by which the web servers of this test are found among the processes.
    private final String root = "/www-" + UUID.randomUUID();

    @TempDir Path directory;

    @Test
    void oneOfThreeReplicasAnswersThroughoutARebootOfAllMembers(@OwnCluster IncusCluster cluster)
            throws IOException {
        cluster.client(
                "profile",
                "set",
                "default",
                "user.pileus.apart=web",
                "user.pileus.readiness.command=busybox wget -qO- " + URL);
        MEMBERS.forEach(member -> launch(cluster, "web-" + member, member));
        await().atMost(Duration.ofMinutes(2)).until(() -> answering().size() == 3);

        var samples = new CopyOnWriteArrayList<Set<String>>();
        try (var hosts = new LoopbackHosts(cluster);
                var connection = RollingIT.overSocket(cluster, directory);
                var runner = RollingRunner.of(connection, directory, InstantSource.system());
                var prober = Executors.newSingleThreadScheduledExecutor()) {
            var probing =
                    prober.scheduleWithFixedDelay(
                            () -> samples.add(answering()), 0, 100, TimeUnit.MILLISECONDS);
            var plan =
                    RollingIT.start(
                            runner,
                            RollingRequest.of(Job.REBOOT, MEMBERS, Product.INCUS)
                                    .with(RollingIT.commands(hosts))
                                    .with(HostAccess.ssh(hosts.destination()))
                                    .with(RollingIT.LIMITS));
            RollingIT.finished(runner);

            assertThat(probing.isDone()).as("the probe has broken off").isFalse();
            assertThat(FakeConsole.texts(plan.cautions())).contains("another replica of web");
            assertThat(hosts.reboots()).hasSize(3);
        }
        var fewest = samples.stream().mapToInt(Set::size).min().orElseThrow();
        LOG.info("{} probes; the fewest replicas that answered: {}", samples.size(), fewest);
        assertThat(fewest).as("the fewest replicas that answered").isBetween(1, 2);
        assertThat(cluster.client("list", "-f", "csv", "-c", "nsL"))
                .isEqualTo("web-m1,RUNNING,m1\nweb-m2,RUNNING,m2\nweb-m3,RUNNING,m3");
    }

    private void launch(IncusCluster cluster, String name, String member) {
        cluster.launch(name, member);
        var script =
                """
                busybox mkdir $1; hostname >$1/index.html
                echo "$0" >/sbin/next; busybox chmod +x /sbin/next; busybox mv /sbin/next /sbin/init
                """;
        cluster.client("exec", name, "--", "sh", "-ec", script, INIT, root);
        cluster.client("restart", "--force", name);
    }

    /// Returns the names that the web servers answer with. Enters their network namespaces, so that
    /// the probe depends on no member's daemon.
    private Set<String> answering() {
        return Command.of("pgrep", "-fx", "busybox httpd -f -p 8080 -h " + root)
                .run()
                .output()
                .lines()
                .map(pid ->
                        Command.of(
                                "nsenter",
                                "--target",
                                pid,
                                "--net",
                                "busybox",
                                "wget",
                                "-Y",
                                "off",
                                "-qO-",
                                URL))
                .map(fetch -> fetch.run().output().strip())
                .filter(page -> page.startsWith("web-"))
                .collect(Collectors.toSet());
    }
}
