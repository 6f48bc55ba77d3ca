package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.ShellWindow.PaneSizes;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Lays out the main window: notices, current view, inspector and activity pane.
final class FrameController {

    /// Height in pixels of the empty margin below the entries of the welcome page.
    private static final double WELCOME_MARGIN = 76;

    private final Shell shell;
    private final Messages messages;
    private final Lifetime lifetime;
    private final PaneSizes begin;
    private final Map<View, Node> opened = new HashMap<>();

    @FXML private BorderPane root;
    @FXML private HBox body;
    @FXML private SplitPane across;
    @FXML private SplitPane down;
    @FXML private StackPane centre;
    @FXML private VBox tabbed;
    @FXML private StackPane view;
    @FXML private StackPane activity;
    @FXML private StackPane inspector;

    private EdgePane right;
    private EdgePane bottom;
    private InspectorDock dock;

    /// Creates the controller of the main window's layout.
    ///
    /// @param begin the initial sizes of the panes
    FrameController(Shell shell, Messages messages, Lifetime lifetime, PaneSizes begin) {
        this.shell = shell;
        this.messages = messages;
        this.lifetime = lifetime;
        this.begin = begin;
    }

    @FXML
    void initialize() {
        right = new EdgePane(across, inspector, begin.inspectorWidth());
        bottom = new EdgePane(down, activity, begin.activityHeight());
        dock = new InspectorDock(right, view, lifetime);
        body.addEventHandler(KeyEvent.KEY_PRESSED, this::closeInspector);
        tabbed.getChildren().addFirst(new ViewTabs(shell.views(), messages, lifetime));
        lifetime.follow(shell.views().shown(), this::show);
        followPage();
        fill(inspector, shell.inspector());
        fill(activity, shell.views().surrounded().flatMap(this::activityIf));
        lifetime.follow(shell.inspectorOpen(), _ -> showInspector());
        lifetime.follow(shell.inspectorNeeded(), _ -> showInspector());
        lifetime.follow(shell.selection().entity(), _ -> showInspector());

        lifetime.follow(shell.activity(), content -> bottom.show(content.isPresent()));
        lifetime.follow(shell.activityOpen(), open -> bottom.fold(!open));
        var notices =
                new NoticeStack(shell.noticeBoard(), bottom.nominalSize(), messages, lifetime);
        centre.getChildren().add(notices);
        // The height changes during a layout pass, which would drop the request for another.
        lifetime.follow(
                notices.neededHeight(),
                height -> FxThread.later(() -> bottom.reserve(height.doubleValue())));
        shell.noticeBoard().holdWhile(() -> notices.isHover() || shell.dialog().get().isPresent());
    }

    private ObservableValue<Optional<Content>> activityIf(boolean surrounded) {
        return shell.activity().map(content -> content.filter(_ -> surrounded));
    }

    /// Shows an open page instead of the view.
    private void followPage() {
        var cover = new StackPane();
        cover.setMinSize(0, 0);
        VBox.setVgrow(cover, Priority.ALWAYS);
        tabbed.getChildren().addFirst(cover);
        var slot = new ContentSlot(messages, lifetime, cover.getChildren());
        lifetime.follow(
                shell.views().page(),
                page -> {
                    slot.change(page.map(Views.EntityPage::content));
                    Widgets.show(cover, page.isPresent());
                    Widgets.show(view, page.isEmpty());
                    showInspector();
                    FxThread.later(this::goHome);
                });
    }

    /// Attaches the top bar and the navigation list, and shows the welcome page while no cluster is
    /// open.
    void furnish(Node topBar, Node navigation) {
        var empty = Widgets.styled(new Region(), "top-bar");
        empty.setMinHeight(topBar.minHeight(-1));
        lifetime.follow(shell.views().surrounded(), drawn -> root.setTop(drawn ? topBar : empty));
        body.getChildren().addFirst(navigation);
        var page = new StackPane();
        var welcome =
                new StackPane(
                        page,
                        new NoticeStack(
                                shell.noticeBoard(),
                                new SimpleDoubleProperty(WELCOME_MARGIN),
                                messages,
                                lifetime));
        lifetime.follow(
                shell.clusters().open(),
                open -> {
                    // Builds the page at its first use, which shortens a start with a cluster.
                    if (open.isEmpty() && page.getChildren().isEmpty()) {
                        fill(page, shell.welcome());
                    }
                    var wanted = open.isPresent() ? body : welcome;
                    // Replaces the centre only if it changes, or each update of the cluster's state
                    // would take the focus.
                    if (!wanted.equals(root.getCenter())) {
                        root.setCenter(wanted);
                        FxThread.later(this::goHome);
                    }
                });
    }

    PaneSizes sizes() {
        return new PaneSizes(
                right.size(),
                shell.inspectorOpen().get(),
                bottom.size(),
                shell.activityOpen().get());
    }

    /// Shows the inspector while something is selected, unless it is closed or a page is open.
    private void showInspector() {
        boolean empty =
                shell.selection().entity().get().isEmpty()
                        || shell.views().page().get().isPresent();
        dock.show(shell.inspectorNeeded().get() || (shell.inspectorOpen().get() && !empty));
    }

    /// Closes the inspector on Esc by clearing the selection, unless a text is being edited.
    private void closeInspector(KeyEvent key) {
        if (key.getCode() == KeyCode.ESCAPE
                && !(key.getTarget() instanceof TextInputControl)
                && shell.selection().entity().get().isPresent()
                && shell.views().page().get().isEmpty()
                && shell.dialog().get().isEmpty()) {
            shell.selection().clear();
            key.consume();
            FxThread.later(this::goHome);
        }
    }

    private void show(Optional<View> wanted) {
        opened.keySet().retainAll(shell.views().all());
        view.getChildren().setAll(wanted.stream().map(this::opened).toList());
        FxThread.later(this::goHome);
    }

    private void goHome() {
        var scene = root.getScene();
        if (scene != null && !lifetime.hasEnded() && shell.dialog().get().isEmpty()) {
            KeyboardHome.focus(scene);
        }
    }

    /// Returns a view's nodes, which are created on first use and then cached.
    private Node opened(View wanted) {
        return opened.computeIfAbsent(
                wanted, fresh -> fresh.content().open(messages, lifetime.child()));
    }

    private void fill(Pane place, ObservableValue<Optional<Content>> content) {
        var tenant = new ContentSlot(messages, lifetime, place.getChildren());
        lifetime.follow(content, tenant::change);
    }

    /// Holds the current content of one area. The old content's listeners are released before the
    /// next content is opened.
    static final class ContentSlot {
        private final Messages messages;
        private final Lifetime house;
        private final List<Node> place;
        private Lifetime stay;

        ContentSlot(Messages messages, Lifetime house, List<Node> place) {
            this.messages = messages;
            this.house = house;
            this.place = place;
            this.stay = house.child();
        }

        void change(Optional<Content> next) {
            stay.close();
            stay = house.child();
            place.clear();
            next.ifPresent(content -> place.add(content.open(messages, stay)));
        }
    }
}
