package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.fxml.FXML;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.stage.PopupWindow.AnchorLocation;

/// Controls the top bar: cluster and project pickers, search, status labels, language and theme.
final class TopBarController {
    private static final double ROOM_FOR_WORDS = 280;

    /// Width in pixels of the top bar's permanent controls, including room to type in the search
    /// field.
    private static final double FIXED_WIDTH = 560;

    /// Width in pixels of the product name and the cluster details.
    private static final double DETAILS_WIDTH = 300;

    /// Width in pixels that the status labels must have before the details are shown.
    private static final double ROOM_FOR_PILLS = 420;

    private static final double BRAND_WIDTH = 132;
    private static final double PICKER_WIDTH = 320;
    private static final double NARROW_PICKER_WIDTH = 170;
    private static final double LEAST_PICKER_WIDTH = 120;

    /// Width in pixels of the project picker; enough for "All projects" in Japanese.
    private static final double PROJECT_WIDTH = 150;

    private static final double NARROW_PROJECT_WIDTH = 90;

    /// Width of the bar in pixels below which the pickers may cut their texts.
    private static final double ROOM_FOR_PICKERS = 1000;

    private final Shell shell;
    private final Messages messages;
    private final Lifetime lifetime;
    private final Pane layer;

    @FXML private HBox bar;
    @FXML private HBox brand;
    @FXML private Label brandName;
    @FXML private Button picker;
    @FXML private Region clusterDot;
    @FXML private Label clusterName;
    @FXML private Label clusterDetail;
    @FXML private TextField search;
    @FXML private Label searchKeys;
    @FXML private Label wait;
    @FXML private MenuButton project;
    @FXML private Label mark;
    @FXML private Button health;
    @FXML private Button rolling;
    @FXML private Button quorum;
    @FXML private Button language;
    @FXML private Button settings;

    /// Creates the controller of the top bar.
    ///
    /// @param layer the overlay across the whole window, for the list of search hits
    TopBarController(Shell shell, Messages messages, Lifetime lifetime, Pane layer) {
        this.shell = shell;
        this.messages = messages;
        this.lifetime = lifetime;
        this.layer = layer;
    }

    @FXML
    void initialize() {
        language.setText(messages.language().code().toUpperCase(Locale.ROOT));
        lifetime.follow(shell.clusters().open(), this::show);
        lifetime.follow(shell.projects().offered(), this::offerProjects);
        lifetime.follow(shell.projects().chosen(), this::showProject);
        lifetime.follow(shell.mark(), this::showMark);
        lifetime.follow(shell.quorum(), _ -> makeRoom());
        lifetime.follow(shell.health(), _ -> makeRoom());
        lifetime.follow(shell.rolling(), _ -> makeRoom());
        lifetime.follow(bar.widthProperty(), _ -> makeRoom());
        lifetime.follow(project.visibleProperty(), _ -> makeRoom());

        lifetime.follow(shell.waits(), this::showWait);
        lifetime.follow(search.widthProperty(), this::promptSearch);
        new SearchField(search, shell.search(), messages, layer, lifetime);
        searchKeys.setText(shell.look().workstation().renameKeys(searchKeys.getText()));
        searchKeys.visibleProperty().bind(search.textProperty().isEmpty());
        var menu = new ClusterMenu(shell, messages);
        picker.setOnAction(_ -> menu.fresh().show(picker, Side.BOTTOM, 0, 4));
        settings.setOnAction(_ -> openSettings());
    }

    /// Opens the settings menu right-aligned under its button, which is at the window's right edge.
    private void openSettings() {
        var menu = new ContextMenu();
        menu.getItems().setAll(new SettingsMenu(shell, messages).items());
        menu.setAnchorLocation(AnchorLocation.WINDOW_TOP_RIGHT);
        var place = settings.localToScreen(settings.getLayoutBounds());
        menu.show(settings, place.getMaxX(), place.getMaxY() + 4);
    }

    /// Fills the project picker, which is visible only if there are several projects.
    private void offerProjects() {
        var offered = shell.projects().offered();
        Widgets.show(project, offered.size() > 1);
        project.getItems()
                .setAll(
                        Stream.concat(Stream.of(ProjectChoice.ALL), offered.stream())
                                .map(this::projectItem)
                                .toList());
    }

    private MenuItem projectItem(String name) {
        var item =
                Widgets.item(
                        "project-" + name,
                        projectName(name),
                        () -> shell.projects().chosen().set(name));
        return item;
    }

    private String projectName(String name) {
        return name.equals(ProjectChoice.ALL) ? messages.text("shell.projects.all") : name;
    }

    private void showProject(String chosen) {
        project.setText(projectName(chosen));
    }

    /// Lays out the status labels. They shorten as width runs out; what is left of the search field
    /// does not depend on them, so that the field stays in place.
    private void makeRoom() {
        var pills = new StatusPills(messages);
        pills.addElastic(health, shell.health().get());
        pills.add(quorum, shell.quorum().get());
        pills.add(rolling, shell.rolling().get());
        pills.add(mark, shell.mark().get());
        double room = bar.getWidth() - FIXED_WIDTH - (project.isVisible() ? PROJECT_WIDTH : 0);
        boolean detailed = room - ROOM_FOR_PILLS >= DETAILS_WIDTH;
        for (var part : List.of(brandName, clusterDetail)) {
            Widgets.show(part, detailed);
        }
        brand.setMinWidth(detailed ? BRAND_WIDTH : Region.USE_COMPUTED_SIZE);
        clusterName.setMinWidth(detailed ? Region.USE_PREF_SIZE : 0);
        picker.setPrefWidth(detailed ? PICKER_WIDTH : NARROW_PICKER_WIDTH);
        boolean whole = bar.getWidth() >= ROOM_FOR_PICKERS;
        picker.setMinWidth(whole ? picker.getPrefWidth() : LEAST_PICKER_WIDTH);
        project.setMinWidth(whole ? PROJECT_WIDTH : NARROW_PROJECT_WIDTH);
        pills.show(detailed ? room - DETAILS_WIDTH : room);
    }

    @FXML
    void showRolling() {
        shell.views().show(View.Place.ROLLING);
    }

    @FXML
    void showHealth() {
        shell.views().show(View.Place.HEALTH);
    }

    @FXML
    void showRaft() {
        shell.actions().run(Views.SHOW_RAFT);
    }

    @FXML
    void switchLanguage() {
        shell.speak(messages.language().other());
    }

    @FXML
    void switchTheme() {
        var look = shell.look();
        look.show(look.theme().get().other());
    }

    private void show(Optional<ClusterEntry> open) {
        ToneStyle.paint(clusterDot, open.map(ClusterEntry::tone).orElse(Tone.NEUTRAL));
        clusterName.setText(
                open.map(ClusterEntry::name).orElse(messages.text("shell.picker.none")));
        clusterDetail.setText(open.map(ClusterEntry::detail).map(messages::text).orElse(""));
    }

    /// Shows the connection's label, such as "production", and a line in its colour under the top
    /// bar so that it is not missed.
    private void showMark(Optional<Pill> pill) {
        makeRoom();
        bar.getStyleClass().remove("marked");
        ToneStyle.paint(bar, pill.map(Pill::tone).orElse(Tone.NEUTRAL));
        if (pill.isPresent()) {
            bar.getStyleClass().add("marked");
        }
    }

    /// Uses a shorter prompt in a narrow field, since JavaFX clips prompts without an ellipsis.
    private void promptSearch(Number width) {
        boolean roomy = width.doubleValue() >= ROOM_FOR_WORDS;
        search.setPromptText(messages.text(roomy ? "shell.search" : "shell.search.short"));
    }

    private void showWait() {
        var newest =
                shell.waits().isEmpty()
                        ? Optional.<Phrase>empty()
                        : Optional.of(shell.waits().getLast());
        Widgets.show(wait, newest.isPresent());
        wait.setText(newest.map(messages::text).orElse(""));
    }

    /// The projects of the open cluster, and the selected one that filters the tables. FX thread
    /// only.
    public static final class ProjectChoice {
        /// The value that selects all projects.
        public static final String ALL = "";

        private final ObservableList<String> offered = FXCollections.observableArrayList();
        private final StringProperty chosen = new SimpleStringProperty(ALL);

        /// Replaces the list of projects. If the selected one is gone, all projects are selected.
        public void offer(List<String> names) {
            if (!offered.equals(names)) {
                offered.setAll(names);
            }
            if (!offered.contains(chosen.get())) {
                chosen.set(ALL);
            }
        }

        ObservableList<String> offered() {
            return offered;
        }

        public StringProperty chosen() {
            return chosen;
        }

        /// Appends the project in parentheses to a name if the cluster has several projects.
        public String qualify(String name, String project) {
            return offered.size() > 1 && !project.isEmpty() ? name + " (" + project + ")" : name;
        }

        /// Returns whether objects of this project are shown; those without a project always are.
        public boolean shows(String project) {
            return chosen.get().equals(ALL) || project.isEmpty() || chosen.get().equals(project);
        }
    }
}
