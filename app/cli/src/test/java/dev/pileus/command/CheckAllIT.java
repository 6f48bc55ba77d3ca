package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.fleet.ClusterCheck;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.SshBastion;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// `pileus check --all` on real clusters that work, die and hang.
@RealIncus
class CheckAllIT {
    @TempDir private Path home;

    @Test
    void reportsEachClusterWhateverTheOthersDo(IncusCluster tokyo) throws Exception {
        var book = ConnectionBook.in(home);
        try (var osaka = IncusCluster.start(ClusterOptions.size(1));
                var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            trust(tokyo, "tokyo", "direct");
            trust(osaka, "osaka", "direct");
            book.save(at("again", "unix:" + tokyo.socket("m2")));
            assertThat(check(1).findValuesAsString("name")).containsExactly("tokyo", "osaka");

            var alone = InProcessCommand.in(home).run("check", "--connect=osaka", "--format=json");
            assertThat(check(1).at("/1/findings"))
                    .isEqualTo(Json.mapper().readTree(alone.out()).get("findings"));

            osaka.killDaemon("m1");
            book.save(at("silent", "127.0.0.1:" + silent.getLocalPort()));
            var clusters = check(3);
            assertThat(clusters.findValuesAsString("status")).containsExactly("0", "3", "3");
            assertThat(clusters.get(1).toString())
                    .contains("unknown_since", "Incus 7")
                    .doesNotContain("\"members\"");
            assertThat(clusters.at("/0/members_answering").asInt()).isEqualTo(3);

            book.remove("silent");
            osaka.startDaemon("m1");
            osaka.awaitOnline();
            assertThat(check(1).findValues("unknown_since")).isEmpty();

            muteEverything(osaka);
            check(0);
            check(1, "--ignore-mutes");
        }
    }

    @Test
    void showsTheLastBackupAlsoWithoutQuorum(@OwnCluster IncusCluster cluster) throws IOException {
        trust(cluster, "tokyo", "direct");
        assertThat(check(0).at("/0/last_backup").isNull()).isTrue();
        var run =
                InProcessCommand.in(home)
                        .run(
                                "backup",
                                "run",
                                "--connect=tokyo",
                                "--to=" + Files.createDirectory(home.resolve("vault")));
        assertThat(run.status()).as("%s", run).isZero();
        var taken = check(0).at("/0/last_backup");
        assertThat(taken.isString()).isTrue();

        cluster.killDaemon("m3");
        cluster.awaitStatus("m3", MemberStatus.OFFLINE);
        ConnectionBook.in(home).save(at("gone", "unix:" + home.resolve("none")));
        assertThat(check(2).at("/0/members_answering").asInt()).isEqualTo(2);

        cluster.killDaemon("m2");
        // A leader goes on answering until it notices that it has no majority.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(check(3, "--timeout=5").at("/0/last_backup")).isEqualTo(taken));
    }

    @Test
    @RealLxd
    @RealPileus
    void listsOtherProductsOnceEach(LxdCluster lxd, @OwnCluster("m1") PileusCluster pileus)
            throws IOException {
        trust(pileus, "engine", "direct");
        var book = ConnectionBook.in(home);
        book.save(at("engine-socket", "unix:" + pileus.socket("m1")));
        book.save(at("lxd", "unix:" + lxd.socket("m1")));
        book.save(at("lxd-m2", "unix:" + lxd.socket("m2")));

        assertThat(check(1).findValuesAsString("server"))
                .map(server -> server.replaceFirst(" .*", ""))
                .containsExactly("Pileus", "LXD");
    }

    @Test
    void aRestrictedClientIsNeverFine(IncusCluster cluster) {
        var token =
                cluster.client(
                        "config",
                        "trust",
                        "add",
                        "ann",
                        "-q",
                        "--restricted",
                        "--projects=default");
        InProcessCommand.in(home)
                .run("check", "--connect", cluster.member("m1").hostAndPort(), "--token", token);

        assertThat(check(3).get(0).propertyNames())
                .contains("server")
                .doesNotContain("instances", "unknown_since");
    }

    @Test
    void unlocksAKeyOnlyWithItsPassphrase(IncusCluster cluster) throws IOException {
        trust(cluster, "tokyo", "direct");
        var key = own().files().key();
        Files.writeString(
                key,
                Command.of(
                                "openssl",
                                "pkcs8",
                                "-topk8",
                                "-passout",
                                "pass:right",
                                "-in",
                                key.toString())
                        .output());
        var file = Files.writeString(home.resolve("passphrase"), "wrong");
        assertThat(check(3, "--passphrase-file=" + file).toString()).contains("passphrase");

        Files.writeString(file, "right");
        check(0, "--passphrase-file=" + file);
    }

    @Test
    void closesItsTunnelsAlsoWhenTheBastionHangs() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1).inNamespaces());
                var bastion = new SshBastion(cluster)) {
            trust(cluster, "far", "ssh://" + SshBastion.HOST);
            assertThat(InProcessCommand.in(home).run("check", "--all").out())
                    .contains("far: The database has only 1 voter", "through ssh bastion.test");
            await().atMost(Duration.ofMinutes(1)).until(() -> bastion.clients().isEmpty());

            bastion.unplug();
            assertThat(InProcessCommand.in(home).run("check", "--all", "--timeout=2").out())
                    .contains("far: Unknown since", "did not finish within 2 s");
            await().atMost(Duration.ofMinutes(1)).until(() -> bastion.clients().isEmpty());

            ConnectionBook.in(home).save(at("near", "unix:" + cluster.socket("m1")));
            assertThat(check(3).findValuesAsString("status")).containsExactly("3", "1");
        }
    }

    private void muteEverything(RealCluster cluster) throws Exception {
        var clock = Clock.systemUTC();
        var connector =
                new Connector(
                        ConnectionBook.in(home), InProcessCommand.in(home)::remotes, own(), clock);
        try (var connection =
                ((Opening.Opened) connector.open(at("mute", "unix:" + cluster.socket("m1"))))
                        .cluster()) {
            var now = clock.instant();
            MuteBook.of(home, connection)
                    .mute(
                            ClusterCheck.run(connection, home, true, Duration.ZERO, clock)
                                    .health()
                                    .findings(),
                            now,
                            now.plus(Duration.ofDays(1)));
        }
    }

    private OwnIdentity own() {
        return new OwnIdentity(
                home, new ClientCertificates(Clock.systemUTC(), new SecureRandom()), "ann");
    }

    private void trust(RealCluster cluster, String name, String route) throws IOException {
        var address = cluster.member("m1").hostAndPort();
        ConnectionBook.in(home)
                .save(at(name, address).pinned(Fingerprint.of(cluster.clusterCertificate())));
        var result =
                InProcessCommand.in(home)
                        .run(
                                "check",
                                "--connect",
                                name,
                                "--via",
                                route,
                                "--token",
                                cluster.issueTrustToken("cli"));
        assertThat(result.status()).as("%s", result).isIn(0, 1);
    }

    private JsonNode check(int status, String... options) {
        var result =
                InProcessCommand.in(home)
                        .run(
                                Stream.concat(
                                                Stream.of("check", "--all", "--format=json"),
                                                Stream.of(options))
                                        .toArray(String[]::new));
        assertThat(result.status()).as("%s", result).isEqualTo(status);
        return Json.mapper().readTree(result.out()).get("clusters");
    }

    private static SavedConnection at(String name, String address) {
        return new SavedConnection(
                name,
                List.of(Endpoint.parse(address)),
                Optional.empty(),
                new IdentityChoice.Own(),
                "");
    }
}
