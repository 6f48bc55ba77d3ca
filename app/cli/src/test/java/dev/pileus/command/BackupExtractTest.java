package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `pileus backup extract` on backups that the test has built.
class BackupExtractTest {
    private static final String ID = "20261229T020000Z";

    @TempDir Path home;
    @TempDir Path backups;
    @TempDir Path place;

    @BeforeEach
    void backUp() throws IOException {
        Command.of(
                        "sh",
                        "-ec",
                        """
                        cd "$0"; r=backup/container/rootfs; mkdir -p $r/etc $r/var "$1"
                        echo first > $r/etc/hosts; ln -s /proc/mounts $r/etc/mtab; echo second > $r/var/log
                        tar --sort=name --owner=33 --group=33 --mode=640 --mtime=@1700000000 -cf "$1/archive.tar" backup
                        """,
                        home.toString(),
                        backups.resolve(ID).toString())
                .output();
        describe(Json.mapper().convertValue(Map.of(), Instance.class), null);
    }

    private Path archive() {
        return backups.resolve(ID).resolve("archive.tar");
    }

    private void describe(@Nullable Instance instance, @Nullable StorageVolume volume)
            throws IOException {
        var bytes = Files.readAllBytes(archive());
        var kind = volume == null ? BackupItem.Kind.INSTANCE : BackupItem.Kind.VOLUME;
        var item =
                new BackupItem(
                        kind,
                        "default",
                        "web",
                        "local",
                        "",
                        "",
                        "archive.tar",
                        bytes.length,
                        Sha256.hex(bytes),
                        true,
                        instance,
                        volume);
        var at = Instant.parse("2026-12-29T02:00:00Z");
        var cluster = new BackupManifest.Source("prod", "old", "incus", "7.0", List.of());
        BackupFolder.describe(
                backups.resolve(ID),
                new BackupManifest(
                        1, at, at, cluster, BackupScope.EVERYTHING, List.of(item), List.of()),
                new BackupDefinitions(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
    }

    private List<String> arguments(String line) {
        return Stream.concat(
                        Stream.of("backup", "extract", "--from=" + backups),
                        Stream.of(line.split(" ", -1))
                                .map(one -> one.replace("PLACE", place.toString())))
                .toList();
    }

    private InProcessCommand.Result extract(String line) {
        return InProcessCommand.in(home).run(arguments(line).toArray(String[]::new));
    }

    @Test
    void namesTheBackupAndWhatItLeavesOut() {
        var result = extract("--instance=web /etc/ --output=PLACE");

        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(place.resolve("etc/hosts")).hasContent("first");
        assertThat(result.err())
                .contains("From backup " + ID, "read while running", "Left out: /etc/mtab");
    }

    @Test
    void namesAnEntryThatLeavesItsFolder() throws IOException {
        var name = "backup/container/rootfs/var/../var/log";
        Command.of("tar", "-C", home.toString(), "-Prf", archive().toString(), name).output();
        describe(Json.mapper().convertValue(Map.of(), Instance.class), null);

        assertThat(extract("--instance=web / --output=PLACE").err()).contains("“..”: " + name);
    }

    @Test
    void listsAFolder() {
        assertThat(extract("--instance=web /etc --list").out().lines())
                .containsExactly(
                        "0640  33:33  6  2023-11-14T22:13:20Z  hosts",
                        "0640  33:33  0  2023-11-14T22:13:20Z  mtab -> /proc/mounts");
    }

    @Test
    void replacesOnlyAFileAndOnlyOnRequest() throws IOException {
        var mine = Files.writeString(place.resolve("hosts"), "mine");

        assertThat(extract("--instance=web /etc/hosts --output=PLACE").err())
                .contains("hosts exists");
        assertThat(extract("--instance=web /etc --output=PLACE/hosts --overwrite").status())
                .isOne();
        assertThat(mine).hasContent("mine");
        assertThat(extract("--instance=web /etc/hosts --output=PLACE/hosts --overwrite").status())
                .isZero();
        assertThat(mine).hasContent("first");
    }

    @Test
    void keepsFilesOfADamagedArchiveOnlyOnRequest() throws IOException {
        Files.writeString(archive(), Files.readString(archive()).replace("second", "broken"));

        var advice = "--backup " + ID + " --keep-damaged";
        var refused = extract("--instance=web /etc/hosts --output=PLACE");
        assertThat(refused.status()).isOne();
        assertThat(refused.err()).contains("does not match its checksum", advice);
        assertThat(new BackupFolder(backups).files(ID).isMarked()).isTrue();
        assertThat(place).isEmptyDirectory();

        var kept = extract("--instance=web /etc/hosts --output=PLACE " + advice);
        assertThat(kept.status()).isOne();
        assertThat(kept.err()).contains("may be wrong or incomplete");
        assertThat(place.resolve("hosts")).hasContent("first");
    }

    @Test
    void savesTheStartOfAnArchiveThatIsCutOff() throws IOException {
        var whole = Files.readString(archive());
        Files.writeString(archive(), whole.substring(0, whole.indexOf("second") + 3));
        var advice = "--backup " + ID + " --keep-damaged";

        assertThat(extract("--instance=web / --output=PLACE").err()).contains(advice);
        assertThat(extract("--instance=web / --output=PLACE " + advice).status()).isOne();
        assertThat(place.resolve("web/etc/hosts")).hasContent("first");
    }

    @Test
    void writesAFileToStandardOutput() throws Exception {
        var log = place.resolve("log");
        var process =
                SeparateCommand.start(home, log, arguments("--instance=web /etc/hosts --output=-"));
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(Files.readString(log)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        assertThat(Files.readString(log)).endsWith("\nfirst\n");
        assertThat(extract("--instance=web /etc --output=-").err()).contains("is not a file");
    }

    @Test
    void offersARestoreOfDiskImages() throws IOException {
        describe(
                Json.mapper().convertValue(Map.of("type", "virtual-machine"), Instance.class),
                null);
        var machine = extract("--instance=web / --list");
        describe(
                null,
                Json.mapper().convertValue(Map.of("content_type", "block"), StorageVolume.class));

        assertThat(machine.status()).isOne();
        assertThat(machine.err())
                .contains(
                        "pileus backup restore --from %s --backup %s --project default --instance web --name web-restored"
                                .formatted(backups, ID));
        assertThat(extract("--volume=web / --list").err())
                .contains("disk image", "--volume local/web --name web-restored");
    }

    @Test
    void namesWhatIsMissing() {
        assertThat(extract("--instance=db / --list").err()).contains("does not hold db");
        assertThat(extract("--instance=web /nothing --output=PLACE").err())
                .contains("/nothing does not exist");
        assertThat(extract("--instance=web /etc/hosts --output=PLACE/new/").err())
                .contains("Cannot write");
        assertThat(place).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/ --list",
                "--instance=web /",
                "--instance= / --list",
                "--instance=web  --list",
                "--instance=web / --output=",
                "--instance=web --volume=data / --list",
                "--instance=web / --list --output=PLACE",
                "--instance=web / --output=PLACE --overwrite --keep-damaged"
            })
    void refusesWrongArguments(String line) {
        assertThat(extract(line).status()).isEqualTo(CommandFailure.USAGE);
    }
}
