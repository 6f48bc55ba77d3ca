package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Sha256;
import dev.pileus.model.backup.job.SystemJob;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;

/// Writes backups with small stand-in archives, and opens them in the window.
record SampleBackups(Path folder) {
    private static final String ARCHIVE = "archive.tar.gz";

    /// Writes, newest first, a complete, an incomplete, a damaged, a newer and an unfinished
    /// backup.
    void writeEachState() throws IOException {
        write(5, 12, List.of());
        write(
                4,
                11,
                List.of(
                        new BackupOmission(BackupOmission.Reason.UNREACHABLE, "node6", ""),
                        new BackupOmission(
                                BackupOmission.Reason.FAILED,
                                "shop/db-1",
                                "Its member is offline.")));
        Files.delete(write(3, 12, List.of()));
        Files.writeString(
                write(2, 1, List.of()).resolveSibling(BackupManifest.FILE), "{\"version\": 4}");
        Files.createDirectory(folder.resolve("20261101T020000Z.partial"));
    }

    /// Writes the backup of a day in November, and returns the archive that all its items share.
    Path write(int day, int count, List<BackupOmission> omissions) throws IOException {
        var directory =
                Files.createDirectories(
                        folder.resolve(
                                "202611%02dT020000Z%s"
                                        .formatted(day, omissions.isEmpty() ? "" : "-incomplete")));
        var content = new byte[1024];
        var checksum = HexFormat.of().formatHex(Sha256.newDigest().digest(content));
        var items =
                IntStream.range(0, count)
                        .mapToObj(number ->
                                new BackupItem(
                                        BackupItem.Kind.INSTANCE,
                                        "shop",
                                        "web-" + number,
                                        "local",
                                        "node1",
                                        "",
                                        ARCHIVE,
                                        content.length,
                                        checksum,
                                        true,
                                        null,
                                        null))
                        .toList();
        var time = Instant.parse("2026-11-%02dT02:00:00Z".formatted(day));
        var source = new BackupManifest.Source("tokyo", "", "incus", "7.0.2", List.of("node1"));
        BackupFolder.describe(
                directory,
                new BackupManifest(1, time, time, source, BackupScope.EVERYTHING, items, omissions),
                new BackupDefinitions(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
        return Files.write(directory.resolve(ARCHIVE), content);
    }

    void openIn(LiveConsole window) {
        window.run("backups.do.folder");
        window.type("#backup-folder", folder.toString());
        window.click("#wizard-next");
    }

    /// Opens a backup of the list with the keyboard.
    static void openRow(LiveConsole window, int index) {
        window.awaitClickable("#backup-list-link");
        var table = (TableView<?>) window.node("#backup-list");
        Desktop.act(() -> {
            table.getSelectionModel().select(index);
            table.requestFocus();
        });
        window.robot().type(KeyCode.ENTER);
        window.awaitClickable("#backup-back");
    }

    /// Sets [SystemJob#SHELL] to a script whose jobs are enabled once a timer has been restarted.
    static void standInForTheScheduler(Path folder) throws IOException {
        var shell =
                Files.writeString(
                        folder.resolve("shell"),
                        "#!/bin/sh\ncase $2 in cmp*) test -e \"$0.on\";; *restart*) touch \"$0.on\";; esac\n");
        assertThat(shell.toFile().setExecutable(true)).isTrue();
        System.setProperty(SystemJob.SHELL, shell.toString());
    }
}
