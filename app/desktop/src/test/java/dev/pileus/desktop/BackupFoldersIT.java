package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The Backups view on folders that another computer has written.
@ExtendWith(Desktop.class)
@Slow
class BackupFoldersIT {
    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void listsOpensAndVerifiesBackups() throws Exception {
        var backups = new SampleBackups(folder.resolve("tokyo"));
        try (var server = ServedSample.start(Map.of());
                var window = new LiveConsole(settings)) {
            ServedSample.connect(window, server);
            window.click("#nav-backups");
            window.awaitSaid("Keep a copy outside the cluster");
            window.robot().type(KeyCode.F1);
            window.awaitSaid("In the window");
            window.click("#help-close");

            backups.openIn(window);
            window.awaitSaid("There is no folder");
            Files.createDirectory(backups.folder());
            window.click("#wizard-next");
            window.awaitSaid("No backups here");
            Files.delete(backups.folder());
            window.click("#backups-again");
            window.awaitSaid("The backups cannot be read");
            backups.writeEachState();
            window.click("#backups-again");
            window.awaitSaid("Newer format");
            assertThat(window.saidIn("#backup-list"))
                    .contains("Complete", "Incomplete", "Damaged", "Newer format", "Unfinished")
                    .anyMatch(text -> text.contains("node6"));
            window.photograph("backups-states");

            SampleBackups.openRow(window, 1);
            window.click("#backup-verify");
            window.awaitNotice("is incomplete");
            window.dismissNotices();
            findsAChangedByte(window, backups.write(6, 1, List.of()));
            cancelsAVerification(window, backups.write(7, 20_000, List.of()));
            window.type("#backup-filter", "WEB-19999");
            assertThat(window.saidIn("#backup-items"))
                    .contains("web-19999")
                    .doesNotContain("web-0");
        }
    }

    private static void findsAChangedByte(LiveConsole window, Path archive) throws IOException {
        var bytes = Files.readAllBytes(archive);
        bytes[100] ^= 1;
        Files.write(archive, bytes);
        openAlone(window, archive);
        window.click("#backup-verify");
        window.awaitNotice("does not match its checksum");
        window.dismissNotices();
        window.click("#backup-back");
        window.awaitSaid("Damaged");
    }

    /// Acts within one event, before which the verification cannot report its end.
    private static void cancelsAVerification(LiveConsole window, Path archive) {
        openAlone(window, archive);
        var closed = new AtomicBoolean();
        Desktop.act(() -> {
            ((Button) window.node("#backup-verify")).fire();
            assertThat(window.saidIn("#backups .work"))
                    .anyMatch(text -> text.endsWith("of 20 MiB"));
            window.console().shell().unfinished().beforeClosing(() -> closed.set(true));
            ((Button) window.node("#backup-verify-cancel")).fire();
        });
        window.awaitSaid("A backup is still being verified.");
        window.click("#unfinished-stay");
        assertThat(closed).isFalse();
        assertThat(window.node("#backup-verify").isDisabled()).isFalse();
        assertThat(window.notices()).isEmpty();
    }

    private static void openAlone(LiveConsole window, Path archive) {
        new SampleBackups(archive.resolveSibling("")).openIn(window);
        SampleBackups.openRow(window, 0);
    }
}
