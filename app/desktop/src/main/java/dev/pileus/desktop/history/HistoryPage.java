package dev.pileus.desktop.history;

import static dev.pileus.desktop.theme.Widgets.label;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.HistoryExport.Format;
import dev.pileus.model.history.HistoryPager;
import dev.pileus.model.history.HistoryPager.Pages;
import dev.pileus.model.history.HistoryRecorder.State;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/// Builds the History view's page. It queries the history only while it is part of a scene.
final class HistoryPage {
    private static final int PAGE = 200;

    private final HistoryView view;
    private final ClusterHistory history;
    private final Messages messages;
    private final HistoryPager pager = new HistoryPager();
    private final Label status = label("", "quiet-text");
    private final Label caution = Widgets.uncut("", "table-caution");
    private final MenuItem turn = new MenuItem();
    private final ListView<RecordedEntry> list = new ListView<>();
    private final Button older = new Button();
    private final HistoryFilterBar filters;
    private final EntryDetails details;
    private final VBox root = new VBox();
    private final Consumer<ClusterHistory.Read<Pages>> reader;
    private int wanted = PAGE;
    private boolean replacing;

    HistoryPage(HistoryView view, ClusterHistory history, Messages messages, Lifetime lifetime) {
        this.view = view;
        this.history = history;
        this.messages = messages;
        filters = new HistoryFilterBar(view.filter(), messages, lifetime, list::requestFocus);
        details = new EntryDetails(history, messages);
        reader = history.reader(lifetime, this::show, this::showFault);

        caution.managedProperty().bind(caution.visibleProperty());
        root.setId("history");
        root.setMinSize(0, 0);
        root.getStyleClass().add("table-view-page");
        root.getStylesheets().add(RecentChanges.styleSheet());
        root.getChildren().setAll(heading(), filters.node(), caution, card());
        placeholder(
                Phrase.of(
                        history.store().getValue().isEmpty()
                                ? "history.unopened"
                                : "history.loading"));
        lifetime.follow(history.state(), this::showState);
        lifetime.follow(history.revision(), _ -> read());
        lifetime.follow(root.sceneProperty(), _ -> read());
        lifetime.follow(
                view.filter(),
                _ -> {
                    wanted = PAGE;
                    list.scrollTo(0);
                    read();
                });
    }

    Node node() {
        return root;
    }

    private Node heading() {
        var title = label(messages.text("history.title"), "view-title");
        title.setMinWidth(Region.USE_PREF_SIZE);
        Widgets.stretch(status);
        turn.setOnAction(_ -> view.turn(view.isOff()));
        var delete = item("history.action.delete", view::delete);
        delete.getStyleClass().add("dangerous");
        delete.disableProperty().bind(turn.disableProperty());
        var export =
                menu(
                        "export",
                        item("history.action.csv", () -> view.export(Format.CSV)),
                        item("history.action.json", () -> view.export(Format.JSON)));
        var guide = item("history.guide", () -> history.shell().showGuide("history.md"));
        var recording = menu("recording", turn, guide, new SeparatorMenuItem(), delete);
        return Widgets.row(12, title, status, export, recording);
    }

    private MenuButton menu(String name, MenuItem... items) {
        var menu = new MenuButton(messages.text("history.menu." + name), null, items);
        menu.setId("history-" + name);
        menu.getStyleClass().addAll("labeled", "history-menu");
        menu.setMinWidth(Region.USE_PREF_SIZE);
        return menu;
    }

    private MenuItem item(String key, Runnable run) {
        return Widgets.item(messages.text(key), run);
    }

    private Node card() {
        list.setId("history-entries");
        list.getStyleClass().addAll("history-list", "keyboard-home");
        list.setAccessibleText(messages.text("history.title"));
        list.setFixedCellSize(34);
        list.setMinHeight(70);
        list.setPrefHeight(70);
        list.setCellFactory(_ -> new EntryCell(messages));
        list.getSelectionModel().selectedItemProperty().addListener((_, _, _) -> showSelected());
        VBox.setVgrow(list, Priority.ALWAYS);
        older.setId("history-older");
        older.setText(messages.text("history.older"));
        older.getStyleClass().addAll("link", "history-older");
        older.managedProperty().bind(older.visibleProperty());
        older.setVisible(false);
        older.setOnAction(_ -> {
            wanted += PAGE;
            read();
        });
        var card = new VBox(list, older, details.node());
        card.setAlignment(Pos.TOP_CENTER);
        card.getStyleClass().add("history-card");
        card.setMinHeight(0);
        card.setPrefHeight(0);
        details.node().maxHeightProperty().bind(card.heightProperty().multiply(0.5));
        VBox.setVgrow(card, Priority.ALWAYS);
        return card;
    }

    private void read() {
        if (root.getScene() != null) {
            var query = view.filter().get().query(messages.moments().now());
            int most = wanted;
            reader.accept(store -> pager.read(store, query, most));
        }
    }

    private void show(Pages pages) {
        filters.offerAuthors(pages.authors());
        older.setVisible(pages.more());
        boolean all = view.filter().get().equals(HistoryFilter.NONE);
        placeholder(Phrase.of(all ? "history.empty" : "history.noMatch"));
        if (pages.entries().equals(list.getItems())) {
            return;
        }
        var selected = Optional.ofNullable(list.getSelectionModel().getSelectedItem());
        replacing = true;
        list.getItems().setAll(pages.entries());
        list.getSelectionModel().clearSelection();
        selected.flatMap(old ->
                        pages.entries().stream().filter(one -> one.id() == old.id()).findFirst())
                .ifPresent(list.getSelectionModel()::select);
        replacing = false;
        showSelected();
    }

    private void showSelected() {
        if (!replacing) {
            details.show(Optional.ofNullable(list.getSelectionModel().getSelectedItem()));
        }
    }

    private void showFault(Phrase fault) {
        list.getItems().clear();
        older.setVisible(false);
        placeholder(fault);
    }

    private void showState(State state) {
        status.setText(
                messages.text(
                        switch (state.status()) {
                            case WAITING -> "history.state.waiting";
                            case RECORDING -> "history.state.recording";
                            case ELSEWHERE -> "history.state.elsewhere";
                            case OFF, FAILING -> "history.state.none";
                        }));
        turn.setText(messages.text(view.isOff() ? "history.action.on" : "history.action.off"));
        turn.setDisable(history.recorder().isEmpty());
        var off = view.isOff() ? messages.text("history.off") : "";
        caution.setText(state.fault().map(fault -> messages.text(fault.text())).orElse(off));
        caution.setVisible(!caution.getText().isEmpty());
    }

    private void placeholder(Phrase text) {
        var detail = Widgets.wrapped(messages.text(text), "empty-detail");
        var box = new VBox(Icons.of(MaterialDesignH.HISTORY), detail);
        box.getStyleClass().add("empty");
        list.setPlaceholder(box);
    }
}
