package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.testkit.Command.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Starts the daemons and forms the cluster that the options describe.
record Formation(RealCluster cluster, ClusterOptions options) {
    void run() throws IOException {
        Files.createDirectories(cluster.root().resolve("templates/common.conf.d"));
        var image =
                cluster.runsInstances()
                        ? CompletableFuture.supplyAsync(() -> GuestImage.write(cluster.root()))
                        : null;
        cluster.startDaemons();
        bootstrap();
        joinOthers();
        if (cluster instanceof LxdCluster) {
            repeatOfflineThreshold();
        }
        describeMembers();
        if (image != null) {
            var file = image.join().toString();
            cluster.client("image", "import", file, "--alias", RealCluster.IMAGE);
        }
        cluster.awaitOnline();
    }

    private void bootstrap() {
        var first = cluster.members().getFirst();
        cluster.init(first, TestPreseed.bootstrap(first));
        var config = cluster.serverConfig(options.serverConfig());
        send("PATCH", "/1.0", Map.of("config", config));
    }

    /// Joins the members sequentially, since Incus and LXD accept only one join at a time.
    private void joinOthers() {
        for (var member : cluster.members().subList(1, options.members().size())) {
            cluster.init(member, TestPreseed.join(member, cluster.joinToken(member.name())));
        }
    }

    /// A member of LXD 5.0.2 that has joined keeps the default threshold until the key changes. As
    /// the leader, it would send heartbeats so seldom that running members count as offline.
    private void repeatOfflineThreshold() {
        long seconds = options.offlineThreshold().toSeconds();
        for (long value : List.of(seconds + 1, seconds)) {
            cluster.client("config", "set", "cluster.offline_threshold=" + value);
        }
    }

    private void describeMembers() {
        for (var group : options.groups().keySet()) {
            send("POST", "/1.0/cluster/groups", Map.of("name", group, "members", List.of()));
        }
        // Retries the update of the members: the PUT includes their roles, which the cluster may be
        // changing concurrently.
        await("members described")
                .ignoreExceptionsInstanceOf(CommandFailedException.class)
                .pollDelay(Duration.ZERO)
                .untilAsserted(this::updateMembers);
    }

    private void updateMembers() {
        for (var member : cluster.clusterMembers()) {
            var name = member.serverName();
            var domain = options.failureDomains().getOrDefault(name, member.failureDomain());
            var update =
                    member.writable().withFailureDomain(domain).withGroups(options.groupsOf(name));
            if (!update.equals(member.writable())) {
                send("PUT", "/1.0/cluster/members/" + name, update);
            }
        }
    }

    private void send(String method, String path, Object body) {
        cluster.client("query", "-X", method, path, "-d", Json.mapper().writeValueAsString(body));
    }

    /// Builds the input of `init --preseed` as JSON, which is valid YAML.
    static final class TestPreseed {
        static final String POOL = "default";

        private TestPreseed() {}

        /// Returns the preseed of the first member. Containers are privileged, so that tests do not
        /// depend on the host's subordinate IDs (Incus and LXD installed side by side leave two
        /// ranges in `/etc/subuid` which no kernel accepts together).
        ///
        /// Only the address is configured here: `cluster.*` keys make a standalone Incus 6.0.4 and
        /// LXD 5.0.2 drop the connection.
        static String bootstrap(PeerMember member) {
            return json(
                    Map.of(
                            "config",
                            Map.of("core.https_address", member.hostAndPort()),
                            "storage_pools",
                            List.of(Map.of("name", POOL, "driver", "dir")),
                            "profiles",
                            List.of(
                                    Map.of(
                                            "name",
                                            "default",
                                            "config",
                                            Map.of("security.privileged", "true"),
                                            "devices",
                                            Map.of("root", rootDisk()))),
                            "cluster",
                            Map.of("enabled", true, "server_name", member.name())));
        }

        static String join(PeerMember member, String token) {
            return json(
                    Map.of(
                            "cluster",
                            Map.of(
                                    "enabled",
                                    true,
                                    "server_name",
                                    member.name(),
                                    "server_address",
                                    member.hostAndPort(),
                                    "cluster_token",
                                    token)));
        }

        private static Map<String, String> rootDisk() {
            return Map.of("type", "disk", "path", "/", "pool", POOL);
        }

        private static String json(Map<String, ?> document) {
            return Json.mapper().writeValueAsString(document);
        }
    }
}
