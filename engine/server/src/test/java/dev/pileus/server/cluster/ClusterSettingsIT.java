package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ConfigKeys;
import dev.pileus.api.Json;
import dev.pileus.domain.evacuation.MemberLoad;
import dev.pileus.domain.evacuation.RebalanceService.LoadQuery;
import dev.pileus.domain.evacuation.RebalanceService.Shed;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.server.HttpsPeer;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Server settings on two members, of which the second has an underscore in its host name.
@RealPileus
@RealContainers
class ClusterSettingsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir static Path folder;
    private static PileusCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost node_2.test\n");
        cluster =
                PileusCluster.start(
                        ClusterOptions.size(1)
                                .environment(
                                        Map.of(
                                                "JAVA_TOOL_OPTIONS",
                                                "-Djdk.net.hosts.file=" + hosts)));
        var newcomer = cluster.startNewcomer("m2");
        var joins = new Joins(cluster, newcomer);
        var request = joins.request("m2", cluster.joinToken("m2"));
        request.put("server_address", "Node_2.Test:" + newcomer.address().getPort());
        joins.send(request);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aMemberWithAnUnderscoreIsReachedAndHasOneSpelling() {
        assertThat(cluster.clusterMember("m2").url())
                .isEqualTo("https://node_2.test:" + cluster.member("m2").address().getPort());
        assertThat(cluster.client("query", "/1.0?target=m2")).contains("\"server_name\": \"m2\"");
    }

    @Test
    void anIgnoredKeyIsDescribedSoAndRaisesAWarning() {
        var keys =
                Json.mapper()
                        .readValue(
                                cluster.client("query", "/1.0/metadata/configuration"),
                                ConfigKeys.class);
        assertThat(keys.configs().getOrDefault("server", Map.of()).values())
                .flatMap(ConfigKeys.Group::keys)
                .contains(
                        Map.of(
                                "core.bgp_routerid",
                                new ConfigKeys.Key(
                                        "string",
                                        "local",
                                        "No effect: there is no BGP server",
                                        "",
                                        "",
                                        "",
                                        "")));

        cluster.client("config", "set", "--target", "m2", "core.bgp_routerid=192.0.2.1");
        assertThat(warnings("Configuration key has no effect")).isEqualTo("m2 new");
        cluster.client("config", "unset", "--target", "m2", "core.bgp_routerid");
        assertThat(warnings("Configuration key has no effect")).isEqualTo("m2 resolved");
    }

    @Test
    void aCertificateUpdateWithAMemberDownRaisesAWarning() {
        var files = IdentityFiles.named(cluster.member("m1").stateDir(), "cluster");
        String[] update = {
            "cluster", "update-cert", files.certificate().toString(), files.key().toString()
        };
        cluster.stopDaemon("m2");
        try {
            assertThatThrownBy(() -> cluster.client(update))
                    .hasMessageContaining("is offline, even with the same private key");
            assertThat(warnings("Unable to update cluster certificate")).isEqualTo("m1 new");
        } finally {
            cluster.startDaemon("m2");
        }
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> cluster.client(update));
        assertThat(warnings("Unable to update cluster certificate")).isEqualTo("m1 resolved");
    }

    /// Members on one host have the same load, so the test sends the leader's request itself.
    @Test
    void rebalancingRestartsOnlyWhatAllowsIt() throws IOException {
        cluster.launch("fixed", "m1");
        cluster.launch("mobile", "m1", "-c", "cluster.evacuate=migrate");
        var pid = cluster.client("list", "fixed", "-f", "csv", "-c", "p");
        var load = Json.mapper().treeToValue(ask("m2", new LoadQuery()), MemberLoad.class);
        assertThat(load.memoryUsed()).isBetween(1L, load.memoryTotal());

        cluster.client(
                "config",
                "set",
                """
                instances.placement.scriptlet=def instance_placement(request, candidate_members):
                    if request.reason == "rebalance":
                        fail("not now")
                """);
        assertThat(shed("m1", 1, 2)).as("while the scriptlet refuses").isZero();
        cluster.client("config", "unset", "instances.placement.scriptlet");

        assertThat(shed("m1", 1, 2)).isOne();
        assertThat(places()).isEqualTo("fixed,RUNNING,m1\nmobile,RUNNING,m2");
        assertThat(shed("m2", 2, 1)).as("during the cooldown").isZero();

        cluster.client("config", "set", "cluster.rebalance.cooldown=0S");
        var hook = folder.resolve("only-on-m2");
        var state = cluster.member("m2").stateDir();
        Files.writeString(
                hook, "case \"$LXC_CONFIG_FILE\" in %s/*) ;; *) exit 1 ;; esac\n".formatted(state));
        cluster.client("config", "set", "mobile", "raw.lxc=lxc.hook.pre-start=/bin/sh " + hook);
        assertThat(shed("m2", 2, 1)).as("with a target on which it does not start").isOne();
        assertThat(places()).isEqualTo("fixed,RUNNING,m1\nmobile,RUNNING,m2");
        assertThat(cluster.client("list", "fixed", "-f", "csv", "-c", "p")).isEqualTo(pid);
        cluster.client("delete", "--force", "fixed", "mobile");
    }

    private static String places() {
        return cluster.client("list", "-f", "csv", "-c", "nsL");
    }

    /// Describes the source as so small that any container matters, and the target as idle.
    private static int shed(String member, long source, long target) throws IOException {
        var busy = new MemberLoad(1 << 20, 1 << 20, 100, 1);
        var idle = new MemberLoad(0, 1L << 40, 0, 64);
        return ask(member, new Shed(Map.of(source, busy, target, idle), 20, 5))
                .path("moves")
                .intValue();
    }

    private static JsonNode ask(String member, Object message) throws IOException {
        var leader = IdentityFiles.named(cluster.member("m1").stateDir(), "server").load();
        var reply =
                HttpsPeer.with(cluster.member(member).hostAndPort(), leader)
                        .ask(
                                "POST",
                                "/internal/peers/" + MessageHandlers.name(message.getClass()),
                                Json.mapper().writeValueAsString(message));
        var log = Files.readString(cluster.root().resolve(member + ".out"));
        var errors = log.substring(Math.max(0, log.indexOf(" ERROR ")));
        assertThat(reply.status()).as("%s%n%s", reply.body(), errors).isEqualTo(200);
        return reply.json().path("metadata");
    }

    /// Returns the location and status of the warnings of a type.
    private static String warnings(String type) {
        return String.join(
                ", ",
                Json.mapper()
                        .readTree(cluster.client("query", "/1.0/warnings?recursion=1"))
                        .valueStream()
                        .filter(warning -> warning.path("type").asString().equals(type))
                        .map(it ->
                                it.path("location").asString() + " " + it.path("status").asString())
                        .toList());
    }
}
