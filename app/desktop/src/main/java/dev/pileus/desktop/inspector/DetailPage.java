package dev.pileus.desktop.inspector;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Builds the nodes for the pages of [DetailTab]s.
public final class DetailPage {
    private DetailPage() {}

    /// Returns a scrollable page that stacks its content vertically.
    public static ScrollPane of(Node... content) {
        var page = new VBox(12, content);
        page.getStyleClass().add("inspector-page");
        return Widgets.scrolled(page, "inspector-scroll");
    }

    /// Returns a list that is loaded in the background, at once and whenever `cause` changes. If
    /// loading fails, the list shows the error message.
    ///
    /// @param shown the lifetime of the page; the list is updated until it ends
    /// @param none the placeholder text for an empty list
    public static <T> Node list(
            Tasks tasks,
            Messages messages,
            Lifetime shown,
            ObservableValue<?> cause,
            Supplier<List<T>> read,
            Function<T, Node> row,
            String none) {
        var rows = new Rows<>(row, none);
        var list = rows.box;
        var reading =
                new LatestTask<Object, List<T>>(
                        tasks,
                        "read a list",
                        shown,
                        _ -> read.get(),
                        rows::show,
                        failure ->
                                list.getChildren()
                                        .setAll(
                                                remark(
                                                        messages.text(
                                                                ErrorTexts.details(failure)))));
        shown.follow(cause, _ -> reading.take(cause));
        return list;
    }

    /// Renders a list in pages of 100 rows, since it may have a row for each of 20,000 instances.
    private static final class Rows<T> {
        private static final int PAGE = 100;

        private final VBox box = new VBox(8, new Label("…"));
        private final Function<T, Node> row;
        private final String none;
        private int limit = PAGE;

        /// The row node of each displayed value. An unchanged value keeps its node, so that an open
        /// menu or a pressed button survives a reload.
        private final Map<T, Node> nodes = new HashMap<>();

        Rows(Function<T, Node> row, String none) {
            this.row = row;
            this.none = none;
        }

        void show(List<T> all) {
            var shown = all.stream().limit(limit).distinct().toList();
            nodes.keySet().retainAll(new HashSet<>(shown));
            var wanted = shown.stream().map(value -> nodes.computeIfAbsent(value, row)).toList();
            arrange(all.isEmpty() ? List.of(remark(none)) : wanted);
            if (all.size() > limit) {
                var more = new Hyperlink("+" + (all.size() - limit) + " …");
                more.setOnAction(_ -> {
                    limit += PAGE;
                    show(all);
                });
                box.getChildren().add(more);
            }
        }

        private void arrange(List<Node> wanted) {
            var children = box.getChildren();
            children.retainAll(wanted);
            for (int index = 0; index < wanted.size(); index++) {
                var node = wanted.get(index);
                if (children.indexOf(node) != index) {
                    children.remove(node);
                    children.add(index, node);
                }
            }
        }
    }

    /// Lays out nodes side by side as one row of a list in an inspector tab.
    ///
    /// @param first grows to fill the width that the other nodes leave
    public static Node row(Region first, Node... others) {
        first.setMaxWidth(Double.MAX_VALUE);
        first.setMinWidth(0);
        HBox.setHgrow(first, Priority.ALWAYS);
        var row = new HBox(8, first);
        row.getChildren().addAll(others);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /// Returns a wrapping label in the muted text style.
    public static Label remark(String text) {
        return Widgets.wrapped(text, "quiet-text");
    }

    /// An additional inspector tab beside the overview.
    ///
    /// @param offered selects the entities that have this tab
    /// @param content creates the content when the tab is first opened
    public record DetailTab(
            String id,
            Phrase title,
            Predicate<Subject> offered,
            Function<Subject, Content> content) {
        /// The ID of content that goes on top of the overview instead of into a tab of its own.
        public static final String OVERVIEW = "overview";

        /// The ID of the findings, which head the inspector's overview and stand above a page's
        /// tabs.
        public static final String FINDINGS = "findings";
    }
}
