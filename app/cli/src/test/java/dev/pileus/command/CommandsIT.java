package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `check`, `plan` and `apply` on real clusters.
class CommandsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir Path directory;

    @Test
    @RealPileus
    @DefaultRun
    void appliesAPlanOnlyPastEveryGuard(PileusCluster cluster) throws IOException {
        assertThat(
                        run(
                                        "plan",
                                        "evacuate",
                                        "m3",
                                        "--connect",
                                        socket(cluster, "m1"),
                                        "-o",
                                        file())
                                .status())
                .isZero();
        assertThat(run("plan", "evacuate", "m9", "--connect", socket(cluster, "m1")).err())
                .contains("no member m9");
        assertThat(
                        run(
                                        "plan",
                                        "evacuate",
                                        "m3",
                                        "--leave",
                                        "shop/db",
                                        "--connect",
                                        socket(cluster, "m1"))
                                .err())
                .contains("db", "is not an instance on m3");
        assertThat(run("plan", "restore", "m3", "--connect", socket(cluster, "m1")).status())
                .isEqualTo(4);
        assertThat(
                        run(
                                        "plan",
                                        "remove",
                                        "m3",
                                        "--connect",
                                        socket(cluster, "m1"),
                                        "--lang",
                                        "ja")
                                .out())
                .contains("m3 を");
        assertRefused(run("apply", file()), "--yes");
        assertRefused(
                InProcessCommand.in(directory).answering("").run("apply", file()),
                "Nothing was changed");

        // neither saved connection has the socket in the file
        var book = ConnectionBook.in(directory);
        var pin = Optional.of(Fingerprint.parse(cluster.fingerprint()));
        book.save(
                saved(
                        "https://" + cluster.member("m2").hostAndPort(),
                        pin,
                        new ConnectionMark(Purpose.TEST, true)));
        assertRefused(run("apply", file(), "--yes", "--production"), "read-only");
        book.save(
                saved(
                        socket(cluster, "m2"),
                        Optional.empty(),
                        new ConnectionMark(Purpose.PRODUCTION, false)));
        assertRefused(run("apply", file(), "--yes"), "--production");
        assertThat(run("apply", file(), "--dry-run").status()).isZero();
        assertThat(
                        InProcessCommand.in(directory)
                                .answering()
                                .run("apply", file(), "--dry-run", "--details")
                                .out())
                .contains("cluster evacuate");
        assertThat(cluster.clusterMember("m3").condition()).isEqualTo(MemberStatus.ONLINE);

        var applied = InProcessCommand.in(directory).answering("y", "y").run("apply", file());

        assertThat(applied.out()).contains("--details").doesNotContain("cluster evacuate");
        assertThat(applied.status()).as(applied.toString()).isZero();
        assertThat(cluster.clusterMember("m3").condition()).isEqualTo(MemberStatus.EVACUATED);
    }

    @Test
    @RealPileus
    void evacuatesOnceOnOurEngine(PileusCluster cluster) {
        evacuatesOnce(cluster);
    }

    @Test
    @RealIncus
    void evacuatesOnceOnIncus(IncusCluster cluster) {
        evacuatesOnce(cluster);
    }

    @Test
    @RealPileus
    void findsAKilledMemberOfOurEngine(PileusCluster cluster) {
        findsAKilledMember(cluster);
    }

    @Test
    @RealIncus
    void findsAKilledMemberOfIncus(IncusCluster cluster) {
        findsAKilledMember(cluster);
    }

    @Test
    @RealPileus
    void replacesTheCertificateOfOurEngine(PileusCluster cluster) throws IOException {
        replacesTheCertificate(cluster);
    }

    @Test
    @RealIncus
    void replacesTheCertificateOfIncus(IncusCluster cluster) throws IOException {
        replacesTheCertificate(cluster);
    }

    private void replacesTheCertificate(RealCluster cluster) throws IOException {
        var console = new SavedClusters(directory, directory);
        console.connect("prod", cluster);
        var before = cluster.fingerprint();
        var maker = new ServerCertificates(Clock.systemUTC(), new SecureRandom());
        var next = maker.create(List.of("m1", "m2", "m3"), Set.of());
        var other = maker.create(List.of("m1", "m2", "m3"), Set.of());
        var files = IdentityFiles.named(directory.resolve("pair"), "cluster");
        files.save(next);
        String[] plan = {
            "plan",
            "certificate",
            "--cert=" + files.certificate(),
            "--key=" + files.key(),
            "--connect=prod",
            "-o",
            file()
        };
        var planned = succeeds(plan);

        files.save(other);
        assertThat(console.run(3, "apply", file(), "--yes")).contains("holds another certificate");
        files.save(
                new ClientIdentity(List.of(next.certificate(), other.certificate()), next.key()));
        assertThat(console.run(3, "apply", file(), "--yes")).contains(other.fingerprint().hex());
        Files.delete(files.key());
        assertThat(console.run(3, "apply", file(), "--yes")).contains("cluster.key: no such file");
        assertThat(cluster.fingerprint()).isEqualTo(before);

        files.save(next);
        var applied = succeeds("apply", file(), "--yes");

        assertThat(applied).contains("servercerts/REMOTE.crt", next.fingerprint().hex());
        assertThat(cluster.fingerprint()).isEqualTo(next.fingerprint().hex());
        assertThat(ConnectionBook.in(directory).named("prod").orElseThrow().pin())
                .contains(next.fingerprint());
        var secret = Files.readAllLines(files.key()).get(2);
        assertThat(planned + applied).doesNotContain(secret);
        assertThat(filesContaining(secret)).containsExactly(files.key());

        assertThat(succeeds(plan)).contains("already presents this certificate");
        assertThat(succeeds("apply", file(), "--yes")).doesNotContain("servercerts");
    }

    private List<Path> filesContaining(String text) throws IOException {
        var found = new ArrayList<Path>();
        try (var paths = Files.walk(directory)) {
            for (var path : paths.filter(Files::isRegularFile).toList()) {
                if (Files.readString(path, StandardCharsets.ISO_8859_1).contains(text)) {
                    found.add(path);
                }
            }
        }
        return found;
    }

    private void evacuatesOnce(RealCluster cluster) {
        var target = socket(cluster, "m1");
        cluster.launch("web", "m3");
        // Incus lists a member that another test has killed as online before all members reach it
        // again.
        for (var asked : List.of(target, socket(cluster, "m2"))) {
            await().atMost(TIMEOUT)
                    .until(
                            () -> run("plan", "evacuate", "m3", "--connect", asked),
                            plan ->
                                    plan.status() == 0
                                            && !plan.out().contains("stopped answering"));
        }
        succeeds("plan", "evacuate", "m3", "--connect", target, "-o", file());
        cluster.launch("late", "m3", "-c", "cluster.evacuate=stop");

        var outdated = run("apply", file(), "--yes");

        assertThat(outdated.status()).isEqualTo(3);
        assertThat(outdated.err()).contains("+ now: late · stop");
        assertThat(cluster.clusterMember("m3").condition()).isEqualTo(MemberStatus.ONLINE);

        succeeds("plan", "evacuate", "m3", "--connect", target, "-o", file(), "--lang", "ja");
        assertThat(succeeds("apply", file(), "--yes", "--connect", socket(cluster, "m2")))
                .contains("web: ✓");
        assertThat(cluster.clusterMember("m3").condition()).isEqualTo(MemberStatus.EVACUATED);

        var other = directory.resolve("other.yaml").toString();
        succeeds("plan", "restore", "m3", "--connect", target, "-o", other);
        succeeds("apply", other, "--yes");
        var twice = run("apply", file(), "--yes");

        assertThat(twice.status()).isEqualTo(3);
        assertThat(twice.err()).contains("already applied");
        assertThat(cluster.clusterMember("m3").condition()).isEqualTo(MemberStatus.ONLINE);

        succeeds("plan", "move", "web", "--to", "m2", "--connect", target, "-o", other);
        succeeds("apply", other, "--yes");
        assertThat(cluster.client("list", "web", "-f", "csv", "-c", "sL")).contains("RUNNING,m2");
    }

    private void findsAKilledMember(RealCluster cluster) {
        var target = "https://" + cluster.member("m1").hostAndPort();
        run("check", "--connect", target, "--token", cluster.issueTrustToken("monitor"));
        // a probe can time out on a busy machine
        var healthy =
                await().atMost(TIMEOUT)
                        .until(
                                () -> run("check", "--connect", target, "--format", "json"),
                                one -> one.status() < 2);
        assertThat(healthy.out()).doesNotContain("\"error\"");

        cluster.killDaemon("m3");
        cluster.awaitStatus("m3", MemberStatus.OFFLINE);
        var wounded = run("check", "--connect", target, "--format", "json");

        assertThat(wounded.status()).as(wounded.toString()).isEqualTo(2);
        assertThat(
                        Json.mapper()
                                .readTree(wounded.out())
                                .get("findings")
                                .valueStream()
                                .map(one ->
                                        one.get("code").asString()
                                                + " "
                                                + one.get("subject").asString()))
                .contains("MEMBER_OFFLINE m3");
    }

    private static SavedConnection saved(
            String address, Optional<Fingerprint> pin, ConnectionMark mark) {
        return new SavedConnection(
                "prod", List.of(Endpoint.parse(address)), pin, new IdentityChoice.Own(), "", mark);
    }

    private static void assertRefused(InProcessCommand.Result result, String reason) {
        assertThat(result.status()).as(result.toString()).isEqualTo(4);
        assertThat(result.err()).contains(reason);
    }

    private String succeeds(String... arguments) {
        var result = run(arguments);
        assertThat(result.status()).as(result.toString()).isZero();
        return result.out();
    }

    private InProcessCommand.Result run(String... arguments) {
        return InProcessCommand.in(directory).run(arguments);
    }

    private String file() {
        return directory.resolve("plan.yaml").toString();
    }

    private static String socket(RealCluster cluster, String member) {
        return "unix:" + cluster.socket(member);
    }
}
