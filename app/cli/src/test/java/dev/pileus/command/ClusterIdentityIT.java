package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.job.BackupJournal;
import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.fleet.ClusterCheck;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryRecorder;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.rolling.state.RunStore;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the console stores of a real cluster outlives its certificate, and goes to no other
/// cluster. Each command and each connection starts from the files alone, as after a restart.
class ClusterIdentityIT {
    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus(@OwnCluster IncusCluster cluster) throws Exception {
        outlivesTwoCertificates(cluster);
    }

    @Test
    @RealLxd
    void onLxd(@OwnCluster LxdCluster cluster) throws Exception {
        outlivesTwoCertificates(cluster);
    }

    @Test
    @RealPileus
    void onTheEngine(@OwnCluster PileusCluster cluster) throws Exception {
        outlivesTwoCertificates(cluster);
    }

    private void outlivesTwoCertificates(RealCluster cluster) throws Exception {
        cluster.client("init", RealCluster.IMAGE, "web", "--target", "m1");
        connect(cluster, cluster.issueTrustToken("console"));
        expect(0, "maintain", "hosts", "--ssh=admin@{address}", "--no-test");
        var journal = scheduleAndRunABackup();
        var findings = recordAndMute();
        var planned = home.resolve("evacuate.yaml").toString();
        expect(0, "plan", "evacuate", "m2", "-o", planned);

        var ours = newCertificate("ours");
        var plan = home.resolve("certificate.yaml").toString();
        expect(
                0,
                "plan",
                "certificate",
                "--cert=" + ours.certificate(),
                "--key=" + ours.key(),
                "-o",
                plan);
        expect(0, "apply", plan, "--yes", "--acknowledge");
        awaitHeartbeats(cluster);
        assertThat(saved().pin()).contains(ours.load().fingerprint());
        try (var connection = open()) {
            assertKept(connection, journal, findings);
        }
        assertThat(pileus("apply", planned, "--dry-run").toString()).doesNotContain("certificate");

        // Our plan refuses to replace the certificate during a run.
        expect(
                3,
                "maintain",
                "run",
                "--by-hand",
                "--in-place",
                "--command=true",
                "--backup-command=",
                "--settle=0",
                "m2",
                "--ask",
                "--yes");
        replaceWithTheStockClient(cluster);
        var members = cluster.members().stream().map(PeerMember::name).toList();
        members.forEach(cluster::killDaemon);
        try (var down = opened(connector().openUnanswered(saved()))) {
            assertKept(down, journal, findings);
            assertThat(RunStore.of(directory(), down).load()).isPresent();
        }

        members.forEach(cluster::launchDaemon);
        cluster.awaitOnline();
        try (var connection = open()) {
            assertKept(connection, journal, findings);
        }
        assertThat(expect(3, "maintain", "status")).contains("resume --answer approve");
        expect(0, "maintain", "stop", "--yes");
        assertThat(InProcessCommand.in(directory()).run("backup", "job", journal.id()).toString())
                .contains("status=0");
        assertThat(journal.status().runs()).hasSize(2);
        assertThat(
                        expect(
                                0,
                                "backup",
                                "restore",
                                "--from=" + home.resolve("nas"),
                                "--dry-run",
                                "--instance=web",
                                "--name=web2"))
                .contains("web");
    }

    @Test
    @RealIncus
    void followsARestrictedClientAndAStandaloneServerButNoReinstalledOne(
            @OwnCluster IncusCluster cluster) throws Exception {
        var token =
                cluster.client(
                        "config",
                        "trust",
                        "add",
                        "shop",
                        "--quiet",
                        "--restricted",
                        "--projects=default");
        connect(cluster, token.strip());
        var restricted = identify(saved());
        var admin = identify(socket(cluster, "m1"));

        assertThat(admin.id()).isEqualTo(restricted.id());
        assertThat(admin.history()).isNotEqualTo(restricted.history());
        replaceWithTheStockClient(cluster);
        assertThat(identify(saved()).history()).isEqualTo(restricted.history());

        var state = cluster.startNewcomer("solo").stateDir();
        var image = home.resolve("image");
        cluster.client("image", "export", RealCluster.IMAGE, image.toString());
        importImage(cluster);
        var solo = identify(socket(cluster, "solo"));
        cluster.stopDaemon("solo");
        var renewed = newCertificate("solo");
        Files.write(state.resolve("server.crt"), Files.readAllBytes(renewed.certificate()));
        Files.write(state.resolve("server.key"), Files.readAllBytes(renewed.key()));
        cluster.startDaemon("solo");
        var afterwards = identify(socket(cluster, "solo"));
        assertThat(afterwards.traits().certificates()).hasSize(2);
        assertThat(afterwards.id()).isEqualTo(solo.id()).isNotEqualTo(admin.id());

        cluster.startAnew("solo");
        importImage(cluster);
        assertThat(identify(socket(cluster, "solo")).id()).isNotEqualTo(solo.id());
    }

    private void importImage(RealCluster cluster) throws IOException {
        try (var files = Files.newDirectoryStream(home, "image.*")) {
            cluster.clientAt("solo", "image", "import", files.iterator().next().toString());
        }
    }

    private void connect(RealCluster cluster, String token) throws IOException {
        var address = "--connect=https://" + cluster.member("m1").hostAndPort();
        var result = InProcessCommand.in(directory()).run("check", address, "--token=" + token);
        var book = ConnectionBook.in(directory());
        assertThat(book.connections()).as(result.toString()).hasSize(1);
        book.rename(book.connections().getFirst().name(), "prod");
    }

    private BackupJournal scheduleAndRunABackup() throws IOException {
        var before = (Properties) System.getProperties().clone();
        System.setProperty("pileus.door", Files.createFile(home.resolve("launcher")).toString());
        try {
            expect(0, "backup", "schedule", "--to=" + Files.createDirectory(home.resolve("nas")));
        } finally {
            System.setProperties(before);
        }
        var journal =
                new BackupJournals(directory())
                        .find(connector().lastCluster(saved()), "prod")
                        .orElseThrow();
        assertThat(InProcessCommand.in(directory()).run("backup", "job", journal.id()).toString())
                .contains("status=0");
        return journal;
    }

    /// Begins the history and mutes all findings, as the window does.
    private HealthReport recordAndMute() throws Exception {
        try (var connection = open()) {
            var image =
                    FreshImage.read(
                            connection.api(),
                            EnumSet.allOf(UnreadPart.Part.class),
                            Duration.ofMinutes(1),
                            CLOCK);
            var store = new HistoryFolder(directory()).of(connection.cluster(image));
            try (var recorder =
                    new HistoryRecorder(store, List.of(), CLOCK, HistoryRecorder.SIZE_LIMIT)) {
                recorder.see(image);
                recorder.flush();
            }
            var report =
                    ClusterCheck.run(connection, directory(), true, Duration.ZERO, CLOCK).health();
            assertThat(report.findings()).isNotEmpty();
            var now = report.checkedAt();
            MuteBook.of(directory(), connection)
                    .mute(report.findings(), now, now.plus(Duration.ofDays(1)));
            return report;
        }
    }

    private void assertKept(
            ClusterConnection connection, BackupJournal journal, HealthReport findings)
            throws Exception {
        var cluster = connection.cluster();
        assertThat(
                        new SavedHosts(connection, directory())
                                .saved()
                                .orElseThrow()
                                .access()
                                .usual()
                                .destination())
                .isEqualTo("admin@{address}");
        assertThat(MuteBook.of(directory(), connection).apply(findings).muted())
                .hasSameSizeAs(findings.findings());
        assertThat(new HistoryFolder(directory()).find(cluster).orElseThrow().periods())
                .isNotEmpty();
        expect(0, "history");
        var found = new BackupJournals(directory()).find(cluster, "prod").orElseThrow();
        assertThat(found.id()).isEqualTo(journal.id());
        assertThat(found.schedules()).hasSize(1);
        assertThat(found.status().lastBackup()).isPresent();
    }

    /// Replaces the certificate, and changes nothing but the pin of the saved connection.
    private void replaceWithTheStockClient(RealCluster cluster) throws Exception {
        var files = newCertificate("stock");
        cluster.client(
                "cluster",
                "update-certificate",
                files.certificate().toString(),
                files.key().toString());
        awaitHeartbeats(cluster);
        ConnectionBook.in(directory()).save(saved().pinned(files.load().fingerprint()));
    }

    /// A round of heartbeats that has the old certificate fails, and a member may turn Offline.
    private static void awaitHeartbeats(RealCluster cluster) {
        if (!(cluster instanceof PileusCluster)) {
            cluster.awaitHeartbeats();
        }
    }

    private IdentityFiles newCertificate(String name) throws IOException {
        var files = IdentityFiles.in(home.resolve(name));
        files.save(
                new ServerCertificates(CLOCK, new SecureRandom())
                        .create(List.of("m1"), Set.of("127.0.0.1")));
        return files;
    }

    private static SavedConnection socket(RealCluster cluster, String member) {
        var socket = Endpoint.parse("unix:" + cluster.socket(member));
        return new SavedConnection(
                member, List.of(socket), Optional.empty(), new IdentityChoice.Own(), "");
    }

    /// Identifies a cluster through a read-only connection.
    private ClusterIdentity identify(SavedConnection saved) throws IOException {
        var readOnly = new SavedConnection.ConnectionMark(saved.mark().purpose(), true);
        try (var connection = opened(connector().open(saved.marked(readOnly)))) {
            return connection.cluster();
        }
    }

    private SavedConnection saved() throws IOException {
        return ConnectionBook.in(directory()).named("prod").orElseThrow();
    }

    private ClusterConnection open() throws IOException {
        return opened(connector().open(saved()));
    }

    private static ClusterConnection opened(Opening opening) {
        assertThat(opening).isInstanceOf(Opening.Opened.class);
        return ((Opening.Opened) opening).cluster();
    }

    private Connector connector() throws IOException {
        var own =
                new OwnIdentity(
                        directory(), new ClientCertificates(CLOCK, new SecureRandom()), "test");
        return new Connector(
                ConnectionBook.in(directory()),
                InProcessCommand.in(directory())::remotes,
                own,
                CLOCK);
    }

    private String expect(int status, String... words) {
        var result = pileus(words);
        assertThat(result.status()).as("%s: %s", List.of(words), result).isEqualTo(status);
        return result.out() + result.err();
    }

    private InProcessCommand.Result pileus(String... words) {
        return InProcessCommand.in(directory())
                .run(
                        Stream.concat(Stream.of(words), Stream.of("--connect=prod"))
                                .toArray(String[]::new));
    }

    private Path directory() {
        return home.resolve("pileus");
    }
}
