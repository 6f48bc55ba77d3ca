package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.testkit.ClusterOptions;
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
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Real servers give the evidence that the checks look for. `HealthFaultsIT` has the faults of
/// Incus 7.
class HealthChecksIT {
    private static final Duration NOTICED = Duration.ofMinutes(3);
    private static final InstantSource TIME = InstantSource.system();

    private static HealthReport check(ServerApi api) throws InterruptedException {
        return HealthChecks.check(
                api,
                FreshImage.read(api, HealthChecks.PARTS, HealthChecks.MEMBER_TIMEOUT, TIME),
                new CephSurvey.Unasked(),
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

    /// The warnings behind the last findings are worded differently from version to version.
    @Test
    @RealLxd
    void findsWhatIsWrongWithLxd() throws Exception {
        try (var cluster = LxdCluster.start(ClusterOptions.size(2).inNamespaces());
                var api = Peers.overSocket(cluster, "m1")) {
            var share = Files.createDirectory(cluster.root().resolve("share"));
            var disk = Files.createDirectory(cluster.root().resolve("disk"));
            for (var line :
                    List.of(
                            "config set core.metrics_authentication=false",
                            "storage create half dir --target m1",
                            "network create half --target m1",
                            "storage create data dir --target m1",
                            "storage create data dir --target m2 source=" + disk,
                            "storage create data dir",
                            "init busybox db --target m2 -c boot.autostart=true",
                            "config device add db share disk path=/mnt source=" + share)) {
                cluster.client(line.split(" "));
            }
            cluster.stopDaemon("m2");
            awaitFindings(api, "MEMBER_OFFLINE error m2");
            Files.delete(share);
            Files.move(disk, cluster.root().resolve("unplugged"));
            cluster.startDaemon("m2");
            // The warning of LXD 5.0 does not name the pool.
            awaitLines(
                    api,
                    lines ->
                            assertThat(lines)
                                    .map(line -> line.replace("pool@m2", "pool:data"))
                                    .containsExactlyInAnyOrder(
                                            "FEW_VOTERS warning cluster",
                                            "METRICS_OPEN warning cluster",
                                            "PRIVILEGED warning db",
                                            "WOULD_STOP note db",
                                            "HALF_CREATED error pool:half",
                                            "HALF_CREATED error network:half",
                                            "HALF_CREATED error pool:data",
                                            "AUTOSTART_FAILED warning db"));
        }
    }

    private static ClusterOptions racks() {
        return ClusterOptions.size(3)
                .failureDomain("m1", "rack-a")
                .failureDomain("m2", "rack-a")
                .group("solo", "m1");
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
                "NO_TARGET error lonely",
                "WOULD_STOP note tied",
                "HEALING warning cluster",
                "HALF_CREATED error pool:half",
                "PRIVILEGED warning tied",
                "METRICS_OPEN warning cluster");
        if (cluster instanceof PileusCluster) {
            await().atMost(NOTICED)
                    .untilAsserted(() ->
                            assertThat(check(api).passed()).contains(CheckCode.TOKEN_FOREVER));
        } else {
            awaitFindings(api, "TOKEN_FOREVER warning guest");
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
