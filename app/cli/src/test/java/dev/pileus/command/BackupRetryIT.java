package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Changes under an export or a snapshot on Incus. Wrappers of the server's programs hold it at a
/// known point: an export after its first 200 KiB, a snapshot before it copies.
@RealIncus
class BackupRetryIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir static Path tools;
    private static IncusCluster cluster;

    @TempDir Path home;
    private BackupFixture backups;
    private @Nullable CompletableFuture<InProcessCommand.Result> run;

    @BeforeAll
    static void startCluster() throws IOException {
        cluster = IncusCluster.start(ClusterOptions.size(1));
        HeldPrograms.install(cluster, tools);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void createInstance() {
        backups = new BackupFixture(cluster, home);
        cluster.client("init", RealCluster.IMAGE, "web");
    }

    @AfterEach
    void deleteInstance() throws Exception {
        Files.deleteIfExists(tools.resolve("export"));
        Files.deleteIfExists(tools.resolve("snapshot"));
        if (run != null) {
            finish();
        }
        backups.client("delete --force web");
    }

    @Test
    void triesAgainAfterAFileHasShrunk() throws Exception {
        var log = largeFile("a1");
        startHeldAt("export");
        Files.write(log, new byte[0]);

        assertThat(finish().status()).isZero();
        backups.assertWhole(backups.latest());
    }

    @Test
    void showsTheServersReasonIfEveryAttemptBreaksOff() throws Exception {
        var logs = List.of(largeFile("a1"), largeFile("a2"), largeFile("a3"));
        startHeldAt("export");
        for (var log : logs) {
            awaitHeld();
            Files.write(log, new byte[0]);
            Files.writeString(tools.resolve("export"), "");
            Files.delete(tools.resolve("held"));
        }

        var result = finish();
        assertThat(backups.incomplete(result)).containsExactly("failed default/web");
        assertThat(result.out()).contains("A file changed", "missed writing");
    }

    @Test
    void triesAgainAfterTheCompressorHasDied() throws Exception {
        startHeldAt("export");
        ProcessHandle.of(Long.parseLong(Files.readString(tools.resolve("pid")).strip()))
                .orElseThrow()
                .children()
                .forEach(ProcessHandle::destroyForcibly);

        assertThat(finish().status()).isZero();
        assertThat(entries()).contains("backup/container/rootfs/usr/sbin");
    }

    @Test
    void aSnapshotDuringTheExportLeavesTheArchiveImportable() throws Exception {
        largeFile("a1");
        backups.client("snapshot create web early");
        startHeldAt("export");
        backups.client("snapshot create web late");

        assertThat(finish().status()).isZero();
        backups.client("delete web");
        backups.client("import " + archive());
        assertThat(backups.client("snapshot list web -f csv")).contains("early", "late");
    }

    @Test
    void anInstanceThatIsStartedMeanwhileIsReadWhileRunning() throws Exception {
        startHeldAt("export");
        backups.client("start web");

        assertThat(backups.torn(finish())).containsExactly(CaptureFault.of(Cause.STARTED));
        assertThat(backups.latest().items().getFirst().capture().method())
                .isEqualTo(Capture.Method.RUNNING);
    }

    @Test
    void aSnapshotThatOutlastsTheLongestPauseIsNotExported() throws Exception {
        backups.client("storage volume create default data");
        backups.client("storage volume attach default data web data /data");
        backups.client("start web");
        start("snapshot", "--consistency=pause", "--max-pause=1", "data");
        // A slow run may use its second up before it asks for the snapshot.
        await().atMost(TIMEOUT).until(() -> isHeld() || Objects.requireNonNull(run).isDone());
        await().atMost(TIMEOUT)
                .until(() -> backups.client("query /1.0/instances/web").contains("\"Running\""));

        var result = finish();
        var snapshots = backups.client("storage volume snapshot list default data -f csv");
        backups.client("storage volume detach default data web");
        backups.client("storage volume delete default data");

        assertThat(backups.incomplete(result)).containsExactly("failed default/default/data@m1");
        assertThat(result.out())
                .contains("Will be paused: default/web", "longer than the pause allowed");
        assertThat(snapshots).isBlank();
    }

    @Test
    void theDefaultReadsTheLiveFilesAfterItsPauseHasRunOut() throws Exception {
        backups.client("config set web user.pileus.backup.max-pause=1");
        backups.client("start web");
        start("snapshot");
        await().atMost(TIMEOUT).until(() -> isHeld() || Objects.requireNonNull(run).isDone());
        await().atMost(TIMEOUT)
                .until(() -> backups.client("query /1.0/instances/web").contains("\"Running\""));

        var result = finish();

        assertThat(backups.torn(result)).containsExactly(CaptureFault.of(Cause.TIMED_OUT));
        assertThat(result.out()).contains("Raise user.pileus.backup.max-pause");
        assertThat(entries()).contains("backup/container/rootfs/usr/sbin");
        assertThat(backups.client("snapshot list web -f csv")).isBlank();
    }

    @Test
    void theDefaultBeginsNoPauseThatCannotEndInTime() throws Exception {
        backups.client("config set web user.pileus.backup.max-pause=2");
        backups.client("start web");
        var root = cluster.member("m1").stateDir().resolve("containers/web/rootfs");
        Command.of("fallocate", "-l", "210MB", root.resolve("large").toString()).output();
        Files.writeString(tools.resolve("snapshot"), "");

        var result = backups.run();

        assertThat(backups.torn(result)).containsExactly(new CaptureFault(Cause.TOO_LARGE, 4, ""));
        assertThat(result.out()).contains("A pause would take about 4 s");
        assertThat(tools.resolve("snapshot")).as("no snapshot has begun").exists();
        assertThat(entries()).contains("rootfs/large");
    }

    @Test
    void noSnapshotIsBegunThatWouldFillItsPool() throws Exception {
        var disk = Files.createDirectory(cluster.root().resolve("small")).toString();
        Command.of("mount", "-t", "tmpfs", "-o", "size=16M", "tmpfs", disk).output();
        backups.client("storage create small dir --target m1 source=" + disk);
        backups.client("storage create small dir");
        try {
            backups.client("storage volume create small data");
            backups.client("storage volume attach small data web data /data");
            backups.client("start web");
            Command.of("fallocate", "-l", "10M", disk + "/custom/default_data/large").output();

            var result = backups.run();

            assertThat(backups.torn(result))
                    .hasSize(2)
                    .containsOnly(new CaptureFault(Cause.POOL_FULL, 10 << 20, "small@m1"));
            assertThat(result.out())
                    .contains("need about 10 MiB, and would fill the pool small@m1");
            assertThat(backups.incomplete(backups.run("--consistency=pause")))
                    .containsExactly("failed default/web", "failed default/small/data@m1");
        } finally {
            backups.client("storage volume detach small data web");
            backups.client("storage volume delete small data");
            backups.client("storage delete small");
            Command.of("umount", "--lazy", disk).output();
        }
    }

    @Test
    void aFailedBeforeCommandRunsOnceAndLeavesNoArchive() {
        backups.client("start web");

        var result = backups.run("--before=echo ran >>/count; false");

        assertThat(backups.incomplete(result)).containsExactly("failed default/web");
        assertThat(backups.client("exec web -- cat /count").strip()).isEqualTo("ran");
    }

    @Test
    void anotherRunNeitherStoresNorDeletesATemporarySnapshot() throws Exception {
        backups.client("start web");
        startHeldAt("export");

        var other = backups.into(home.resolve("other")).complete();
        assertThat(entries(Path.of(other.file(other.items().getFirst()).name())))
                .doesNotContain("snapshots/");
        assertThat(backups.client("snapshot list web -f csv")).contains("pileus-backup-");
        assertThat(finish().status()).isZero();
        assertThat(backups.client("snapshot list web -f csv")).isBlank();
    }

    /// Writes a file that comes first in the root and is larger than all buffers.
    private static Path largeFile(String name) throws IOException {
        var noise = new byte[8 << 20];
        new Random(1).nextBytes(noise);
        var root = cluster.member("m1").stateDir().resolve("containers/web/rootfs");
        return Files.write(root.resolve(name), noise);
    }

    private void startHeldAt(String step, String... options) throws IOException {
        start(step, options);
        awaitHeld();
    }

    private void start(String step, String... options) throws IOException {
        Files.writeString(tools.resolve(step), "");
        run = CompletableFuture.supplyAsync(() -> backups.run(options), Thread.ofPlatform()::start);
    }

    private static boolean isHeld() {
        return Files.exists(tools.resolve("held"));
    }

    private void awaitHeld() {
        await().atMost(TIMEOUT).until(() -> isHeld() || Objects.requireNonNull(run).isDone());
        assertThat(run).isNotDone();
    }

    private InProcessCommand.Result finish() throws Exception {
        Files.deleteIfExists(tools.resolve("held"));
        return Objects.requireNonNull(run).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private Path archive() {
        return Path.of(backups.latest().file(backups.latest().items().getFirst()).name());
    }

    private String entries() {
        return entries(archive());
    }

    private static String entries(Path archive) {
        return Command.of("tar", "-tf", archive.toString()).output();
    }
}
