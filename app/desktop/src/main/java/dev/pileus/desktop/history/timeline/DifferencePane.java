package dev.pileus.desktop.history.timeline;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.history.timeline.SliderState.Shown;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.timeline.MapChange;
import dev.pileus.model.history.timeline.MapDifference;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Replaces the inspector while the cluster map shows a past moment, and lists what has changed
/// since then.
record DifferencePane(SliderState state) implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var title = Widgets.uncut("", "timeline-title");
        var note = Widgets.uncut("", "timeline-note");
        var list = new ListView<MapChange>();
        list.setId("timeline-differences");
        list.setAccessibleText(messages.text("timeline.compare"));
        list.setCellFactory(_ -> new ChangeCell(messages));
        VBox.setVgrow(list, Priority.ALWAYS);
        Runnable update =
                () -> {
                    var shown = state.shown().getValue().filter(_ -> state.comparing.get());
                    var changes =
                            shown.flatMap(Shown::since)
                                    .map(MapDifference::changes)
                                    .orElse(List.of());
                    title.setText(
                            changes.isEmpty()
                                    ? messages.text("timeline.pane")
                                    : messages.text("timeline.pane.count", changes.size()));
                    note.setText(
                            changes.isEmpty()
                                    ? shown.map(Shown::words).map(messages::text).orElse("")
                                    : messages.text("timeline.pane.net"));
                    list.setVisible(!changes.isEmpty());
                    list.getItems().setAll(changes);
                };
        lifetime.follow(state.shown(), _ -> update.run());
        lifetime.follow(state.comparing, _ -> update.run());
        var pane = new VBox(title, note, list);
        pane.getStyleClass().add("differences");
        pane.getStylesheets().add(SliderBar.styleSheet());
        return pane;
    }

    private static final class ChangeCell extends ListCell<MapChange> {
        private final Messages messages;
        private final Region dot = new Region();

        ChangeCell(Messages messages) {
            this.messages = messages;
            dot.getStyleClass().add("slider-mark");
            dot.setMinSize(8, 8);
            dot.setMaxSize(8, 8);
            setWrapText(true);
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(MapChange change, boolean empty) {
            super.updateItem(change, empty);
            setText(empty ? null : messages.text(change.words()));
            setGraphic(empty ? null : dot);
            if (!empty) {
                ToneStyle.paint(dot, change.kind().tone());
            }
        }
    }
}
