package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.RecordedBackupPlan;
import dev.pileus.model.backup.retention.Retention;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.store.BackupDraft;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.text.Phrase;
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
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs backups into a folder that claims to deduplicate, and then fails as a repository can.
class UnpackedBackupIT {
    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    /// Incus 7 refuses the request, and LXD 5.0 fails the operation.
    @Test
    @RealIncus
    @RealLxd
    void fallsBackOnAServerWithoutZstd() throws IOException {
        var bin = Files.createDirectory(home.resolve("bin"));
        var link =
                "for d in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin /sbin /bin; do ln -s $d/* $0; done; rm -f $0/zstd";
        Command.of("sh", "-c", link, bin.toString()).output();
        var options = ClusterOptions.size(1).environment(Map.of("PATH", bin.toString()));
        try (var cluster = IncusCluster.start(options)) {
            backsUpAStoppedInstance(cluster, "incus");
        }
        try (var cluster = LxdCluster.start(options)) {
            backsUpAStoppedInstance(cluster, "lxd");
        }
        // JUnit would warn of each link.
        Command.of("rm", "-r", bin.toString()).output();
    }

    private void backsUpAStoppedInstance(RealCluster cluster, String name) throws IOException {
        cluster.client("init", RealCluster.IMAGE, "db");
        var folder = new BackupFolder(home.resolve(name));
        try (var connection = connect(cluster)) {
            run(connection, replacing(BackupStore.class, folder, "deduplicates", _ -> true), "");
        }
        assertThat(folder.read("latest").items())
                .extracting(BackupItem::file)
                .containsExactly("instances/default/db.tar");
    }

    @Test
    @RealIncus6
    void onIncus6() throws IOException {
        try (var cluster = Incus6Cluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws IOException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    @Test
    @RealPileus
    void onOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    private void exercise(RealCluster cluster) throws IOException {
        cluster.launch("web", "m1");
        cluster.client("init", RealCluster.IMAGE, "db");
        var folder = new BackupFolder(home.resolve("backups"));
        var store = replacing(BackupStore.class, folder, "deduplicates", _ -> true);
        try (var connection = connect(cluster)) {
            var api = connection.api();
            acceptsTheFastCompressions(api);
            assertThatThrownBy(() -> run(connection, store, "xz"))
                    .hasMessageContaining("backup.compression.deduplicated");

            run(connection, store, "");

            var backup = folder.read("latest");
            assertThat(backup.isComplete()).isTrue();
            assertThat(backup.items()).hasSize(2);
            for (var item : backup.items()) {
                assertThat(item.file()).endsWith(".tar");
                assertThat(item.unpackedBytes()).isEqualTo(item.bytes());
                var archive = backup.file(item).name();
                assertThat(Command.of("head", "-c17", archive).output())
                        .isEqualTo("backup/index.yaml");
                cluster.client("import", archive, item.name() + "-copy");
            }

            var failing =
                    replacing(
                            BackupStore.class,
                            store,
                            "begin",
                            draft ->
                                    replacing(
                                            BackupDraft.class,
                                            (BackupDraft) draft,
                                            "create",
                                            _ -> new FullOutput()));
            // Alone, since the failure of another export could cut off the request for a snapshot.
            var onlyWeb = new BackupScope(List.of(), List.of("web"));
            assertThatThrownBy(() -> run(connection, failing, onlyWeb, ""))
                    .hasMessageContaining("the repository is full");

            assertThat(folder.names()).containsExactly(backup.name());
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> api.instances().snapshots("default", "web"), List::isEmpty);
            var web = api.instances().get("default", "web").value();
            assertThat(web.isRunning()).isTrue();
            assertThat(web.config()).doesNotContainKey(PauseMark.KEY);
        }
    }

    private static void acceptsTheFastCompressions(ServerApi api) throws IOException {
        var source = ExportSource.instance("default", "db");
        for (var algorithm : ArchiveExport.FAST_ALGORITHMS) {
            long size =
                    api.backups()
                            .storeAndRead(
                                    source,
                                    "fast",
                                    new ExportOptions(true, algorithm),
                                    (content, _) ->
                                            ArchiveWriting.unpack(
                                                    content,
                                                    OutputStream.nullOutputStream(),
                                                    _ -> {}));
            assertThat(size).isPositive();
            api.backups().delete(source, "fast");
        }
    }

    private void run(ClusterConnection connection, BackupStore store, String compression) {
        run(connection, store, BackupScope.EVERYTHING, compression);
    }

    private void run(
            ClusterConnection connection,
            BackupStore store,
            BackupScope scope,
            String compression) {
        var clock = Clock.systemUTC();
        var settings =
                new BackupSettings(
                        store.location(),
                        scope,
                        compression,
                        new Consistency(Consistency.Mode.PAUSE, 600, "", ""));
        var journal = new BackupJob(home, connection, clock).journal();
        var plan =
                new RecordedBackupPlan(
                        BackupPlan.prepare(connection, settings, BackupListing.of(store), clock),
                        new Retention(
                                store,
                                store.workspace(),
                                RetentionPolicy.KEEP_ALL,
                                clock,
                                _ -> Optional.empty()),
                        List.of(),
                        () -> journal.begin(store, settings.scope(), clock.instant()));
        PlanRunner.of(connection).runOrThrow(plan, Consent.to(plan));
    }

    private static final class FullOutput extends BackupDraft.Output {
        @Override
        public void write(byte[] bytes, int offset, int length) {
            commit();
        }

        @Override
        public long commit() {
            throw new StoreException(Phrase.verbatim("the repository is full"));
        }
    }

    /// Returns a view of an object that changes the result of one method.
    private static <T> T replacing(
            Class<T> type, T real, String name, UnaryOperator<Object> change) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            try {
                                var result = method.invoke(real, arguments);
                                return method.getName().equals(name)
                                        ? change.apply(result)
                                        : result;
                            } catch (InvocationTargetException failed) {
                                throw Objects.requireNonNull(failed.getCause());
                            }
                        }));
    }

    private ClusterConnection connect(RealCluster cluster) throws IOException {
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        var connector =
                new Connector(
                        ConnectionBook.in(home),
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(home, maker, "test"),
                        InstantSource.system());
        var token = cluster.issueTrustToken("backup");
        var opening = connector.openWithToken(Connector.connection(token).orElseThrow(), token);
        return ((Opening.Opened) opening).cluster();
    }
}
