package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDeletion;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.worth.ProofResult;
import dev.pileus.model.backup.worth.ProofResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `backup list`, `verify` and `prune` on a folder with one small backup.
class BackupFolderCommandsTest {
    private static final String ID = "20261229T020000Z";
    private static final String ARCHIVE = "web.tar";

    @TempDir Path folder;
    private Path backup;

    @BeforeEach
    void store() throws IOException {
        store(ID, "ab");
    }

    private void store(String id, String certificate) throws IOException {
        backup = Files.createDirectory(folder.resolve(id));
        var content = new byte[] {1, 2, 3};
        Files.write(backup.resolve(ARCHIVE), content);
        var instance =
                Json.mapper()
                        .convertValue(
                                Map.of("config", Map.of("user.key", "secret")), Instance.class);
        var item =
                new BackupItem(
                        BackupItem.Kind.INSTANCE,
                        "default",
                        "web",
                        "local",
                        "",
                        "",
                        ARCHIVE,
                        content.length,
                        Sha256.hex(content),
                        false,
                        instance,
                        null);
        var source = new BackupManifest.Source("prod", certificate, "incus", "7.0", List.of());
        BackupFolder.describe(
                backup,
                new BackupManifest(
                        1,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        source,
                        BackupScope.EVERYTHING,
                        List.of(item),
                        List.of()),
                new BackupDefinitions(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
        assertThat(run("verify").status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, "manifest.json", "definitions.json", "SHA256SUMS"})
    void findsEachChangedByteAndAMissingFile(String name) throws IOException {
        var stored = new BackupFolder(folder).read(ID);
        var file = backup.resolve(name);
        var original = Files.readAllBytes(file);
        for (int index = 0; index < original.length; index++) {
            var changed = original.clone();
            changed[index] ^= 1;
            Files.write(file, changed, StandardOpenOption.WRITE);
            assertThat(BackupVerifier.verify(stored, _ -> {})).as("byte %d", index).isNotEmpty();
        }
        Files.write(file, original);
        assertThat(run("verify").status()).isZero();

        Files.delete(file);
        assertFails(name + " does not exist");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../web.tar", "/web.tar", "C:web.tar", "..\\\\web.tar"})
    void refusesAPathThatLeavesTheBackup(String path) throws IOException {
        editManifest(ARCHIVE, path);

        assertFails("manifest.json is malformed");
    }

    @Test
    void refusesALinkThatLeavesTheBackup() throws IOException {
        Files.createSymbolicLink(
                backup.resolve(ARCHIVE),
                Files.move(backup.resolve(ARCHIVE), folder.resolve(ARCHIVE)));

        assertFails("not a file within the backup");
    }

    @Test
    void refusesANewerFormat() throws IOException {
        editManifest("\"version\" : 1", "\"version\" : 4");

        assertFails("needs a newer Pileus");
    }

    @Test
    void anUnfinishedBackupOrNoneIsNoSuccess() throws IOException {
        var partial = Files.move(backup, folder.resolve(ID + ".partial"));
        assertFails("still being written");

        Files.move(partial, folder.resolve("20261340T020000Z"));
        assertFails("holds no backups");
    }

    @Test
    void doesNotCallTheFolderOfOneBackupEmpty() {
        for (var command : List.of("list", "verify")) {
            var result =
                    InProcessCommand.in(folder.resolve("config"))
                            .run("backup", command, "--from=" + backup);

            assertThat(result.out() + result.err()).contains("is the folder of one backup");
        }
    }

    @Test
    void listsBackupsWithoutTheirConfiguration() {
        assertThat(run("list").out()).containsPattern(ID + " +Complete +prod +everything +1 +3 B");
        assertThat(run("list", "latest").out())
                .containsSubsequence("How it was read", "default/web", "stopped", "is complete");

        var json = run("list", "--format=json").out();
        var listed = Json.mapper().readTree(json).at("/backups/0");
        assertThat(listed.path("state").asString()).isEqualTo("complete");
        assertThat(listed.at("/items/0/kind").asString()).isEqualTo("instance");
        assertThat(json).doesNotContain("secret");
    }

    @Test
    void listsAFailedTest() {
        assertThat(run("list").out()).contains("Not tested");
        var stored = new BackupFolder(folder).read(ID);
        var web = ProofResult.Tested.of(stored, stored.items().getFirst());
        ProofResults.of(folder.resolve("another console"), stored.store())
                .add(
                        new ProofResult(
                                web,
                                stored.startedAt(),
                                Instant.EPOCH,
                                ProofResult.Verdict.CHECK_FAILED),
                        _ -> true);

        assertThat(run("list").out()).containsPattern(ID + ".* 1 of 1 failed");
        assertThat(run("list", ID).out())
                .containsSubsequence("check failed", "failed its test for default/web");
        assertThat(run("list", "--format=json").out())
                .contains("\"tests\":{\"default/web\":\"check_failed\"}");
    }

    @Test
    void prunesByAShownNameOnlyWhileItMeansOneCluster() throws IOException {
        store("20261227T020000Z", "abcd01");
        assertThat(run("prune", "--keep-last=1", "--cluster=cluster-abcd").status()).isZero();

        store("20261228T020000Z", "abcd02");
        assertThat(run("prune", "--keep-last=1", "--cluster=cluster-abcd").status()).isEqualTo(2);
    }

    @Test
    void pruneFinishesAKilledDeletionAndThenHasNothingToDo() throws IOException {
        store("20261227T020000Z", "ab");
        BackupDeletion.retire(backup);

        var finished = run("prune", "--keep-last=1");
        assertThat(finished.status()).isZero();
        assertThat(finished.out()).contains("as planned");
        assertThat(folder).isDirectoryNotContaining("glob:**.deleted");

        var idle = run("prune", "--keep-last=1");
        assertThat(idle.status()).isZero();
        assertThat(idle.out()).contains("There is no backup to delete.");
    }

    @Test
    void pruneFailsIfTheResultsOfTestsAreDamaged() throws IOException {
        Files.writeString(folder.resolve(".pileus-tests.json"), "{");

        var result = run("prune", "--keep-last=1");

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("test results", "are damaged");
    }

    private void editManifest(String before, String after) throws IOException {
        var file = backup.resolve(BackupManifest.FILE);
        Files.writeString(file, Files.readString(file).replace(before, after));
    }

    private void assertFails(String reason) {
        var result = run("verify");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out() + result.err()).contains(reason);
    }

    private InProcessCommand.Result run(String command, String... more) {
        return InProcessCommand.in(folder.resolve("config"))
                .run(
                        Stream.concat(
                                        Stream.of("backup", command, "--from=" + folder),
                                        Stream.of(more))
                                .toArray(String[]::new));
    }
}
