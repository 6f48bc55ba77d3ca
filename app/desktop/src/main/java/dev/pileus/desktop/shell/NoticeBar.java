package dev.pileus.desktop.shell;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Messages;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Shows one notice on one line. The rest of a longer text, and a failed request, lie behind a
/// link.
final class NoticeBar extends HBox {
    private final Label text;
    private final Label request;
    private final Button unfold;
    private final String words;

    /// Creates the bar of a notice.
    ///
    /// @param showAll runs when the user asks for the whole text
    NoticeBar(WindowNotice notice, NoticeBoard board, Messages messages, Runnable showAll) {
        super(8);
        words = messages.text(ErrorTexts.reason(notice.text()));
        text = Widgets.label(words, "excerpt");
        text.setTooltip(Widgets.tooltip(words));
        request = Widgets.wrapped(ErrorTexts.request(notice.text()), "request");
        unfold = Widgets.link("notice-unfold", messages.text("shell.notice.unfold"), showAll);
        var lines = new VBox(text, request);
        lines.setAlignment(Pos.CENTER_LEFT);
        Widgets.stretch(lines);
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("notice");
        ToneStyle.paint(this, notice.tone());
        getChildren().addAll(lines, unfold);
        for (var choice : notice.choices()) {
            var button = new Button(messages.text(choice.title()));
            button.setMinWidth(USE_PREF_SIZE);
            button.setOnAction(_ -> {
                board.dismiss(notice);
                choice.run().run();
            });
            getChildren().add(button);
        }
        var dismissal = new Button("", Icons.of(MaterialDesignC.CLOSE));
        dismissal.getStyleClass().add("tool");
        dismissal.setAccessibleText(messages.text("shell.notice.dismiss"));
        dismissal.setOnAction(_ -> board.dismiss(notice));
        getChildren().add(dismissal);
    }

    /// Shows the whole notice, or one line with the link if something is left out at this width.
    void fit(double width, boolean whole) {
        boolean hasRequest = !request.getText().isEmpty();
        text.setWrapText(whole);
        text.setText(whole ? words : words.replace('\n', ' '));
        Widgets.show(request, whole && hasRequest);
        double link = unfold.isManaged() ? unfold.prefWidth(-1) + getSpacing() : 0;
        Widgets.show(unfold, !whole && (hasRequest || prefWidth(-1) - link > width));
    }
}
