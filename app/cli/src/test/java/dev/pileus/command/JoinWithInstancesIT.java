package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SshBastion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Joins a standalone server that keeps its running instances, their snapshots and its volumes.
class JoinWithInstancesIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(1).inNamespaces();

    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            joins(cluster);
            joinsAndReplacesOverSsh(cluster);
        }
    }

    @Test
    @RealIncus6
    void onIncus6() throws IOException {
        try (var cluster = Incus6Cluster.start(OPTIONS)) {
            joins(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws IOException {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            joins(cluster);
        }
    }

    @Test
    @RealPileus
    void onOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(OPTIONS)) {
            joins(cluster);
        }
    }

    /// The stock client knows no claim, and joins while the clean-up is starting an instance.
    @Test
    @RealIncus
    void aCleanupDeletesNothingThroughAServerThatHasJoinedMeanwhile() throws Exception {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            var site = new JoinSite(cluster, home);
            site.createNetwork("unused", "", "ipv4.address=10.79.0.1/24 ipv6.address=none");
            site.client("project create spare");
            site.client("storage create reserve dir --target m1");
            site.client("storage create reserve dir");
            site.client("config set user.site=north");
            site.client("image export busybox " + site.folder("image"));
            var address = cluster.startNewcomer("lone").hostAndPort();
            onServer(
                    site,
                    "storage create default dir",
                    "image import " + image(site) + " --alias busybox",
                    "profile set default security.privileged=true",
                    "profile device add default root disk path=/ pool=default",
                    "launch busybox web");
            try (var server = new GateProxy(home.resolve("server"), cluster.socket("lone"))) {
                site.plan(
                        0,
                        "join lone --address %s --server unix:%s/server".formatted(address, home));
                site.killAt(server, "^PUT /1.0/cluster ", false);
                var other = new JoinSite(cluster, Files.createDirectory(home.resolve("other")));
                other.plan(0, "join lone --server " + site.socket("lone"));
                assertThat(other.apply(1)).contains("Another console is joining the server");
                assertThat(site.client("cluster list-tokens -f csv")).contains("lone");

                // A new token voids that of the console, whose join therefore fails.
                var join = server.hold("^PUT /1.0/cluster ");
                var applied = site.applyUntil(1, join);
                var token = cluster.joinToken("lone");
                var start = server.hold("^GET /1.0/instances/web");
                join.pass();
                await("the clean-up").atMost(JoinSite.PATIENCE).until(start::isReached);
                Command.of(cluster.clientProgram().toString(), "admin", "init", "--preseed")
                        .in(
                                Map.of(
                                        "INCUS_SOCKET",
                                        cluster.socket("lone").toString(),
                                        "INCUS_CONF",
                                        site.folder("client")))
                        .reading(
                                "cluster: {enabled: true, server_address: '%s', cluster_token: '%s'}"
                                        .formatted(address, token))
                        .output();
                start.pass();
                assertThat(applied.join()).contains("Another client is joining the server");

                assertThat(site.client("project list -f csv -c n")).contains("spare");
                assertThat(site.client("storage list -f csv -c n")).contains("reserve");
                assertThat(site.client("network list -f csv -c n")).contains("unused");
                assertThat(site.client("config get user.site")).isEqualTo("north");
                site.apply(0);
            }
            assertThat(site.client("list -f csv -c nsL")).isEqualTo("web,RUNNING,lone");
        }
    }

    private void joins(RealCluster cluster) throws IOException {
        var site = new JoinSite(cluster, home);
        site.createNetwork("lan", "", "ipv4.address=10.77.0.1/24 ipv6.address=none");
        site.client("init busybox web");
        site.client("image export busybox " + site.folder("image"));
        cluster.startNewcomer("lone");
        populate(site);
        if (cluster instanceof IncusCluster) {
            var iso = Files.write(home.resolve("disc.iso"), new byte[1 << 20]);
            onServer(site, "storage volume import default " + iso + " disc --type iso");
        }
        var request = "join lone --server unix:" + home.resolve("server");
        try (var server = new GateProxy(home.resolve("server"), cluster.socket("lone"))) {
            assertThat(site.plan(4, request))
                    .contains(
                            "has an instance web too",
                            "holds data in the pool extra",
                            "Profile default differs between the server and the cluster in user.own",
                            "Network lan differs between the server and the cluster in ipv4.address");
            assertThat(site.trust()).containsExactly("m1");
            site.client("rename web other");
            onServer(
                    site,
                    "storage volume delete extra stray",
                    "storage delete extra",
                    "profile unset default user.own",
                    "network set lan ipv4.address=10.77.0.1/24");

            assertThat(site.plan(0, request))
                    .contains("2 instances are interrupted", "Take a backup");
            var failure = site.applyWithLateFailure(server, "lone", "default");
            assertThat(failure).contains("lone did not join", "The token is revoked");
            assertThat(site.clientAt("lone", "exec api --project team -- busybox echo runs"))
                    .isEqualTo("runs");
            // After a failed join, LXD 5.0.2 takes its own volumes for those of another member.
            if (!(cluster instanceof LxdCluster
                    && failure.contains("web was stopped for the join"))) {
                assertThat(site.clientAt("lone", "exec web -- busybox cat /data/note"))
                        .isEqualTo("kept");
            }
            assertThat(site.trust())
                    .isEqualTo(
                            failure.contains("still trusts the server")
                                    ? List.of("lone", "m1")
                                    : List.of("m1"));
            assertThat(site.clientAt("lone", "profile list -f csv")).doesNotContain("pileus");

            site.client("profile unset default security.privileged --project team");
            site.client("project delete team");
            site.plan(0, request);
            site.apply(0);
        }
        assertThat(site.client("list --all-projects -f csv -c nsSL").lines())
                .containsExactlyInAnyOrder(
                        "other,STOPPED,0,m1",
                        "web,RUNNING,1,lone",
                        "idle,STOPPED,0,lone",
                        "api,RUNNING,0,lone");
        assertThat(site.client("exec web -- busybox cat /data/note")).isEqualTo("kept");
        assertThat(site.client("storage volume get default data user.kept --target lone"))
                .isEqualTo("yes");
        assertThat(site.client("config show web --expanded")).contains("network: lan");
    }

    private void joinsAndReplacesOverSsh(RealCluster cluster) throws IOException {
        var site = new JoinSite(cluster, home);
        cluster.startNewcomer("far");
        try (var _ = new SshBastion(cluster)) {
            var request = " far --server ssh://" + SshBastion.HOST + cluster.socket("far");
            assertThat(site.plan(0, "join" + request))
                    .contains("Routes to the members")
                    .doesNotContain("Not checked");
            site.apply(0);

            // The cluster never lists an evacuated member as offline.
            site.client("cluster evacuate --force far");
            await("three voters")
                    .atMost(JoinSite.PATIENCE)
                    .until(() ->
                            cluster.clusterMembers().stream()
                                    .allMatch(member -> member.roles().contains("database")));
            cluster.reinstall("far");
            site.plan(0, "replace" + request);
            site.apply(0);
        }
        assertThat(cluster.clusterMember("far").condition()).isEqualTo(MemberStatus.ONLINE);
    }

    private static void populate(JoinSite site) {
        onServer(
                site,
                "storage create default dir",
                "storage create extra dir",
                "storage volume create extra stray",
                "storage volume create default data user.kept=yes",
                "network create lan ipv4.address=10.78.0.1/24 ipv6.address=none",
                "image import " + image(site) + " --alias busybox",
                "profile set default security.privileged=true user.own=yes",
                "profile device add default root disk path=/ pool=default",
                "profile create wired",
                "profile device add wired eth0 nic network=lan",
                "profile create retired",
                "project create team -c features.images=false",
                "profile set default security.privileged=true --project team",
                "launch busybox api --project team -s default",
                "init busybox idle",
                "launch busybox web -p default -p wired -p retired",
                "query --wait -X POST -d {\"name\":\"old\"} /1.0/instances/web/snapshots",
                "profile remove web retired",
                "storage volume attach default data web data /data");
        site.cluster().clientAt("lone", "exec", "web", "--", "sh", "-c", "echo kept > /data/note");
    }

    private static String image(JoinSite site) {
        return Command.of("find", site.folder("image"), "-type", "f").output();
    }

    private static void onServer(JoinSite site, String... lines) {
        for (var line : lines) {
            site.clientAt("lone", line);
        }
    }
}
