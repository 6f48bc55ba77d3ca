package dev.pileus.tooling;

import dev.pileus.desktop.ConsoleDriver;
import dev.pileus.desktop.ConsoleMain;
import dev.pileus.desktop.Picture;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.ConfigDirectory;
import dev.pileus.model.text.Language;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.animation.AnimationTimer;
import javafx.beans.value.ObservableValue;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;

/// Draws the pictures of the guide from the real program, for `./pileus tour`: each in every
/// language and theme. Leaves out those whose subject the cluster lacks; `app/docs/furnish-tour`
/// gives a sandbox all of them. A file is only replaced by a picture that looks different.
public final class Tour {
    /// The fixed clock of a tour, which keeps the pictures reproducible.
    private static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-11-16T14:00:00Z"), ZoneOffset.UTC);

    /// The CSS that hides the text caret, which blinks and would appear in only some screenshots.
    private static final String WITHOUT_CARET = "-fx-display-caret: false";

    /// The frames to wait until a newly opened view has loaded its data and is drawn.
    private static final int OPENING = 90;

    /// The most frames that a step waits for data to load.
    private static final int MOST = 1200;

    /// The number of frames to wait until a small change, such as another theme, is drawn.
    private static final int DRESSING = 10;

    /// The window's height in pixels for the drag, which keeps the tray near the cards.
    private static final double DRAG_HEIGHT = 700;

    private final Shell shell;
    private final Scene scene;
    private final double height;
    private final Path folder;
    private final Runnable finished;
    private final Deque<Step> steps = new ArrayDeque<>();

    private Tour(ConsoleDriver.Session session, Path folder) {
        this.shell = session.shell();
        this.scene = session.scene();
        this.height = scene.getWindow().getHeight();
        this.folder = folder;
        this.finished = session.finished();
    }

    /// Starts the console and writes the guide's screenshots to a folder.
    ///
    /// Usage: `Tour FOLDER [--fixed-clock] CONSOLE_OPTION...`. The fixed clock suits the times that
    /// [TourMain] serves.
    public static void main(String[] arguments) throws IOException {
        boolean fixed = arguments.length > 1 && arguments[1].equals("--fixed-clock");
        var scratch = ScratchConfiguration.copyOf(ConfigDirectory.ofThisUser());
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(scratch::close));
        var driver =
                new ConsoleDriver() {
                    @Override
                    public Clock clock() {
                        return fixed ? CLOCK : ConsoleDriver.super.clock();
                    }

                    @Override
                    public Path configuration() {
                        return scratch.directory();
                    }

                    @Override
                    public void loaded(Session session) {
                        new Tour(session, Path.of(arguments[0])).startWhenRead(session.image());
                    }
                };
        ConsoleMain.drive(driver, Arrays.copyOfRange(arguments, fixed ? 2 : 1, arguments.length));
    }

    /// An action that runs after the given number of frames.
    private record Step(int frames, Runnable run) {}

    private static boolean canDraw(TourShot shot, ClusterImage image) {
        var definitions = image.definitions();
        return switch (shot.selected()) {
            case Entity.Member(var name) -> image.member(name).isPresent();
            case Entity.Instance(var project, var name) ->
                    image.instance(new InstanceKey(project, name)).isPresent();
            case Entity.Network(var project, var name) ->
                    definitions.network(project, name).isPresent();
            case Entity.Project(var name) -> definitions.project(name).isPresent();
            // The image lists no volumes; furnish-tour creates them together with its network.
            case Entity.StoragePool _ when shot.name().equals("volumes") ->
                    canDraw(shot.of(TourShot.NETWORK), image);
            case Entity.StoragePool(var name) -> definitions.pool(name).isPresent();
            default -> true;
        };
    }

    /// Waits for pools, networks and projects, which are read after the map is drawn.
    private void startWhenRead(ObservableValue<ClusterImage> image) {
        new AnimationTimer() {
            private int frames;

            @Override
            public void handle(long now) {
                if (image.getValue().pending().isEmpty() || ++frames > MOST) {
                    stop();
                    drawAll(image.getValue());
                }
            }
        }.start();
    }

    private void drawAll(ClusterImage image) {
        var shots = TourShot.ALL.stream().filter(shot -> canDraw(shot, image)).toList();
        TourShot.ALL.stream()
                .filter(shot -> !shots.contains(shot))
                .forEach(shot ->
                        IO.println(
                                "Left out, since the cluster lacks its subject: " + shot.name()));
        for (var language : Language.values()) {
            steps.add(new Step(DRESSING, () -> shell.speak(language)));
            for (var shot : shots) {
                steps.add(new Step(DRESSING, () -> open(shot)));
                steps.add(new Step(OPENING, () -> fill(shot)));
                for (var button : shot.presses()) {
                    steps.add(new Step(DRESSING, () -> press(button)));
                }
                // Fills in the screenshot's fields again: one of the buttons just pressed may have
                // opened the form that holds them.
                steps.add(new Step(OPENING, () -> fill(shot)));
                for (var theme :
                        shot.name().isEmpty() ? List.<Theme>of() : List.of(Theme.values())) {
                    steps.add(new Step(DRESSING, () -> shell.look().show(theme)));
                    steps.add(new Step(DRESSING, () -> draw(shot.name(), language, theme)));
                }
            }
        }
        steps.add(new Step(DRESSING, finished));
        advanceAfterFrames();
    }

    private void advanceAfterFrames() {
        var step = steps.remove();
        new AnimationTimer() {
            private int frames;

            @Override
            public void handle(long now) {
                frames++;
                // Each blink repaints a whole dialog, which on a slow computer fills every frame.
                if (front().getFocusOwner() instanceof TextInputControl input) {
                    input.setStyle(WITHOUT_CARET);
                }
                if (frames >= step.frames() && (frames > MOST || !isReading())) {
                    stop();
                    step.run().run();
                    if (!steps.isEmpty()) {
                        advanceAfterFrames();
                    }
                }
            }
        }.start();
    }

    /// Returns whether any label shows "…", the placeholder for data that is still loading.
    private boolean isReading() {
        return front().getRoot().lookupAll(".label").stream()
                .anyMatch(node -> node instanceof Label label && "…".equals(label.getText()));
    }

    private void open(TourShot shot) {
        otherWindow().ifPresent(Window::hide);
        shell.dialog().set(Optional.empty());
        cancelDrag();
        shell.look().show(Theme.LIGHT); // a dragged card keeps the theme in which it was picked up
        shell.views().show(shot.view());
        boolean drags = shot.name().equals("drag");
        scene.getWindow().setHeight(drags ? DRAG_HEIGHT : height);
        if (drags || shot.selected() instanceof Entity.Console) {
            shell.selection().clear();
        } else {
            shell.selection().select(shot.selected());
            shell.inspectorOpen().set(true);
            if (shot.selected() instanceof Entity.Network) {
                shell.views().openPage(shot.selected(), shot.tab());
            }
        }
        shell.actions().offeredFor(shot.selected()).stream()
                .filter(action -> action.id().equals(shot.action()))
                .findFirst()
                .ifPresent(action -> action.run().accept(shot.selected()));
    }

    private void fill(TourShot shot) {
        if (scene.lookup(".inspector-tabs") instanceof TabPane tabs) {
            tabs.getTabs().stream()
                    .filter(tab -> ("inspector-tab-" + shot.tab()).equals(tab.getId()))
                    .forEach(tabs.getSelectionModel()::select);
        }
        shot.typed().forEach(this::type);
    }

    private void type(String id, String text) {
        switch (front().lookup(id)) {
            case TextInputControl input -> {
                input.setText(text);
                input.end();
            }
            case ComboBox<?> box -> box.getSelectionModel().select(box.getItems().indexOf(text));
            case Canvas terminal ->
                    terminal.fireEvent(
                            new InputMethodEvent(
                                    InputMethodEvent.INPUT_METHOD_TEXT_CHANGED,
                                    List.of(),
                                    text,
                                    0));
            case null, default -> {} // on another page of the wizard
        }
    }

    private void press(String id) {
        var control = Objects.requireNonNull(front().lookup(id), id);
        switch (control) {
            case ButtonBase button -> button.fire();
            case TableView<?> table -> table.getSelectionModel().selectFirst();
            case Node card when id.startsWith("#card-") -> holdOverTray(card);
            default -> control.fireEvent(new ActionEvent());
        }
    }

    private void holdOverTray(Node card) {
        var tray = scene.lookup("#maintenance-tray");
        MouseInput.fire(card, MouseEvent.MOUSE_PRESSED, 60, 20);
        MouseInput.fire(tray, MouseEvent.MOUSE_DRAGGED, tray.getLayoutBounds().getCenterX(), 20);
    }

    private void cancelDrag() {
        if (scene.lookup(".drag-picture") != null) {
            scene.getRoot()
                    .fireEvent(
                            new KeyEvent(
                                    KeyEvent.KEY_PRESSED,
                                    "",
                                    "",
                                    KeyCode.ESCAPE,
                                    false,
                                    false,
                                    false,
                                    false));
            MouseInput.fire(scene.lookup("#maintenance-tray"), MouseEvent.MOUSE_RELEASED, 0, 0);
        }
    }

    private Scene front() {
        return otherWindow().map(Window::getScene).orElse(scene);
    }

    /// Returns the separate window that shows terminals and files, if it is open.
    private Optional<Window> otherWindow() {
        return Window.getWindows().stream()
                .filter(Stage.class::isInstance)
                .filter(window -> !scene.equals(window.getScene()))
                .findFirst();
    }

    private void draw(String name, Language language, Theme theme) {
        front().getRoot().lookupAll(".text-input").forEach(input -> input.setStyle(WITHOUT_CARET));
        var ending = theme == Theme.DARK ? "-dark.png" : ".png";
        try {
            var file = folder.resolve(language.code()).resolve(name + ending);
            if (PictureFiles.writeIfDifferent(Picture.of(front()).image(), file)) {
                IO.println("Drawn anew: " + file);
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
