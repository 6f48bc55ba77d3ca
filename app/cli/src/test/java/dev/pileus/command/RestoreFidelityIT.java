package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.restore.ArchiveImport;
import dev.pileus.model.backup.restore.ConfigRewrite;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.change.StepContext;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares what a restore gives back with what was there.
class RestoreFidelityIT {
    @TempDir Path directory;

    @Test
    @RealIncus
    void keepsFilesAndIsolationOnAnotherIncusMember() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            var site = restoresThroughTheOtherMember(cluster, _ -> true);
            keepsIsolationAfterAMove(site);
        }
    }

    @Test
    @RealLxd
    void keepsFilesAndIsolationOnAnotherLxdMember() {
        try (var cluster = LxdCluster.start(ClusterOptions.size(2))) {
            // The plan names the loss of these, if LXD has shifted the root on disk.
            restoresThroughTheOtherMember(
                    cluster,
                    line -> !(line.startsWith("root ") && line.contains("system.posix_acl")));
        }
    }

    @Test
    @RealPileus
    void keepsExpiredSnapshotsOnOurEngine() {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            var site = new RestoreSite(cluster, "m1", directory);
            site.client(
                    """
                    init busybox db
                    storage volume create default db-data
                    """);
            backUpAndRestoreLater(site, "m1", "delete db");
        }
    }

    private RestoreSite restoresThroughTheOtherMember(RealCluster cluster, Predicate<String> kept) {
        var site = new RestoreSite(cluster, "m1", directory);
        var db = DataWorkload.of(cluster, "db").create("default", "m2");
        var tree = db.tree().stream().filter(kept).toList();
        site.client(
                """
                stop -f db
                storage volume create default files --target m2
                init busybox web --target m2 -c security.privileged=false -c security.idmap.isolated=true
                config device add web files disk pool=default source=files path=/files
                """);
        var trusted = site.query("certificates");
        leaveCertificate(cluster);

        assertThat(
                        backUpAndRestoreLater(
                                site, "m2", "delete db web\nstorage volume delete default files"))
                .contains(MemberUpload.CLIENT);

        assertThat(site.client("list -f csv -c nL").lines()).containsExactly("db,m2", "web,m2");
        assertThat(idRanges(site, "db", "web")).doesNotHaveDuplicates();
        assertThat(db.start().tree().stream().filter(kept).toList()).isEqualTo(tree);
        assertThat(site.query("certificates").values())
                .containsExactlyInAnyOrderElementsOf(trusted.values());
        return site;
    }

    /// Adds what a killed restore leaves in the trust store.
    private static void leaveCertificate(RealCluster cluster) {
        var left =
                new ClientCertificates(InstantSource.system(), new SecureRandom())
                        .create(MemberUpload.CLIENT);
        try (var server = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            server.certificates().add(MemberUpload.CLIENT, left.certificate(), List.of("default"));
        }
    }

    /// Restores by a clock at which some snapshots have expired, while the server's own clock lets
    /// it prune none.
    private String backUpAndRestoreLater(RestoreSite site, String member, String deletion) {
        var volume = "storage-pools/default/volumes/custom/db-data/snapshots";
        var snapshot = "query --wait -X POST -d {\"name\":\"%s\",\"expires_at\":\"%s\"} /1.0/%s";
        var soon = Instant.now().plus(Duration.ofDays(1));
        var late = Instant.ofEpochSecond(soon.plus(Duration.ofDays(9)).getEpochSecond());
        site.client(snapshot.formatted("soon", soon, "instances/db/snapshots"));
        site.client(snapshot.formatted("soon", soon, volume + "?target=" + member));
        site.client(snapshot.formatted("late", late, volume + "?target=" + member));
        site.backUp("");
        site.client(deletion + "\nstorage volume delete default db-data");
        var later = Clock.offset(Clock.systemUTC(), Duration.ofDays(2));

        var output =
                new RestoreSite(site.cluster(), site.member(), directory, later)
                        .restore(0, "--yes");

        assertThat(output)
                .contains("have expired", "db-data/soon", "db/soon")
                .doesNotContain("/late");
        assertThat(expiry(site, "instances/db/snapshots/soon")).isBefore(Instant.EPOCH);
        assertThat(expiry(site, volume + "/soon?target=" + member)).isBefore(Instant.EPOCH);
        assertThat(expiry(site, volume + "/late?target=" + member)).isEqualTo(late);
        return output;
    }

    /// Takes the way to a member that this computer cannot reach.
    private static void keepsIsolationAfterAMove(RestoreSite site) throws IOException {
        var backup = new BackupFolder(site.folder()).list().getFirst();
        var web =
                backup.items().stream()
                        .filter(one -> one.name().equals("web"))
                        .findFirst()
                        .orElseThrow();
        var upload =
                new ArchiveImport.OfInstance(
                        backup.file(web),
                        new ImportTarget("default", "web", "default", "m2"),
                        ConfigRewrite.NONE,
                        Objects.requireNonNull(web.instance()),
                        new ArchiveImport.Options(
                                InstantSource.system(),
                                Optional.of(MemberUpload.MOVE),
                                false,
                                InstanceOverrides.NONE));
        site.client("delete web");
        // A folder in the way fails the move that follows the import.
        var leftover =
                Files.createDirectory(
                        site.cluster()
                                .member("m2")
                                .stateDir()
                                .resolve("storage-pools/default/containers/web"));
        try (var server = ServerClient.open(ClientSettings.unix(site.cluster().socket("m1")))) {
            assertThatThrownBy(() -> upload.run(StepContext.detached(server)))
                    .hasMessageContaining("already exists on storage");
            Files.deleteIfExists(leftover);
            upload.finish(StepContext.detached(server));
        }

        assertThat(site.client("list web -f csv -c L")).isEqualTo("m2");
        assertThat(site.client("config device get web files source")).isEqualTo("files");
        assertThat(site.client("config get web security.idmap.isolated")).isEqualTo("true");
        assertThat(idRanges(site, "db", "web")).doesNotHaveDuplicates();
    }

    private static List<String> idRanges(RestoreSite site, String... names) {
        return Stream.of(names)
                .map(name -> site.client("config get " + name + " volatile.idmap.next"))
                .toList();
    }

    private static Instant expiry(RestoreSite site, String path) {
        return Instant.parse(site.query(path).path("expires_at").asString("0001-01-01T00:00:00Z"));
    }
}
