package dev.pileus.desktop.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.javafx.scene.input.DragboardHelper;
import com.sun.javafx.tk.Toolkit;
import dev.pileus.client.FileCalls;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.DataFormat;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;

/// Shows a [FilesPane] in a window of its own, and operates it as a user does.
final class FilesWindow implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Lifetime lifetime = new Lifetime();
    private final Stage stage = FxThread.ask(Stage::new);
    private final SceneRobot robot = new SceneRobot();

    FilesPane open(FileCalls files, Supplier<List<String>> disks, FileQuestion.Guards guards) {
        var messages = new Messages(Language.ENGLISH, Desktop.CLOCK);
        return FxThread.ask(() -> {
            var pane =
                    new FilesPane(
                            files,
                            disks,
                            new Tasks(),
                            messages,
                            lifetime,
                            lifetime,
                            _ -> {},
                            guards);
            var scene = new Scene(new StackPane(pane.node()), 900, 600);
            new Look(Theme.LIGHT, Language.ENGLISH).dress(scene, lifetime);
            stage.setScene(scene);
            stage.show();
            return pane;
        });
    }

    static void drop(FilesPane pane, Path path) {
        Desktop.act(() -> {
            // the headless platform has no drag and drop of its own
            var board =
                    DragboardHelper.createDragboard(Toolkit.getToolkit().createLocalClipboard());
            board.setContent(Map.of(DataFormat.FILES, List.of(path.toFile())));
            var copy = TransferMode.COPY;
            pane.node()
                    .fireEvent(
                            new DragEvent(
                                    DragEvent.DRAG_DROPPED,
                                    board,
                                    0,
                                    0,
                                    0,
                                    0,
                                    copy,
                                    null,
                                    null,
                                    null));
        });
    }

    void look(String folder) {
        Desktop.act(() -> {
            ((TextInputControl) find("#files-path")).setText(folder);
            find("#files-path").fireEvent(new ActionEvent());
        });
    }

    /// @param meanwhile what happens before it is saved
    void edit(String folder, String name, String text, Runnable meanwhile) {
        look(folder);
        awaitNames(name);
        press(name, "#files-edit");
        await("an editor").atMost(TIMEOUT).until(() -> find("#files-text") != null);
        Desktop.act(() -> ((TextInputControl) find("#files-text")).setText(text));
        meanwhile.run();
        click("#files-save");
    }

    void press(String name, String button) {
        Desktop.act(() -> {
            var table = (TableView<?>) find("#files-table");
            table.getSelectionModel().select(names().indexOf(name));
            ((Button) find(button)).fire();
        });
    }

    void click(String selector) {
        Desktop.settle();
        robot.clickOn(selector);
        Desktop.settle();
    }

    void awaitNames(String... wanted) {
        await(List.of(wanted).toString())
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(names()).as(this::said).contains(wanted));
    }

    void awaitSaid(String words) {
        await(words).atMost(TIMEOUT).until(() -> said().contains(words));
    }

    String said() {
        return FxThread.ask(() -> ((Labeled) find("#files-said")).getText());
    }

    List<String> names() {
        return FxThread.ask(() ->
                ((TableView<?>) find("#files-table"))
                        .getItems().stream()
                                .map(row -> String.valueOf(((Map.Entry<?, ?>) row).getKey()))
                                .toList());
    }

    Node find(String selector) {
        return stage.getScene().lookup(selector);
    }

    void write(String text) {
        robot.write(text);
    }

    void photograph(String name) {
        Desktop.photograph(stage.getScene(), name);
    }

    @Override
    public void close() {
        Desktop.act(() -> {
            lifetime.close();
            stage.close();
        });
    }
}
