package dev.pileus.desktop.views;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.layout.VBox;

/// Provides the placeholder of an empty table, and the warning above rows that may be stale.
final class TableHints {
    private static final int MOST_NAMED = 3;

    private final String name;
    private final TableDefinition<?> table;
    private final Messages messages;
    private final Runnable clearFilter;

    TableHints(String name, TableDefinition<?> table, Messages messages, Runnable clearFilter) {
        this.name = name;
        this.table = table;
        this.messages = messages;
        this.clearFilter = clearFilter;
    }

    /// Returns the node that explains why the table has no rows.
    Node placeholder(ClusterImage image, String filter) {
        if (!filter.isBlank()) {
            return nothingMatches(filter);
        }
        var trouble = trouble(image);
        if (trouble.isPresent()) {
            return page(messages.text("views.unread"), trouble.get());
        }
        if (table.doubt(image).isPresent()) {
            var wheel = new ProgressIndicator();
            wheel.setMaxSize(32, 32);
            var page =
                    new VBox(wheel, Widgets.wrapped(messages.text("views.reading"), "empty-title"));
            page.getStyleClass().add("empty");
            return page;
        }
        return page(
                messages.text("views." + name + ".none"),
                messages.text("views." + name + ".none.detail"));
    }

    /// Returns a warning that the rows may be stale; empty if they are current.
    ///
    /// @param empty whether there are no rows, in which case the placeholder shows the read error
    String caution(ClusterImage image, boolean empty) {
        var unread =
                trouble(image)
                        .filter(_ -> !empty)
                        .map(reason -> messages.text("views.stale", reason))
                        .stream();
        var silent =
                image.members().stream()
                        .filter(_ -> concernsMembers())
                        .flatMap(member -> States.silence(member).stream())
                        .map(messages::text)
                        .toList();
        var named = messages.text(Phrase.firstOf(silent, MOST_NAMED, "\n"));
        return Stream.concat(unread, Stream.of(named).filter(text -> !text.isEmpty()))
                .collect(Collectors.joining("\n"));
    }

    /// Returns whether the rows could not be refreshed, and so hold the last known values.
    boolean isStale(ClusterImage image) {
        return trouble(image).isPresent();
    }

    private boolean concernsMembers() {
        return table.part() == UnreadPart.Part.MEMBERS || table.part() == UnreadPart.Part.INSTANCES;
    }

    private Optional<String> trouble(ClusterImage image) {
        return table.doubt(image)
                .map(doubt -> doubt instanceof Doubt.Unread(var unread) ? unread.trouble() : null)
                .map(LinkTexts::ofRequest)
                .map(messages::text);
    }

    private Node nothingMatches(String filter) {
        var clear = new Button(messages.text("views.clear"));
        clear.setOnAction(_ -> clearFilter.run());
        var page =
                page(
                        messages.text("views.unmatched", filter.strip()),
                        messages.text("views.filter.hint"));
        page.getChildren().add(clear);
        return page;
    }

    private static VBox page(String title, String detail) {
        var text = Widgets.wrapped(detail, "empty-detail");
        var page = new VBox(Widgets.wrapped(title, "empty-title"), text);
        page.getStyleClass().add("empty");
        return page;
    }
}
