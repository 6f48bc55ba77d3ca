package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.search.Search;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.LineCell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/// The search field in the top bar and its drop-down list: arrow keys select a hit, Enter runs it.
/// The list is a node of the window, since popup windows lack shadows on some platforms.
final class SearchField {
    private static final double ROW = 38;
    private static final double FRAME = 14;
    private static final double WIDTH = 420;

    private final TextField field;
    private final Search search;
    private final Messages messages;
    private final ListView<SearchHit> hits = new ListView<>();
    private final Label nothing = Widgets.label("", "quiet-text");

    /// Attaches the drop-down list of search hits to a text field.
    ///
    /// @param layer the overlay across the whole window that holds the list
    /// @param shown ends when the window closes or changes its language
    SearchField(TextField field, Search search, Messages messages, Pane layer, Lifetime shown) {
        this.field = field;
        this.search = search;
        this.messages = messages;
        hits.setId("search-hits");
        hits.getStyleClass().add("search-hits");
        hits.setFixedCellSize(ROW);
        hits.setFocusTraversable(false);
        hits.setCellFactory(_ -> new HitCell(this::run));
        hits.setPlaceholder(nothing);
        Widgets.show(hits, false);
        layer.setPickOnBounds(false);
        layer.getChildren().add(hits);
        field.textProperty().addListener((_, _, _) -> find());
        shown.follow(search.news(), _ -> findAgain());
        field.focusedProperty().addListener((_, _, focused) -> focus(focused));
        field.setOnMouseClicked(_ -> find());
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    }

    private void focus(boolean focused) {
        if (focused) {
            find();
        } else {
            hits.setVisible(false);
        }
    }

    /// Repeats an open search. Keeps the selected hit, or selects none if it is gone, so that Enter
    /// does not run another.
    private void findAgain() {
        if (!hits.isVisible()) {
            return;
        }
        var selection = hits.getSelectionModel();
        var chosen = Optional.ofNullable(selection.getSelectedItem());
        boolean hadHits = !hits.getItems().isEmpty();
        find();
        if (hadHits) {
            chosen.flatMap(this::successor)
                    .ifPresentOrElse(selection::select, selection::clearSelection);
        }
    }

    /// Returns the hit with the same title and detail, or else the only one with that title.
    private Optional<SearchHit> successor(SearchHit earlier) {
        var named =
                hits.getItems().stream()
                        .filter(hit -> hit.title().equals(earlier.title()))
                        .toList();
        return named.stream()
                .filter(hit -> named.size() == 1 || hit.detail().equals(earlier.detail()))
                .findFirst();
    }

    private void find() {
        if (!field.isFocused()) {
            return;
        }
        hits.getItems().setAll(search.find(field.getText(), messages));
        hits.getSelectionModel().selectFirst();
        nothing.setText(messages.text("shell.search.nothing", field.getText()));
        hits.setVisible(!hits.getItems().isEmpty() || !field.getText().isBlank());
        var bounds = hits.getParent().sceneToLocal(field.localToScene(field.getLayoutBounds()));
        hits.resizeRelocate(
                bounds.getMinX(),
                bounds.getMaxY() + 6,
                Math.max(WIDTH, bounds.getWidth()),
                Math.max(1, hits.getItems().size()) * ROW + FRAME);
    }

    private void pressed(KeyEvent key) {
        boolean used =
                switch (key.getCode()) {
                    case DOWN -> step(1);
                    case UP -> step(-1);
                    case ENTER -> runSelected();
                    case ESCAPE -> leave();
                    default -> false;
                };
        if (used) {
            key.consume();
        }
    }

    private boolean step(int by) {
        int count = hits.getItems().size();
        if (count > 0) {
            int index = Math.floorMod(hits.getSelectionModel().getSelectedIndex() + by, count);
            hits.getSelectionModel().select(index);
            hits.scrollTo(index);
        }
        return true;
    }

    private boolean runSelected() {
        var hit = hits.getSelectionModel().getSelectedItem();
        if (hit != null) {
            run(hit);
        }
        return true;
    }

    private boolean leave() {
        field.clear();
        hits.setVisible(false);
        KeyboardHome.focus(field.getScene());
        return true;
    }

    private void run(SearchHit hit) {
        leave();
        hit.run().run();
    }

    /// Renders one search hit.
    private static final class HitCell extends LineCell<SearchHit> {
        private final FontIcon icon = Icons.of(MaterialDesignM.MAGNIFY);
        private final Label title = new Label();
        private final Label detail = new Label();
        private final HBox line = new HBox(12, icon, title, detail);

        HitCell(Consumer<SearchHit> chosen) {
            line.setAlignment(Pos.CENTER_LEFT);
            Widgets.stretch(title);
            detail.getStyleClass().add("quiet-text");
            detail.setMinWidth(0);
            getStyleClass().add("search-hit");

            setOnMouseClicked(_ -> {
                if (getItem() != null) {
                    chosen.accept(getItem());
                }
            });
        }

        @Override
        protected Node draw(SearchHit hit) {
            icon.setIconCode(hit.icon());
            title.setText(hit.title());
            detail.setText(hit.detail());
            setAccessibleText(hit.title() + " " + hit.detail());
            return line;
        }
    }
}
