package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.ShellWindow.PaneSizes;
import dev.pileus.model.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// Lays out the main window: notices, current view, inspector and activity pane.
final class FrameController {
    private static final double NARROW = 1280;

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
    @FXML private StackPane view;
    @FXML private StackPane activity;
    @FXML private StackPane inspector;

    private EdgePane right;
    private EdgePane bottom;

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
        lifetime.follow(shell.views().shown(), this::show);
        fill(inspector, shell.inspector());
        fill(activity, shell.activity());
        lifetime.follow(shell.inspectorOpen(), _ -> showInspector());
        lifetime.follow(shell.inspectorNeeded(), _ -> showInspector());
        lifetime.follow(shell.selection().entity(), _ -> showInspector());
        lifetime.follow(root.widthProperty(), _ -> showInspector());
        lifetime.follow(shell.activity(), content -> bottom.show(content.isPresent()));
        lifetime.follow(shell.activityOpen(), open -> bottom.fold(!open));
        var notices =
                new NoticeStack(shell.noticeBoard(), activity.heightProperty(), messages, lifetime);
        centre.getChildren().add(notices);
        shell.noticeBoard().holdWhile(() -> notices.isHover() || shell.dialog().get().isPresent());
    }

    /// Attaches the top bar and the navigation list, and shows the welcome page while no cluster is
    /// open.
    void furnish(Node topBar, Node navigation) {
        root.setTop(topBar);
        body.getChildren().addFirst(navigation);
        var page = new StackPane();
        fill(page, shell.welcome());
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

    /// Shows the inspector if it is open, except in a narrow window without a selection.
    private void showInspector() {
        boolean narrow = root.getWidth() > 0 && root.getWidth() < NARROW;
        boolean empty = shell.selection().entity().get().isEmpty();
        right.show(
                shell.inspectorNeeded().get()
                        || (shell.inspectorOpen().get() && !(narrow && empty)));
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

    private void fill(Pane place, ObjectProperty<Optional<Content>> content) {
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

    /// A pane at the right or lower edge of a [SplitPane]. Keeps its size in pixels, whereas a
    /// split pane keeps divider positions as fractions.
    private static final class EdgePane {
        /// Height in pixels of the folded pane: enough for its title.
        private static final double FOLDED = 44;

        private final SplitPane split;
        private final Region pane;
        private double size;
        private boolean placed;
        private boolean folded;

        /// Wraps the inspector or activity pane, and hides it until [#show] is called.
        EdgePane(SplitPane split, Region pane, double size) {
            this.split = split;
            this.pane = pane;
            this.size = size;
            split.getItems().remove(pane);
        }

        /// Returns the inspector's width or the activity pane's height in pixels; while the pane is
        /// hidden or folded, the size that will be restored.
        double size() {
            if (!placed || folded) {
                return size;
            }
            return isAcross() ? pane.getWidth() : pane.getHeight();
        }

        void show(boolean wanted) {
            var items = split.getItems();
            if (wanted == items.contains(pane)) {
                return;
            }
            if (wanted) {
                items.add(pane);
                placeWhenMeasured();
            } else {
                size = size();
                placed = false;
                items.remove(pane);
            }
        }

        /// Collapses a pane at the lower edge to its title, or expands it again.
        void fold(boolean wanted) {
            size = size();
            folded = wanted;
            pane.setMaxHeight(wanted ? FOLDED : Double.MAX_VALUE);
            if (placed) {
                place();
            }
        }

        private void placeWhenMeasured() {
            if (length().get() > 0) {
                place();
                return;
            }
            length().addListener(
                            new ChangeListener<Number>() {
                                @Override
                                public void changed(
                                        ObservableValue<? extends Number> length,
                                        Number before,
                                        Number now) {
                                    length.removeListener(this);
                                    place();
                                }
                            });
        }

        private void place() {
            if (!isAcross() && size == PaneSizes.USUAL.activityHeight()) {
                // Limits the activity pane's default height to a quarter, or a low window would
                // leave too little room for the view.
                size = Math.min(size, length().get() / 4);
            }
            split.setDividerPosition(0, 1 - (folded ? FOLDED : size) / length().get());
            placed = true;
        }

        private ReadOnlyDoubleProperty length() {
            return isAcross() ? split.widthProperty() : split.heightProperty();
        }

        private boolean isAcross() {
            return split.getOrientation() == Orientation.HORIZONTAL;
        }
    }
}
