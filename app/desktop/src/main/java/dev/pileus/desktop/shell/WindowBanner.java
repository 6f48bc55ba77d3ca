package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.layout.HBox;

/// Shows a notice across the top of the window. It cannot be dismissed, and dialogs do not cover
/// it.
final class WindowBanner extends HBox {
    WindowBanner(
            ObservableValue<Optional<WindowNotice>> notice, Messages messages, Lifetime lifetime) {
        super(8);
        setId("banner");
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("notice");
        lifetime.follow(
                notice,
                now -> {
                    Widgets.show(this, now.isPresent());
                    getChildren().clear();
                    now.ifPresent(one -> draw(one, messages));
                });
    }

    private void draw(WindowNotice notice, Messages messages) {
        ToneStyle.paint(this, notice.tone());
        var text = Widgets.wrapped(messages.text(notice.text()));
        Widgets.stretch(text);
        getChildren().add(text);
        for (var choice : notice.choices()) {
            var button =
                    Widgets.button("banner-choice", messages.text(choice.title()), choice.run());
            button.setMinWidth(USE_PREF_SIZE);
            getChildren().add(button);
        }
    }
}
