package dev.pileus.model.backup.restic;

import static dev.pileus.model.backup.restic.ResticSamples.NOW;
import static dev.pileus.model.backup.restic.ResticSamples.PROD;
import static dev.pileus.model.backup.restic.ResticSamples.add;
import static dev.pileus.model.backup.restic.ResticSamples.cluster;
import static dev.pileus.model.backup.restic.ResticSamples.content;
import static dev.pileus.model.backup.restic.ResticSamples.file;
import static dev.pileus.model.backup.restic.ResticSamples.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.LoopbackSsh;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Crashes, damage, locks and other users of a repository, with the real program.
@RealRestic
class ResticFaultsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir private Path directory;
    private ResticRepository repository;

    @BeforeEach
    void createRepository() throws IOException {
        repository = new ResticRepository(directory);
    }

    private ResticStore store() {
        return ResticStore.of(repository.location(), directory, repository.variables());
    }

    /// Returns variables with which a shell script runs before each restic.
    private Map<String, String> wrapped(String script) throws IOException {
        var bin = Files.createTempDirectory(directory, "bin");
        var real = repository.restic().words().getFirst();
        DurableFiles.write(
                bin.resolve("restic"),
                "#!/bin/sh\n" + script + "\nexec " + real + " \"$@\"\n",
                "rwx------");
        var variables = new HashMap<>(repository.variables());
        variables.put("PATH", bin.toString());
        return variables;
    }

    private List<String> files() {
        return Json.mapper()
                .readTree(repository.restic("snapshots", "--json", "--no-lock").output())
                .valueStream()
                .map(one -> one.path("paths").path(0).asString())
                .toList();
    }

    private List<ProcessHandle> running() {
        return ProcessHandle.current()
                .descendants()
                .filter(one -> proc(one, "environ").contains(directory.toString()))
                .toList();
    }

    private static String proc(ProcessHandle process, String file) {
        try {
            return Files.readString(
                    Path.of("/proc/" + process.pid(), file), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }

    private static void remove(BackupStore store, String name) throws IOException {
        try (var _ = store.lock()) {
            store.remove(List.of(name), Map.of(), _ -> {});
            assertThat(store.sweep()).isEmpty();
        }
    }

    /// Dies in the middle of an archive, without any clean-up.
    static final class Crash {
        private Crash() {}

        public static void main(String[] arguments) throws IOException {
            var store = ResticStore.of(arguments[0], Path.of(arguments[1]), System.getenv());
            var _ = store.lock();
            store.begin(NOW, PROD).create(file("cut")).write(content());
            Runtime.getRuntime().halt(137);
        }
    }

    @Test
    void theCutSnapshotOfAKilledProcessIsNoBackupAndTheNextRunRemovesIt() throws IOException {
        // Spares restic the SIGPIPE that could end it before it saves what it has got.
        var variables = wrapped("[ $1 != backup ] || exec >/dev/null 2>&1");
        variables.put("CLASSPATH", System.getProperty("java.class.path"));

        var crash =
                Command.of(
                                System.getProperty("java.home") + "/bin/java",
                                Crash.class.getName(),
                                repository.location(),
                                directory.toString())
                        .in(variables)
                        .run();

        assertThat(crash.exitCode()).as(crash.errors()).isEqualTo(137);
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(repository.folder().resolve("locks")).isEmptyDirectory());
        assertThat(files()).containsExactly("/instances--default--cut.tar");
        assertThat(store().list())
                .extracting(StoredBackup::state)
                .containsExactly(StoredBackup.State.PARTIAL);
        write(store(), NOW);
        assertThat(files()).containsExactly("/instances--default--web.tar", "/catalog.tar");
    }

    @Test
    void aCutLeavesNoSnapshotLockOrProcessAndNoSecretShows() throws IOException {
        var store = store();
        store.access().remember(ResticRepository.PASSWORD);
        store.access().save();
        try (var _ = store.lock();
                var draft = store.begin(NOW, PROD);
                var output = draft.create(file("cut"))) {
            output.write(content());
            assertThat(running())
                    .singleElement()
                    .extracting(one -> proc(one, "cmdline"))
                    .asString()
                    .contains("--stdin")
                    .doesNotContain(ResticRepository.PASSWORD);
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> output.write(content())).hasMessageContaining("plan.stopped");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(running()).isEmpty();
        assertThat(files()).isEmpty();
        assertThat(repository.folder().resolve("locks")).isEmptyDirectory();
        assertThat(
                        Command.of(
                                        "grep",
                                        "-rl",
                                        ResticRepository.PASSWORD,
                                        store.workspace().toString())
                                .run()
                                .exitCode())
                .isOne();
    }

    @Test
    void aChangedByteHarmsTheNextBackupTooAndNamesTheRemedy() throws IOException {
        write(store(), NOW);
        repository.corruptLargestPack();
        var next = write(store(), NOW);

        var problems = BackupVerifier.verify(next, _ -> {});

        assertThat(problems)
                .singleElement()
                .extracting(new Messages(Language.ENGLISH, Clock.systemUTC())::text)
                .asString()
                .contains("restic check --read-data");
        assertThat(store().read(next.name()).state()).isEqualTo(StoredBackup.State.DAMAGED);
    }

    @Test
    void noCacheHidesDamageFromAVerification() throws IOException {
        var backup = write(store(), NOW);
        assertThat(BackupVerifier.verify(backup, _ -> {})).isEmpty();
        try (var indexes = Files.list(repository.folder().resolve("index"))) {
            for (var index : indexes.toList()) {
                ResticRepository.corrupt(index);
            }
        }

        assertThat(BackupVerifier.verify(backup, _ -> {}))
                .map(new Messages(Language.ENGLISH, Clock.systemUTC())::text)
                .anyMatch(one -> one.contains("catalog.tar"))
                .anyMatch(one -> one.contains("web.tar"));
    }

    @Test
    void aSnapshotThatResticCouldNotFetchIsNotDamaged() throws IOException {
        var name = write(store(), NOW).name();
        // Each script stands for a restic that has given up after minutes of retries.
        var skipping =
                """
                [ $1 != snapshots ] || {
                  echo 'could not load snapshot 1: dial tcp: i/o timeout' >&2
                  set -- "$@" --path /catalog.tar
                }\
                """;
        var unfound =
                """
                [ $1 != dump ] || {
                  echo 'Fatal: failed to find snapshot: dial tcp: i/o timeout' >&2
                  exit 1
                }\
                """;
        for (var script : List.of(skipping, unfound)) {
            var store = ResticStore.of(repository.location(), directory, wrapped(script));

            assertThatThrownBy(() -> BackupVerifier.verify(store.read(name), _ -> {}))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("unreachable");
        }

        assertThat(store().read(name).isComplete()).isTrue();
    }

    @Test
    void aRepositoryThatVanishesIsNotDamaged() throws IOException {
        var backup = write(store(), NOW);
        Files.move(repository.folder(), directory.resolve("away"));

        assertThatThrownBy(() -> BackupVerifier.verify(backup, _ -> {}))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("no_repository");
        assertThat(store().holds(backup.name())).isFalse();
    }

    @Test
    void followsTheTagsCopiesAndDeletionsOfAUser() throws IOException {
        var backup = write(store(), NOW);
        repository.restic("tag", "--add", "mine").output();
        assertThat(BackupVerifier.verify(backup, _ -> {})).isEmpty();

        var copy = new ResticRepository(directory.resolve("copy"));
        copy.restic(
                        "copy",
                        "--no-cache",
                        "--from-repo",
                        repository.folder().toString(),
                        "--from-password-file",
                        directory + "/password")
                .output();
        var copied = ResticStore.of(copy.location(), directory, copy.variables()).read("latest");
        assertThat(BackupVerifier.verify(copied, _ -> {})).isEmpty();

        repository.restic("forget", "--path", "/instances--default--web.tar", "latest").output();
        assertThat(store().read("latest").state()).isEqualTo(StoredBackup.State.DAMAGED);
        assertThat(store().holds(backup.name(), file("web"), content().length)).isFalse();
    }

    @Test
    void leavesTheDraftsOfOtherClustersAndComputers() throws IOException {
        var other =
                ResticStore.of(
                        repository.location(), directory.resolve("other"), repository.variables());
        other.create();
        var now = Instant.now();
        add(other.begin(now, PROD), "elsewhere");
        store().create();
        add(store().begin(now, cluster("test")), "test");

        write(store(), now);
        assertThat(files())
                .contains("/instances--default--elsewhere.tar", "/instances--default--test.tar");

        write(store(), now.plus(Duration.ofDays(3)));
        assertThat(files())
                .contains("/instances--default--test.tar", "/instances--default--elsewhere.tar");
    }

    @Test
    void keepsThePartsOfACatalogThatResticCannotRead() throws IOException {
        var store = store();
        var backup = write(store, NOW);
        var catalog = store.refresh().catalog(backup.name()).orElseThrow();
        ResticRepository.corrupt(repository.folder().resolve("snapshots").resolve(catalog.id()));
        Files.move(directory.resolve("cache"), directory.resolve("old-cache"));

        write(store(), NOW.plusSeconds(60));

        assertThat(store.refresh().run(catalog.run())).hasSize(1);
    }

    @Test
    void respectsALiveLockAndRemovesAStaleOne() throws Exception {
        var name = write(store(), NOW).name();
        var store = store();
        var draft = store.begin(NOW, PROD);
        try (var output = draft.create(file("running"))) {
            output.write(content());
            assertThatThrownBy(() -> remove(store(), name)).hasMessageContaining("fault.locked");
            assertThat(store().read(name).isComplete()).isTrue();
        }
        assertThat(repository.folder().resolve("locks")).isNotEmptyDirectory();

        remove(store(), name);

        assertThat(files()).isEmpty();
    }

    @Test
    void backsUpAfterAKilledPrune() throws Exception {
        // Holds restic, with its exclusive lock, at the reading of a snapshot.
        var gate = repository.folder().resolve("snapshots").resolve("0".repeat(64));
        Command.of("mkfifo", gate.toString()).output();
        var prune =
                new ProcessBuilder(
                        repository.restic("forget", "--no-cache", "0".repeat(64)).words());
        prune.environment().putAll(repository.variables());
        var process = prune.start();
        try {
            await().atMost(LIMIT)
                    .until(() ->
                            !repository
                                    .restic("list", "locks", "--no-lock", "-q")
                                    .output()
                                    .isEmpty());
        } finally {
            process.destroyForcibly().waitFor();
        }
        Files.delete(gate);

        assertThat(BackupVerifier.verify(write(store(), NOW), _ -> {})).isEmpty();
    }

    @Test
    void aFullOrReadOnlyDiskLosesNothing() throws IOException {
        var disk = Files.createDirectory(directory.resolve("disk")).toString();
        assumeTrue(
                Command.of("mount", "-t", "tmpfs", "-o", "size=5m", "none", disk).run().exitCode()
                        == 0,
                "cannot mount");
        try {
            var small = new ResticRepository(Path.of(disk));
            var variables = new HashMap<>(small.variables());
            variables.put("RESTIC_CACHE_DIR", directory.resolve("cache").toString());
            var store = ResticStore.of(small.location(), directory, variables);
            var backup = write(store, NOW);
            var more = content();
            new Random(2).nextBytes(more);
            try (var draft = store.begin(NOW, PROD);
                    var output = draft.create(file("more"))) {
                assertThatThrownBy(
                                () -> {
                                    output.write(more);
                                    output.commit();
                                })
                        .hasMessageContaining("fault.full");
            }
            Command.of("mount", "-o", "remount,ro", disk).output();
            assertThatThrownBy(() ->
                            store.forget(
                                    store.refresh()
                                            .run(
                                                    store.listing()
                                                            .catalog(backup.name())
                                                            .orElseThrow()
                                                            .run())))
                    .hasMessageContaining("read_only");

            assertThat(store.list()).containsExactly(backup);
            assertThat(BackupVerifier.verify(backup, _ -> {})).isEmpty();
        } finally {
            Command.of("umount", disk).output();
        }
    }

    @Test
    void worksOverSftpAndReportsAStoppedServer() throws IOException {
        StoredBackup backup;
        try (var server = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")))) {
            var location = repository.overSftp(server);
            var store = ResticStore.of(location, directory, repository.variables());
            var old = write(store, NOW);
            backup = write(store, NOW);
            remove(store, old.name());
            assertThat(BackupVerifier.verify(backup, _ -> {})).isEmpty();
        }

        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThatThrownBy(backup.store()::names)
                                .hasMessageContaining("unreachable"));
        assertThat(backup.store().holds(backup.name())).isTrue();
    }
}
