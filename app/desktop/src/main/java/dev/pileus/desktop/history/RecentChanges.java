package dev.pileus.desktop.history;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.history.HistoryRecorder.Status;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows the newest history entries under a heading, with a link to the History view. It queries
/// the history only while it is part of a scene.
public final class RecentChanges implements Content {
    private static final int SHOWN = 4;

    /// How many of the newest entries are searched for changes.
    private static final int READ = 100;

    private final ClusterHistory history;
    private final ClusterHistory.Read<List<RecordedEntry>> newest;

    public RecentChanges(ClusterHistory history) {
        this.history = history;
        newest = store -> changes(store.find(HistoryQuery.ALL, READ));
    }

    /// Shows only the entries about one subject.
    public RecentChanges(ClusterHistory history, HistorySubject subject) {
        this.history = history;
        newest = store -> changes(store.about(subject, READ));
    }

    /// Leaves out the reads that servers report, such as the downloads of a backup.
    static List<RecordedEntry> changes(List<RecordedEntry> entries) {
        return entries.stream()
                .filter(entry ->
                        !(entry.content() instanceof RecordedEntry.Reported(var action)
                                && action.endsWith("-retrieved")))
                .limit(SHOWN)
                .toList();
    }

    static String styleSheet() {
        return Widgets.styleSheet("/css/history.css");
    }

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var rows = new GridPane(16, 12);
        var sentences = new ColumnConstraints(0, 0, Double.MAX_VALUE);
        sentences.setHgrow(Priority.ALWAYS);
        var authors = new ColumnConstraints(0, Region.USE_COMPUTED_SIZE, 180);
        authors.setHalignment(HPos.RIGHT);
        rows.getColumnConstraints().setAll(new ColumnConstraints(), sentences, authors);
        var root = new VBox(10, heading(messages), rows);
        root.setId("recent-changes");
        root.getStylesheets().add(styleSheet());
        say(rows, messages.text("history.loading"));
        var reader =
                history.<List<RecordedEntry>>reader(
                        lifetime,
                        entries -> show(rows, entries, messages),
                        fault -> say(rows, messages.text(fault)));
        Runnable read =
                () -> {
                    if (root.getScene() != null) {
                        reader.accept(newest);
                    }
                };
        lifetime.follow(history.revision(), _ -> read.run());
        lifetime.follow(root.sceneProperty(), _ -> read.run());
        return root;
    }

    private Node heading(Messages messages) {
        var title = Widgets.label(messages.text("history.recent"), "history-heading");
        Widgets.stretch(title);
        var link =
                Widgets.button(
                        "recent-history",
                        messages.text("history.title"),
                        () -> history.shell().views().show(View.Place.HISTORY));
        link.getStyleClass().addAll("link", "history-link");
        var heading = new HBox(title, link);
        heading.setAlignment(Pos.CENTER_LEFT);
        return heading;
    }

    private void show(GridPane rows, List<RecordedEntry> entries, Messages messages) {
        rows.getChildren().clear();
        var state = history.state().getValue();
        if (state.status() == Status.OFF) {
            say(rows, messages.text("history.off"));
        } else if (state.fault().isPresent()) {
            say(rows, messages.text(state.fault().get().text()));
        } else if (entries.isEmpty()) {
            say(rows, messages.text("history.empty"));
        }
        for (var entry : entries) {
            var time = Widgets.label(messages.text(new Phrase.Moment(entry.at())), "history-quiet");
            time.setMinWidth(Region.USE_PREF_SIZE);
            var gap = entry.content() instanceof RecordedEntry.Gap;
            var sentence =
                    Widgets.label(
                            messages.text(EntryTexts.sentence(entry)).replace('\n', ' '),
                            gap ? "quiet-text" : "history-sentence");
            Widgets.styled(sentence, "excerpt").setTooltip(Widgets.tooltip(sentence.getText()));
            ToneStyle.paint(sentence, entry.tone());
            var author = Widgets.label(messages.text(EntryTexts.author(entry)), "history-quiet");
            rows.addRow(rows.getRowCount(), time, sentence, author);
        }
    }

    private static void say(GridPane rows, String text) {
        var label = Widgets.wrapped(text, "quiet-text");
        rows.getChildren().clear();
        rows.add(label, 0, 0, 3, 1);
    }
}
