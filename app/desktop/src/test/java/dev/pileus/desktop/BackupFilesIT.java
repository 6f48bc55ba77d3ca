package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.backup.files.ArchivedTree;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The files of backups in the Files tab and on the Backups page.
@RealIncus
@RealContainers
@ExtendWith(Desktop.class)
class BackupFilesIT {
    private static final String SET_UP =
            "mkdir /site; cd /site; echo old >index; echo kept too >notes; chown 33:33 index";

    @TempDir private Path settings;
    @TempDir private Path folder;
    @TempDir private Path others;

    @Test
    void browsesABackupAndPutsFilesBack() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1));
                var window = new LiveConsole(Desktop.fresh(settings))) {
            cluster.launch("web", "m1");
            cluster.client("exec", "web", "--", "sh", "-c", SET_UP);
            window.connect(cluster.issueTrustToken("console"), "tokyo");
            window.resize(1200, 800);
            Desktop.act(() -> window.console().shell().activityOpen().set(false));
            window.run("backups.do.run");
            window.type("#backup-folder", folder.toString());
            window.click("#wizard-next");
            run(window, "is complete");
            window.awaitClickable("#backup-copies-files");
            window.photographInAllLooks("backup-files-copies");
            window.click("#backup-copies-files");
            awaitNames(window, "site");
            window.photograph("backup-files-dialog");
            window.click("#files-close");
            cluster.client(
                    "exec", "web", "--", "sh", "-c", "cd /site; echo changed >index; mv notes new");

            openBackup(window);
            assertThat(window.shows("#files-delete") || window.shows("#files-upload")).isFalse();
            sortsBySizeAndKeepsTheSelection(window);
            window.photograph("backup-files");
            Desktop.act(() -> table(window).getSelectionModel().selectAll());
            window.click("#files-put-back");
            window.awaitSaid("1 to create, 1 to overwrite");
            window.photographInAllLooks("backup-files-plan");
            run(window, "back into web");
            assertThat(
                            cluster.client(
                                    "exec",
                                    "web",
                                    "--",
                                    "sh",
                                    "-c",
                                    "cd /site; cat *; stat -c %u index"))
                    .isEqualToIgnoringNewLines("old" + "kept too" + "kept too" + "33");

            Desktop.act(() -> {
                window.console().shell().look().show(Theme.DARK);
                window.console().shell().speak(Language.JAPANESE);
            });
            openBackup(window);
            window.photograph("backup-files-dark-ja");
            Desktop.act(() -> window.console().shell().speak(Language.ENGLISH));
            openFiles(window);
            namesDamageAndOffersToRestoreAMachine(window);
        }
    }

    private static void sortsBySizeAndKeepsTheSelection(LiveConsole window) {
        Desktop.act(() -> {
            var table = table(window);
            table.getSelectionModel().select(0);
            var size = table.getColumns().get(1);
            size.setSortType(TableColumn.SortType.DESCENDING);
            table.getSortOrder().add(size);
        });
        window.awaitShown("the order", () -> names(window).equals(List.of("notes", "index")));
        assertThat(FxThread.ask(() -> table(window).getSelectionModel().getSelectedIndex()))
                .isOne();
    }

    private void namesDamageAndOffersToRestoreAMachine(LiveConsole window) throws IOException {
        var record = Map.of("project", "default", "name", "web");
        ArchivedTree.instance(record).file("motd", "hello").write(others.resolve("damaged"));
        ArchivedTree.damage(others.resolve("damaged"), "hello", "jello");
        openOther(window, "damaged");
        window.awaitSaid("is damaged");
        assertThat(names(window)).isEmpty();

        ArchivedTree.instance(
                        Map.of("project", "default", "name", "web", "type", "virtual-machine"))
                .write(others.resolve("machine"));
        openOther(window, "machine");
        window.awaitClickable("#files-restore");
        window.photograph("backup-files-machine");
        window.click("#files-restore");
        window.awaitClickable("#restore-name");
        assertThat(FxThread.ask(() -> ((TextField) window.node("#restore-name")).getText()))
                .isEqualTo("web-restored");
    }

    private void openOther(LiveConsole window, String name) {
        window.click("#files-other");
        window.type("#backup-folder", others.resolve(name).toString());
        window.click("#wizard-next");
    }

    private static void openFiles(LiveConsole window) {
        if (!window.shows("#files-source")) {
            window.click("#nav-instances");
            window.awaitShown("web", () -> cell(window).isPresent());
            window.robot().doubleClickOn(cell(window).orElseThrow());
            window.openTab("files");
        }
        awaitNames(window, "site");
    }

    private static Optional<Node> cell(LiveConsole window) {
        return FxThread.ask(() ->
                window.scene().getRoot().lookupAll("#view .table-cell .text").stream()
                        .filter(node -> node instanceof Text text && text.getText().equals("web"))
                        .findFirst());
    }

    /// Opens `/site` as it is now, and switches to the backup.
    private static void openBackup(LiveConsole window) {
        openFiles(window);
        window.type("#files-path", "/site");
        Desktop.act(() -> window.node("#files-path").fireEvent(new ActionEvent()));
        awaitNames(window, "new");
        var choice = (ComboBox<?>) window.node("#files-source");
        Desktop.act(choice::show);
        window.awaitShown("the backup", () -> FxThread.ask(() -> choice.getItems().size() == 2));
        Desktop.act(() -> {
            choice.getSelectionModel().select(1);
            choice.hide();
        });
        window.awaitShown("its files", () -> names(window).equals(List.of("index", "notes")));
    }

    private static void run(LiveConsole window, String outcome) {
        window.click("#plan-run");
        window.awaitNotice(outcome);
        window.dismissNotices();
    }

    @SuppressWarnings("unchecked")
    private static TableView<Map.Entry<String, ?>> table(LiveConsole window) {
        return (TableView<Map.Entry<String, ?>>) window.node("#files-table");
    }

    private static void awaitNames(LiveConsole window, String name) {
        window.awaitShown(name, () -> window.shows("#files-table") && names(window).contains(name));
    }

    private static List<String> names(LiveConsole window) {
        return FxThread.ask(
                () -> table(window).getItems().stream().map(Map.Entry::getKey).toList());
    }
}
