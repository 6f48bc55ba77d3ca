package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.client.ServerApi;
import dev.pileus.model.store.FreshImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.Peers;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Real servers give the evidence that the checks look for.
class HealthChecksIT {
    private static final Duration NOTICED = Duration.ofMinutes(3);
    private static final InstantSource TIME = InstantSource.system();

    private static HealthReport check(ServerApi api) throws InterruptedException {
        return HealthChecks.check(
                api,
                FreshImage.read(api, HealthChecks.PARTS, HealthChecks.MEMBER_TIMEOUT, TIME),
                TIME);
    }

    /// Returns lines such as `MEMBER_OFFLINE error m3`. The host's disk, which holds the default
    /// pool, may be full.
    private static List<String> lines(HealthReport report) {
        return Stream.concat(
                        report.findings().stream()
                                .filter(one ->
                                        one.code() != CheckCode.POOL_FULL
                                                || !one.subject().startsWith("default"))
                                .map(one ->
                                        one.code()
                                                + " "
                                                + one.severity().word()
                                                + " "
                                                + one.subject().replaceAll("@\\p{XDigit}{12}", "")),
                        report.unchecked().stream()
                                .map(one ->
                                        one.code()
                                                + " unchecked: "
                                                + HealthScene.said(one.reason())))
                .toList();
    }

    /// Checks repeatedly, since a stalled machine makes members miss their timeout.
    private static void awaitLines(ServerApi api, Consumer<List<String>> assertion) {
        await().atMost(NOTICED)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertion.accept(lines(check(api))));
    }

    private static void awaitFindings(ServerApi api, String... expected) {
        awaitLines(api, lines -> assertThat(lines).contains(expected));
    }

    abstract static class Contract {
        private final RealCluster cluster;

        Contract(RealCluster cluster) {
            this.cluster = cluster;
        }

        @Test
        void aHealthyClusterHasNoErrorAndNoUncheckedCheck() throws InterruptedException {
            cluster.client("init", RealCluster.IMAGE, "web", "--target", "m2", "-q");
            var expected =
                    cluster.members().size() < 3
                            ? List.of("FEW_VOTERS warning cluster", "PRIVILEGED warning web")
                            : List.of("PRIVILEGED warning web");
            try (var admin = Peers.overHttps(cluster, "m1");
                    var limited =
                            Peers.overHttps(
                                    cluster, "m1", "--restricted", "--projects", "default")) {
                awaitLines(admin, lines -> assertThat(lines).isEqualTo(expected));
                var partial = check(limited);
                assertThat(lines(partial))
                        .contains("PRIVILEGED warning web")
                        .noneMatch(line -> line.contains("CERT_MISSING error"));
                assertThat(partial.passed())
                        .doesNotContain(
                                CheckCode.METRICS_OPEN,
                                CheckCode.TOKEN_FOREVER,
                                CheckCode.NO_TARGET);
            }
        }
    }

    @Nested
    @RealIncus
    class OnIncus extends Contract {
        OnIncus(IncusCluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 extends Contract {
        OnIncus6(Incus6Cluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd extends Contract {
        OnLxd(LxdCluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) {
            super(cluster);
        }
    }

    private static ClusterOptions racks() {
        return ClusterOptions.size(3)
                .failureDomain("m1", "rack-a")
                .failureDomain("m2", "rack-a")
                .group("solo", "m1");
    }

    @Test
    @RealIncus
    void findsWhatIsWrongWithIncus() throws Exception {
        try (var cluster = IncusCluster.start(racks());
                var api = Peers.overSocket(cluster, "m1")) {
            findsBadSettings(cluster, api);
            findsBackups(cluster, api);
            findsAFullPool(cluster, api);
            findsTroubledMembers(cluster, api);
        }
    }

    /// Daemons that stop at the same time can keep an outdated role, as the patch does here.
    @Test
    @RealIncus
    void findsALeaderThatRecordsNoHeartbeats() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3));
                var api = Peers.overSocket(cluster, "m1")) {
            cluster.killDaemon("m3");
            cluster.client("profile", "create", "newer");
            cluster.killDaemon("m2");
            cluster.killDaemon("m1");
            Files.writeString(
                    cluster.member("m1").stateDir().resolve("database/patch.local.sql"),
                    "UPDATE raft_nodes SET role = 1 WHERE name = 'm1';");
            // m3 lacks the last entry, so only m1 can be elected
            cluster.launchDaemon("m1");
            cluster.startDaemon("m3");
            cluster.startDaemon("m2");
            await().atMost(NOTICED)
                    .during(ClusterOptions.SHORTEST_OFFLINE_THRESHOLD)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() ->
                            assertThat(lines(check(api)))
                                    .filteredOn(line -> line.contains(" error "))
                                    .containsExactly("MEMBER_OFFLINE error cluster"));

            cluster.stopDaemon("m1");
            cluster.startDaemon("m1");
            cluster.awaitOnline();
        }
    }

    @Test
    @RealIncus
    void findsCertificatesThatMatchNoMember() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var api = Peers.overSocket(cluster, "m1")) {
            var stranger =
                    new ClientCertificates(TIME, new SecureRandom())
                            .create("gone")
                            .chain()
                            .getFirst();
            var entry =
                    Map.of(
                            "type",
                            "server",
                            "name",
                            "gone",
                            "certificate",
                            Base64.getEncoder().encodeToString(stranger.getEncoded()));
            cluster.client(
                    "query",
                    "-X",
                    "POST",
                    "-d",
                    Json.mapper().writeValueAsString(entry),
                    "/1.0/certificates");
            awaitFindings(api, "CERT_LEFTOVER warning gone");

            api.certificates().list().stream()
                    .filter(one -> Set.of("gone", "m2").contains(one.name()))
                    .forEach(one -> api.certificates().delete(one.fingerprint()));
            awaitFindings(api, "CERT_MISSING error m2");
        }
    }

    @Test
    @RealPileus
    void findsWhatIsWrongWithOurEngine() throws Exception {
        try (var cluster = PileusCluster.start(racks());
                var api = Peers.overSocket(cluster, "m1")) {
            findsBadSettings(cluster, api);
            findsTroubledMembers(cluster, api);
            cluster.killDaemon("m2");
            cluster.killDaemon("m3");
            await().atMost(NOTICED)
                    .untilAsserted(() ->
                            assertThat(check(api).findings())
                                    .anyMatch(one ->
                                            HealthScene.said(one.headline())
                                                    .equals("The database has no quorum")));
        }
    }

    private static void findsBadSettings(RealCluster cluster, ServerApi api) throws IOException {
        cluster.client(
                "config",
                "set",
                "core.metrics_authentication=false",
                "cluster.healing_threshold=9000");
        cluster.issueTrustToken("guest");
        cluster.client("init", RealCluster.IMAGE, "lonely", "--target", "@solo", "-q");
        cluster.client("storage", "create", "half", "dir", "--target", "m1");
        var data = Files.createDirectory(cluster.root().resolve("data"));
        cluster.client("init", RealCluster.IMAGE, "tied", "--target", "m3", "-q");
        cluster.client(
                "config", "device", "add", "tied", "data", "disk", "source=" + data, "path=/mnt");
        var old = InstantSource.offset(TIME, Duration.ofDays(-3645));
        var ending = new ClientCertificates(old, new SecureRandom()).create("ending");
        api.certificates().add("ending", ending.chain().getFirst(), List.of());
        awaitFindings(
                api,
                "VOTERS_TOGETHER warning rack-a",
                "CERT_EXPIRY warning ending",
                "TOKEN_FOREVER warning guest",
                "NO_TARGET error lonely",
                "WOULD_STOP note tied",
                "HEALING warning cluster",
                "HALF_CREATED error pool:half",
                "PRIVILEGED warning tied",
                "METRICS_OPEN warning cluster");
    }

    private static void findsBackups(RealCluster cluster, ServerApi api)
            throws InterruptedException {
        cluster.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "-d",
                "{\"name\":\"b\"}",
                "/1.0/instances/lonely/backups");
        awaitFindings(api, "BACKUP_PINS note lonely");
        var image = FreshImage.read(api, HealthChecks.PARTS, NOTICED, TIME);
        var many = Collections.nCopies(Surveyor.MOST_INSTANCES + 1, image.instances().getFirst());
        assertThat(new Surveyor(api, NOTICED, TIME).backups(image, many))
                .as("by the query for large clusters")
                .containsEntry(new InstanceKey("default", "lonely"), 1);
    }

    private static void findsAFullPool(RealCluster cluster, ServerApi api) throws IOException {
        var small = Files.createDirectory(cluster.root().resolve("small"));
        Command.of("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", small.toString()).output();
        try {
            cluster.client(
                    "storage", "create", "small", "dir", "--target", "m1", "source=" + small);
            cluster.client("storage", "create", "small", "dir", "--target", "m2");
            cluster.client("storage", "create", "small", "dir", "--target", "m3");
            cluster.client("storage", "create", "small", "dir");
            Files.write(small.resolve("filler"), new byte[1000 * 1024]);
            awaitFindings(api, "POOL_FULL error small@m1");
            Files.delete(small.resolve("filler"));
            cluster.client("storage", "delete", "small");
        } finally {
            Command.of("umount", "--lazy", small.toString()).run();
        }
    }

    private static void findsTroubledMembers(RealCluster cluster, ServerApi api)
            throws IOException {
        cluster.client("init", RealCluster.IMAGE, "away", "--target", "m2", "-q");
        cluster.client("cluster", "evacuate", "m2", "--force");
        awaitFindings(api, "LEFT_EVACUATED warning m2");
        try (var _ = cluster.pause("m2")) {
            awaitFindings(api, "MEMBER_SILENT error m2", "NO_SPARE_VOTE error cluster");
        }
        await().atMost(NOTICED)
                .ignoreExceptions()
                .until(() -> api.server().get("m2").value().isTrusted());
        cluster.client("cluster", "restore", "m2", "--action=skip", "--force");
        awaitFindings(api, "STRANDED warning m2");
        // as after a reboot of its host
        cluster.client("config", "set", "tied", "volatile.last_state.power=RUNNING");
        cluster.stopDaemon("m3");
        Files.delete(cluster.root().resolve("data"));
        awaitFindings(api, "MEMBER_OFFLINE error m3");
        cluster.startDaemon("m3");
        awaitFindings(api, "AUTOSTART_FAILED warning tied");
    }
}
