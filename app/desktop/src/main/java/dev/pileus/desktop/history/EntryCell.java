package dev.pileus.desktop.history;

import static dev.pileus.desktop.theme.Widgets.label;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Renders one entry of the History view. A gap in the recording is drawn as a dashed band.
final class EntryCell extends ListCell<RecordedEntry> {
    private static final PseudoClass GAP = PseudoClass.getPseudoClass("gap");

    private final Messages messages;
    private final Label time = label("", "history-quiet");
    private final Region dot = new Region();
    private final Label title = label("", "history-sentence");
    private final Label summary = label("", "history-quiet");
    private final Label author = label("", "history-quiet");
    private final HBox line = new HBox(12, time, dot, title, summary, author);

    EntryCell(Messages messages) {
        this.messages = messages;
        getStyleClass().setAll("history-cell");
        dot.getStyleClass().add("dot");
        line.setAlignment(Pos.CENTER_LEFT);
        time.setMinWidth(104);
        time.setAlignment(Pos.CENTER_RIGHT);
        summary.setMinWidth(0);
        summary.setPrefWidth(0);
        Widgets.stretch(summary);
        author.setMinWidth(Region.USE_PREF_SIZE);
        setPrefWidth(0);
    }

    @Override
    protected void updateItem(@Nullable RecordedEntry entry, boolean empty) {
        super.updateItem(entry, empty);
        boolean gap = entry != null && entry.content() instanceof RecordedEntry.Gap;
        pseudoClassStateChanged(GAP, gap);
        if (entry == null || empty) {
            setGraphic(null);
            setAccessibleText(null);
            return;
        }
        var moments = messages.moments();
        boolean today = moments.date(entry.at()).equals(moments.date(moments.now()));
        time.setText(today ? moments.secondOf(entry.at()) : moments.full(entry.at()));
        dot.setVisible(!gap);
        ToneStyle.paint(dot, entry.tone() == Tone.NEUTRAL ? Tone.ACCENT : entry.tone());
        ToneStyle.paint(title, entry.tone());
        title.setText(messages.text(EntryTexts.title(entry)));
        summary.setText(messages.text(EntryTexts.summary(entry)).replace('\n', ' '));
        var name = messages.text(EntryTexts.author(entry));
        author.setText(name.length() > 24 ? name.substring(0, 23) + "…" : name);
        setAccessibleText(
                String.join(" ", time.getText(), title.getText(), summary.getText(), name));
        setGraphic(line);
    }
}
