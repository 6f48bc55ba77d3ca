package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What ties a member of Incus 7 to its host and its cluster, when it reboots or is removed.
@RealIncus
@Timeout(600)
class MemberTiesIT {
    @TempDir Path home;
    private String target = "";

    @Test
    void namesAListenerThatKeepsAnEvacuatedDaemonFromStarting() {
        var setting = "core.metrics_address=10.77.0.1:8444";
        try (var cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces())) {
            connect(cluster);
            cluster.client("network", "create", "tie0", "--target=m1");
            cluster.client("network", "create", "tie0", "--target=m2");
            cluster.client(
                    "network", "create", "tie0", "ipv4.address=10.77.0.1/24", "ipv6.address=none");
            cluster.client("config", "set", setting, "--target=m2");

            expect("maintain reboot m2 --dry-run --by-hand", RunnerCommand.REFUSED, setting);
            expect("plan evacuate m2", 0, "Do not switch off m2 yet", setting);
            cluster.client("cluster", "evacuate", "m2", "--force");
            expect("maintain verdict m2", RunnerCommand.REFUSED, setting);

            cluster.client("config", "unset", "core.metrics_address", "--target=m2");
            expect("maintain verdict m2", 0);
            cluster.stopDaemon("m2");
            cluster.startDaemon("m2");
        }
    }

    @Test
    void removesAMemberThatDiedWhileEvacuated() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            connect(cluster);
            cluster.client("cluster", "evacuate", "m2", "--force");
            cluster.killDaemon("m2");

            expect("plan remove m2 -o " + file(), 0, "Watching it", "--force");
            expect("apply " + file() + " --yes --acknowledge", 0, "m2 is removed");

            assertThat(cluster.clusterMembers())
                    .extracting(ClusterMember::serverName)
                    .containsExactly("m1");
        }
    }

    @Test
    void namesAllThatWouldEndARemovalHalfway() {
        var options = ClusterOptions.size(2).config("cluster.images_minimal_replica", "1");
        try (var cluster = IncusCluster.start(options)) {
            connect(cluster);
            cluster.launch("web", "m2");
            cluster.client("snapshot", "create", "web", "s");
            cluster.clientAt("m2", "publish", "web/s", "--alias=golden");
            cluster.client("storage", "volume", "create", "default", "staging", "--target=m2");
            cluster.client(
                    "config", "set", "storage.backups_volume=default/staging", "--target=m2");
            cluster.client(
                    "project",
                    "create",
                    "small",
                    "-c",
                    "limits.disk=19MiB",
                    "-c",
                    "restricted=true");
            cluster.client(
                    "storage",
                    "volume",
                    "create",
                    "default",
                    "data",
                    "size=10MiB",
                    "--target=m2",
                    "--project=small");
            cluster.client("storage", "volume", "create", "default", "shared", "--target=m2");
            cluster.client("profile", "create", "sharing");
            cluster.client(
                    "profile device add sharing d disk pool=default source=shared path=/mnt"
                            .split(" "));

            expect(
                    "plan remove m2",
                    ApplyCommand.REFUSED,
                    "Unset storage.backups_volume on m2",
                    "Raise limits.disk",
                    "default/shared would stay on m2",
                    "golden");

            cluster.client("config", "unset", "storage.backups_volume", "--target=m2");
            cluster.client("profile", "delete", "sharing");
            cluster.client("project", "set", "small", "limits.disk=20MiB");
            cluster.client("config", "set", "cluster.images_minimal_replica=2");
            expect("plan remove m2 -o " + file(), 0);
            expect(
                    "apply " + file() + " --yes --acknowledge",
                    0,
                    "m2 has left",
                    "m2 is no longer a member");
            assertThat(cluster.client("image", "list")).contains("golden");
            assertThat(cluster.client("storage", "volume", "list", "default", "--project=small"))
                    .contains("data");
        }
    }

    @Test
    void readsTheVotesFromAnotherMemberAfterRemovingTheConnectedOne() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            connect(cluster);

            expect("plan remove m1 -o " + file(), 0);
            expect("apply " + file() + " --yes --acknowledge", 0, "m1 is no longer a member");
        }
    }

    private Path file() {
        return home.resolve("plan.yaml");
    }

    private void connect(IncusCluster cluster) {
        target = "https://" + cluster.member("m1").hostAndPort();
        expect("maintain hosts --token=" + cluster.issueTrustToken("ties"), 0);
    }

    private void expect(String line, int status, String... words) {
        var result = InProcessCommand.in(home).run((line + " --connect=" + target).split(" "));
        var said = result.out() + result.err();
        assertThat(result.status()).as(said).isEqualTo(status);
        Stream.of(words).forEach(one -> assertThat(said).contains(one));
    }
}
