package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Faults during `pileus backup run` on Incus, which streams gzip and stores zstd first. A wrapper
/// of the server's compressors holds an export halfway. After each fault an earlier backup is
/// whole, and the next run succeeds and leaves nothing behind.
@RealIncus
class BackupFaultsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir static Path tools;
    private static IncusCluster cluster;

    @TempDir Path home;
    private BackupFixture backups;
    private StoredBackup earlier;
    private final List<Process> processes = new ArrayList<>();

    @BeforeAll
    static void startCluster() throws IOException {
        cluster = IncusCluster.start(ClusterOptions.size(1));
        cluster.client("init", RealCluster.IMAGE, "web");
        cluster.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "/1.0/instances/web/backups",
                "-d",
                "{\"name\":\"mine\"}");
        HeldPrograms.install(cluster, tools);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void takeABackup() {
        backups = new BackupFixture(cluster, home);
        earlier = backups.complete();
    }

    @AfterEach
    void recovers() throws IOException {
        processes.forEach(Process::destroyForcibly);
        release();
        backups.complete();
        backups.assertWhole(earlier);
        assertThat(backups.folder()).isDirectoryNotContaining("glob:**.partial");
        assertThat(onServer()).contains("mine").doesNotContain("pileus-");
        await().atMost(TIMEOUT)
                .until(() -> !backups.client("operation list -f csv").contains("RUNNING"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aKilledRunLeavesNoBackup(String compression) throws Exception {
        held(compression).destroyForcibly().waitFor();

        assertThat(new BackupFolder(backups.folder()).list())
                .extracting(StoredBackup::state)
                .containsExactly(StoredBackup.State.PARTIAL, StoredBackup.State.COMPLETE);
        assertThat(onServer().contains("pileus-")).isEqualTo(compression.equals("zstd"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aCancelledRunIsIncomplete(String compression) throws Exception {
        var run = held(compression, "--project=default");
        run.destroy();

        assertThat(run.waitFor()).isNotZero();
        assertThat(BackupFixture.omissions(backups.latest()))
                .containsExactly("cancelled default/web");
        assertThat(onServer()).doesNotContain("pileus-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aCutConnectionGivesAnIncompleteBackup(String compression) throws Exception {
        var run = held(compression);
        cluster.killDaemon("m1");
        int status = run.waitFor();
        cluster.startDaemon("m1");

        assertThat(status).isEqualTo(1);
        assertThat(BackupFixture.omissions(backups.latest()))
                .contains("failed default/web", "unread /1.0/projects");
        assertThat(Path.of(backups.latest().location()).resolve("instances")).doesNotExist();
    }

    @Test
    void otherRunsLeaveALiveOneAlone() throws Exception {
        var first = held("zstd");

        var second = backups.run();
        assertThat(second.status()).isEqualTo(1);
        assertThat(second.err()).contains("Another run is writing");
        backups.into(home.resolve("other")).complete("--compression=zstd");

        release();
        assertThat(first.waitFor()).isZero();
    }

    @Test
    void namesAnInstanceThatIsCreatedMeanwhile() throws Exception {
        var run = held("gzip");
        backups.client("init --empty late");
        release();
        int status = run.waitFor();
        backups.client("delete late");

        assertThat(status).isZero();
        assertThat(BackupFixture.omissions(backups.latest()))
                .containsExactly("appeared default/late");
    }

    @Test
    void aRenameDuringTheExportGivesAnIncompleteBackup() throws Exception {
        var run = held("gzip");
        backups.client("rename web shop");
        release();
        int status = run.waitFor();
        backups.client("rename shop web");

        assertThat(status).isEqualTo(1);
        assertThat(backups.latest().items()).isEmpty();
        assertThat(BackupFixture.omissions(backups.latest()))
                .containsExactly(
                        "failed default/web", "moved default/web", "appeared default/shop");
    }

    @Test
    void aDeletionDuringTheExportLeavesNoArchive() throws Exception {
        backups.client("project create ci -c features.images=false -c features.profiles=false");
        backups.client("init " + RealCluster.IMAGE + " job --project ci");
        var run = held("gzip", "--project=ci");
        backups.client("delete job --project ci");
        release();
        int status = run.waitFor();
        backups.client("project delete ci");

        assertThat(status).isZero();
        assertThat(backups.latest().items()).isEmpty();
        assertThat(BackupFixture.omissions(backups.latest())).containsExactly("deleted ci/job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aFullFolderKeepsItsBackups(String compression) throws IOException {
        // A single project has no images, so that the one archive decides.
        String[] options = {"--compression=" + compression, "--project=default"};
        var small = backups.into(Files.createDirectory(home.resolve("small")));
        try (var _ = mount(small.folder(), earlier.items().getFirst().bytes() * 3 / 2)) {
            var first = small.complete(options);

            var second = small.run(options);
            assertThat(second.status()).isEqualTo(4);
            assertThat(second.err()).contains("the same archives took");
            // A new folder has no sizes to go by, so the disk fills up during the export.
            var fresh = small.into(small.folder().resolve("fresh"));
            assertThat(fresh.incomplete(fresh.run(options))).containsExactly("failed default/web");

            Command.of("cp", "/dev/zero", small.folder() + "/filler").run();
            assertThat(fresh.run(options).err()).contains("No backup was stored");
            assertThat(fresh.folder()).isDirectoryNotContaining("glob:**.partial");
            small.assertWhole(first);
        }
    }

    @Test
    void aFullServerGivesAnIncompleteBackup() throws IOException {
        assertThat(withFullServer(backups))
                .contains("no space left")
                .doesNotContain("expected to fit");
    }

    @Test
    void startsNoExportThatWouldFillTheServer() throws IOException {
        long size = backups.complete("--compression=zstd").items().getFirst().bytes();
        var disk = Files.createDirectory(home.resolve("disk"));
        try (var _ = mount(disk, size * 3)) {
            backups.client("storage create small dir source=" + disk + " --target m1");
            backups.client("storage create small dir");
            backups.client("storage volume create small exports");
            backups.client("config set storage.backups_volume=small/exports");
            Files.write(
                    disk.resolve("filler"),
                    new byte[(int) (disk.toFile().getUsableSpace() - size / 2)]);
            // The second run must still know the size, which the first backup lacks.
            var results =
                    List.of(backups.run("--compression=zstd"), backups.run("--compression=zstd"));
            backups.client("config unset storage.backups_volume");
            backups.client("storage volume delete small exports");
            backups.client("storage delete small");

            for (var result : results) {
                assertThat(backups.incomplete(result)).contains("failed default/web");
                assertThat(result.out())
                        .contains("Will not be exported")
                        .doesNotContain("running…");
            }
        }
    }

    @Test
    @RealLxd
    void refusesTheTruncatedArchiveThatLxdCallsASuccess() throws IOException {
        try (var lxd = LxdCluster.start(ClusterOptions.size(1))) {
            lxd.client("init", RealCluster.IMAGE, "web");
            assertThat(withFullServer(new BackupFixture(lxd, home))).contains("truncated");
        }
    }

    /// Lets the server's disk fill up just before an archive's end, and returns the run's output.
    private static String withFullServer(BackupFixture backups) throws IOException {
        long size = backups.complete("--compression=zstd").items().getFirst().bytes();
        try (var _ =
                mount(
                        backups.cluster().member("m1").stateDir().resolve("backups/instances"),
                        size - 8192)) {
            var result = backups.run("--compression=zstd");

            assertThat(backups.incomplete(result)).containsExactly("failed default/web");
            return result.out();
        }
    }

    @Test
    void foreseesThatARestrictedProjectBlocksExports() {
        backups.client("project create tenant -c restricted=true");
        backups.client("storage volume create default data --project tenant");
        var plan = backups.run("--dry-run");
        var omissions = backups.incomplete(backups.run());
        backups.client("project set tenant restricted.backups=allow");
        var allowed = backups.run("--dry-run");
        backups.client("storage volume delete default data --project tenant");
        backups.client("project delete tenant");

        assertThat(plan.status()).isEqualTo(1);
        assertThat(plan.out()).contains("restricted.backups=allow");
        assertThat(omissions).containsExactly("failed tenant/default/data@m1");
        assertThat(allowed.status()).isZero();
    }

    @Test
    void runsUnattendedOnProductionButNotReadOnly() throws IOException {
        mark(true);
        assertThat(backups.run().status()).isEqualTo(4);
        mark(false);
        backups.complete();
    }

    private void mark(boolean readOnly) throws IOException {
        ConnectionBook.in(home.resolve("pileus"))
                .save(
                        new SavedConnection(
                                "prod",
                                List.of(new Endpoint.Unix(cluster.socket("m1"))),
                                Optional.empty(),
                                new IdentityChoice.Own(),
                                "",
                                new ConnectionMark(Purpose.PRODUCTION, readOnly)));
    }

    private String onServer() {
        return backups.client("query /1.0/instances/web/backups");
    }

    /// Starts a run in another process, and returns when its export is halfway.
    private Process held(String compression, String... more) throws IOException {
        var arguments = new ArrayList<>(backups.arguments(more));
        arguments.add("--compression=" + compression);
        Files.writeString(tools.resolve("export"), "");
        var run = SeparateCommand.start(home, home.resolve("log"), arguments);
        processes.add(run);
        await().atMost(TIMEOUT).until(() -> Files.exists(tools.resolve("held")) || !run.isAlive());
        assertThat(run.isAlive()).as(Files.readString(home.resolve("log"))).isTrue();
        return run;
    }

    private static void release() throws IOException {
        Files.deleteIfExists(tools.resolve("held"));
    }

    private static Closeable mount(Path folder, long bytes) {
        Command.of("mount", "-t", "tmpfs", "-o", "size=" + bytes, "tmpfs", folder.toString())
                .output();
        return () -> Command.of("umount", "--lazy", folder.toString()).output();
    }
}
