package dev.pileus.desktop.repair.report;

import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.VBox;

/// The parts of a dialog that shows a long text, which cannot be edited.
final class TextCard {
    private static final double WIDTH = 960;
    private static final int ROWS = 24;

    private final Messages messages;
    private final TextArea area = Widgets.lines(ROWS);
    private final Label error = Widgets.paragraph("", "verdict", Tone.DANGER.styleClass());

    TextCard(Messages messages) {
        this.messages = messages;
        area.setId("report-text");
        area.setEditable(false);
        area.setWrapText(true);
        Widgets.show(error, false);
    }

    TextArea area() {
        return area;
    }

    void showError(Phrase text) {
        error.setText(messages.text(text));
        Widgets.show(error, true);
    }

    void hideError() {
        Widgets.show(error, false);
    }

    Node frame(Shell shell, Phrase heading, Phrase note, Button... actions) {
        var title = Widgets.label(messages.text(heading), "dialog-title");
        title.setLabelFor(area);
        var close =
                Widgets.button(
                        "report-close", messages.text("shell.problem.close"), shell::closeDialog);
        close.setCancelButton(true);
        return Widgets.dialog(
                new VBox(16, title, Widgets.paragraph(messages.text(note)), area, error),
                WIDTH,
                Stream.concat(Stream.of(close), Stream.of(actions)).toArray(Button[]::new));
    }
}
