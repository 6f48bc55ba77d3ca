package dev.pileus.desktop.shell;

import dev.pileus.base.TerminalText;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.desktop.theme.Swatch;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.geometry.Dimension2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.image.Image;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/// The main window: renders a [Shell], rebuilds it when the language changes, and saves its
/// position, pane sizes and current view on closing.
public final class ShellWindow {
    /// Minimum size in pixels; in a smaller window, dialogs would have their buttons cut off.
    private static final double LEAST_WIDTH = 800;

    private static final double LEAST_HEIGHT = 560;

    private final Shell shell;
    private final Settings settings;
    private final Stage stage;
    private final WindowKeys keys;
    private final Optional<Node> menuBar;
    private final Scene scene = new Scene(new Region(), 1440, 900);
    private final Lifetime lifetime = new Lifetime();
    private Lifetime drawn = new Lifetime();
    private @Nullable FrameController frame;
    private PaneSizes sizes;

    public ShellWindow(Shell shell, Settings settings, Stage stage) {
        this.shell = shell;
        this.settings = settings;
        this.stage = stage;
        this.keys = new WindowKeys(shell, scene);
        this.menuBar =
                shell.look().workstation() == Workstation.MAC
                        ? Optional.of(new MacMenuBar(shell, keys, lifetime).node())
                        : Optional.empty();
        stage.setMinWidth(LEAST_WIDTH);
        stage.setMinHeight(LEAST_HEIGHT);
        this.sizes = settings.read("panes", PaneSizes.class, PaneSizes.USUAL);
        shell.inspectorOpen().set(sizes.inspectorOpen());
        shell.activityOpen().set(sizes.activityOpen());
        shell.views().show(settings.read("view", View.Place.class, View.Place.MAP));
    }

    /// Opens the window at its saved position and size, fitted to the screen.
    public void open() {
        settings.read("window", WindowPlace.class, WindowPlace.USUAL).apply(stage);
        show();
    }

    /// Opens the window in a given size.
    public void open(Dimension2D size) {
        stage.setWidth(size.getWidth());
        stage.setHeight(size.getHeight());
        show();
    }

    public Stage stage() {
        return stage;
    }

    /// Builds and styles the content in advance, to use idle time before the window is opened.
    public void prepare() {
        build();
        scene.getRoot().applyCss();
    }

    private void build() {
        if (frame == null) {
            shell.look().dress(scene, lifetime);
            lifetime.follow(shell.messages(), this::draw);
        }
    }

    private void show() {
        // A system menu bar needs its stage before it is styled.
        stage.setScene(scene);
        build();
        keys.install();
        MacWindowKeys.install(stage, shell);
        shell.unfinished()
                .revealWith(() -> {
                    stage.setIconified(false);
                    stage.toFront();
                });
        stage.getIcons().setAll(WindowIcons.all());

        // JavaFX also sends this request for Quit in the application menu and the Dock of macOS.
        stage.setOnCloseRequest(request -> {
            request.consume();
            shell.unfinished().quit();
        });
        lifetime.follow(
                stage.focusedProperty().and(stage.iconifiedProperty().not()),
                shell.alerts().foreground()::set);
        stage.setOnHidden(_ -> close());
        stage.show();
        KeyboardHome.focus(scene);
    }

    private void draw(Messages messages) {
        if (frame != null) {
            sizes = frame.sizes();
        }
        drawn.close();
        drawn = lifetime.child();
        var layer = new Pane();
        var fresh = new FrameController(shell, messages, drawn, sizes);
        Parent root = Screens.SHELL_FRAME.open(messages, fresh);
        Parent topBar =
                Screens.SHELL_TOP_BAR.open(
                        messages, new TopBarController(shell, messages, drawn, layer));
        Parent navigation =
                Screens.SHELL_NAVIGATION.open(
                        messages, new NavigationController(shell.views(), messages, drawn));
        fresh.furnish(menuBar.<Node>map(bar -> new VBox(bar, topBar)).orElse(topBar), navigation);
        frame = fresh;
        var banner = new WindowBanner(shell.banner(), messages, drawn);
        var body =
                new StackPane(root, layer, new DialogLayer(shell.dialog(), messages, drawn, scene));
        body.setMinHeight(0);
        VBox.setVgrow(body, Priority.ALWAYS);
        scene.setRoot(new VBox(banner, body));
        scene.getRoot().getStyleClass().add("unpainted");
        drawn.follow(
                shell.look().palette(), palette -> scene.setFill(palette.colour(Swatch.CANVAS)));
        drawn.follow(shell.clusters().open(), _ -> stage.setTitle(title(messages)));
        drawn.follow(shell.worstFinding(), _ -> stage.setTitle(title(messages)));
    }

    /// Begins with the worst finding, since task bars cut the end of a title.
    private String title(Messages messages) {
        var plain =
                shell.clusters()
                        .openName()
                        .map(cluster -> messages.text("shell.title", cluster))
                        .orElse(messages.text("shell.product"));
        return shell.worstFinding()
                .get()
                .map(worst -> TerminalText.line(messages.text(worst)))
                .map(worst -> messages.text("shell.title.finding", worst, plain))
                .orElse(plain);
    }

    private void close() {
        settings.write("window", WindowPlace.of(stage));
        if (frame != null) {
            settings.write("panes", frame.sizes());
        }
        settings.write("view", shell.views().wanted());
        lifetime.close();
        settings.save();
    }

    /// The sizes in pixels and the open state of the inspector and the activity pane.
    record PaneSizes(
            double inspectorWidth,
            boolean inspectorOpen,
            double activityHeight,
            boolean activityOpen) {
        static final PaneSizes USUAL = new PaneSizes(340, true, 206, false);
    }

    /// Sizes a dialog's scroll pane to its content, so that it scrolls only if the window is too
    /// low. By itself, a scroll pane measures each wrapped paragraph as one line.
    public static final class DialogScroll {
        private DialogScroll() {}

        /// Returns a fitted scroll pane for the body of a dialog.
        public static ScrollPane around(Region body) {
            var scroll = Widgets.scrolled(body, "dialog-scroll");
            scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
            fit(scroll);
            return scroll;
        }

        /// Keeps the preferred viewport height equal to the height of the content.
        public static void fit(ScrollPane scroll) {
            if (scroll.getContent() instanceof Region content) {
                content.heightProperty()
                        .subscribe(height ->
                                // Sets the height later: JavaFX ignores sizes that are set during a
                                // layout pass.
                                FxThread.later(
                                        () -> scroll.setPrefViewportHeight(height.doubleValue())));
            }
        }
    }

    /// The application's icon in the sizes that window systems ask for.
    public static final class WindowIcons {
        private WindowIcons() {}

        public static List<Image> all() {
            return IntStream.of(16, 24, 32, 48, 64, 128)
                    .mapToObj(size -> "/icons/app/pileus-" + size + ".png")
                    .map(WindowIcons::read)
                    .toList();
        }

        private static Image read(String resource) {
            var url = Objects.requireNonNull(WindowIcons.class.getResource(resource), resource);
            // A stage ignores an icon that is still loading in the background.
            return new Image(url.toExternalForm());
        }
    }
}
