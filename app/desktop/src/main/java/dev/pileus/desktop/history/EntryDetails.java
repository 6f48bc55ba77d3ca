package dev.pileus.desktop.history;

import static dev.pileus.desktop.theme.Widgets.label;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.FieldTexts;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.history.RecordedEntry.Gap;
import dev.pileus.model.history.WorkEntries;
import dev.pileus.model.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The panel below the history list that shows the details of the selected entry.
final class EntryDetails {
    /// The delay after an event within which the console has usually loaded the resulting change;
    /// the entry's link shows the map at that later time.
    private static final Duration EFFECT = Duration.ofSeconds(2);

    private final ClusterHistory history;
    private final Messages messages;
    private final VBox body = new VBox(8);
    private final ScrollPane node = new ScrollPane(body);
    private Optional<RecordedEntry> shown = Optional.empty();

    EntryDetails(ClusterHistory history, Messages messages) {
        this.history = history;
        this.messages = messages;
        node.setId("history-details");
        node.getStyleClass().add("history-details");
        node.setFitToWidth(true);
        node.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        node.setMinHeight(0);
        node.managedProperty().bind(node.visibleProperty());
        node.setVisible(false);
        body.getStyleClass().add("history-details-body");
    }

    Region node() {
        return node;
    }

    void show(Optional<RecordedEntry> selected) {
        if (selected.equals(shown)) {
            return;
        }
        shown = selected;
        node.setVisible(selected.isPresent());
        node.setVvalue(0);
        body.getChildren().clear();
        selected.ifPresent(entry -> {
            body.getChildren().addAll(heading(entry), Widgets.uncut(facts(entry), "history-quiet"));
            if (!WorkEntries.settings(entry).isEmpty()) {
                body.getChildren().add(values(entry));
                return;
            }
            for (var line : EntryTexts.lines(entry)) {
                body.getChildren().add(Widgets.uncut(messages.text(line), "history-sentence"));
            }
        });
    }

    private Node heading(RecordedEntry entry) {
        var title = Widgets.uncut(messages.text(EntryTexts.title(entry)), "verdict-title");
        Widgets.stretch(title);
        var heading = Widgets.row(12, title);
        history.map()
                .ifPresent(map -> {
                    var link =
                            Widgets.button(
                                    "history-show-map",
                                    messages.text("history.showMap"),
                                    () -> map.accept(moment(entry)));
                    link.getStyleClass().addAll("link", "history-link");
                    link.setMinWidth(Region.USE_PREF_SIZE);
                    heading.getChildren().add(link);
                });
        return heading;
    }

    private Instant moment(RecordedEntry entry) {
        if (!(entry.content() instanceof RecordedEntry.Reported)) {
            return entry.at();
        }
        var now = messages.moments().now();
        return entry.at().plus(EFFECT).isAfter(now) ? now : entry.at().plus(EFFECT);
    }

    private String facts(RecordedEntry entry) {
        var moments = messages.moments();
        if (entry.content() instanceof Gap gap) {
            return messages.text(
                    "history.details.gap", moments.full(gap.since()), moments.full(entry.at()));
        }
        var facts = new ArrayList<String>();
        facts.add(moments.date(entry.at()) + " " + moments.secondOf(entry.at()));
        if (!entry.location().isEmpty()) {
            facts.add(messages.text("activity.on", entry.location()));
        }
        var author = messages.text(EntryTexts.author(entry));
        if (!author.isEmpty()) {
            facts.add(messages.text("history.details.author", author));
        }
        Stream.of(entry.author().protocol(), entry.author().address())
                .filter(fact -> fact.length() > 1)
                .forEach(facts::add);
        return String.join(" · ", facts);
    }

    private Node values(RecordedEntry entry) {
        var grid = Widgets.divided(new GridPane(16, 6), Collections.nCopies(3, 100 / 3.0));
        for (var column : new String[] {"key", "before", "after"}) {
            grid.addRow(0, label(messages.text("history.details." + column), "history-heading"));
        }
        for (var change : entry.changes()) {
            int row = grid.getRowCount();
            var key = messages.text(FieldTexts.key(change.key()));
            grid.add(Widgets.uncut(key, "history-sentence"), 0, row);
            if (change.hidden()) {
                var hidden = Widgets.uncut(messages.text("history.details.hidden"), "quiet-text");
                grid.add(hidden, 1, row, 2, 1);
            } else {
                grid.add(value(change.key(), change.before()), 1, row);
                grid.add(value(change.key(), change.after()), 2, row);
            }
        }
        return grid;
    }

    private Node value(String key, String value) {
        return Widgets.uncut(
                messages.text(FieldTexts.value(key, value)),
                value.isEmpty() ? "quiet-text" : "history-sentence");
    }
}
