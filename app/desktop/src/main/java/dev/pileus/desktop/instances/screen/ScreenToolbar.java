package dev.pileus.desktop.instances.screen;

import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.spice.GuestLayout;
import dev.pileus.model.instances.spice.Keystroke;
import dev.pileus.model.instances.spice.ScanCodes;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.Clipboard;
import javafx.scene.layout.FlowPane;
import javafx.util.Duration;

/// The controls above the guest's picture, and the line of hints and warnings below it.
final class ScreenToolbar {
    private static final String SECTION = "guestLayout";

    /// The most characters that are pasted without a warning; one line is easily checked.
    private static final int SHORT_TEXT = 80;

    private final Messages messages;
    private final FlowPane bar = new FlowPane(8, 6);
    private final Button attention;
    private final Button paste;
    private final MenuButton keys = new MenuButton();
    private final ComboBox<GuestLayout> layout = new ComboBox<>();
    private final CheckBox actualSize = new CheckBox();
    private final Label status = Widgets.wrapped("", "screen-status");
    private final PauseTransition warningShown = new PauseTransition(Duration.seconds(15));
    private final Runnable refocus;
    private Optional<ScreenKeyboard> keyboard = Optional.empty();
    private Optional<Phrase> warning = Optional.empty();
    private String hint = "";
    private String announced = "";

    /// Creates the controls.
    ///
    /// @param refocus gives the focus back to the picture, so that the next Enter or Space does not
    ///   press a button again
    ScreenToolbar(Messages messages, Settings settings, Runnable refocus) {
        this.messages = messages;
        this.refocus = refocus;
        attention =
                Widgets.button(
                        "screen-ctrl-alt-del", "Ctrl+Alt+Del", () -> send(Keystroke.CTRL_ALT_DEL));
        paste =
                Widgets.button(
                        "screen-paste",
                        messages.text("screen.paste"),
                        () -> keyboard.ifPresent(this::togglePaste));
        // The focus may fall to the first button, which therefore must not restart the guest.
        bar.getChildren().addAll(keys, attention, paste, layout, actualSize);
        bar.getStyleClass().add("screen-tools");
        status.setId("screen-status");
        keys.setId("screen-keys");
        keys.getStyleClass().add("flat");
        keys.setText(messages.text("screen.keys"));
        actualSize.setId("screen-actual-size");
        actualSize.setText(messages.text("screen.actualSize"));
        warningShown.setOnFinished(_ -> clearWarning());
        offerLayouts(settings);
        attach(Optional.empty());
    }

    private void offerLayouts(Settings settings) {
        layout.setId("screen-layout");
        layout.getItems().addAll(GuestLayout.values());
        Widgets.setTitles(
                layout, item -> messages.text(Phrase.of("screen.guestLayout", item.title())));
        layout.setTooltip(new Tooltip(messages.text("screen.guestLayout.help")));
        layout.setValue(settings.read(SECTION, GuestLayout.class, GuestLayout.US));
        layout.valueProperty().subscribe((_, chosen) -> settings.write(SECTION, chosen));
        layout.valueProperty().subscribe(this::offerKeys);
    }

    /// Lists the keys that the local system would take for itself.
    private void offerKeys(GuestLayout chosen) {
        keys.getItems().clear();
        for (int number = 1; number <= 7; number++) {
            offer(
                    "Ctrl+Alt+F" + number,
                    ScanCodes.function(number),
                    ScanCodes.CONTROL,
                    ScanCodes.ALT);
        }
        offer("Alt+Tab", ScanCodes.TAB, ScanCodes.ALT);
        offer("Alt+F4", ScanCodes.function(4), ScanCodes.ALT);
        offer("Super", ScanCodes.SUPER);
        offer("Print Screen", ScanCodes.PRINT_SCREEN);
        if (chosen == GuestLayout.JAPANESE) {
            offer(messages.text("screen.key.zenkaku"), ScanCodes.ZENKAKU_HANKAKU);
            offer(messages.text("screen.key.henkan"), ScanCodes.HENKAN);
            offer(messages.text("screen.key.muhenkan"), ScanCodes.MUHENKAN);
            offer(messages.text("screen.key.kana"), ScanCodes.KANA);
        }
    }

    private void offer(String name, int key, Integer... modifiers) {
        keys.getItems().add(Widgets.item(name, () -> send(Keystroke.of(key, modifiers))));
    }

    private void send(Keystroke stroke) {
        keyboard.ifPresent(target -> {
            target.stopPasting();
            target.type(stroke);
        });
        refocus.run();
    }

    private void togglePaste(ScreenKeyboard target) {
        refocus.run();
        if (target.isPasting()) {
            target.stopPasting();
            return;
        }
        var text = Clipboard.getSystemClipboard().getString();
        if (text == null || text.isEmpty()) {
            warn(Phrase.of("screen.paste.empty"));
        } else if (text.length() > SHORT_TEXT && !text.equals(announced)) {
            // SPICE acknowledges no key, and a stalled guest's keyboard drops what it cannot
            // buffer.
            announced = text;
            warn(Phrase.of("screen.paste.inexact", text.length()));
        } else {
            announced = "";
            target.paste(text);
        }
    }

    FlowPane bar() {
        return bar;
    }

    Node status() {
        return status;
    }

    ObservableValue<Boolean> actualSize() {
        return actualSize.selectedProperty();
    }

    GuestLayout guestLayout() {
        return layout.getValue();
    }

    /// Directs the buttons to a keyboard, or disables them.
    void attach(Optional<ScreenKeyboard> target) {
        keyboard = target;
        List.<Node>of(keys, attention, paste).forEach(node -> node.setDisable(target.isEmpty()));
    }

    void takeFocus() {
        (keys.isDisabled() ? actualSize : keys).requestFocus();
    }

    void showPasting(boolean pasting) {
        paste.setText(messages.text(pasting ? "screen.paste.stop" : "screen.paste"));
    }

    void showHint(String text) {
        hint = text;
        showStatus();
    }

    /// Shows a warning in place of the hint for a while, also if the user types on.
    void warn(Phrase text) {
        warning = Optional.of(text);
        warningShown.playFromStart();
        showStatus();
    }

    void clearWarning() {
        warningShown.stop();
        warning = Optional.empty();
        showStatus();
    }

    private void showStatus() {
        status.setText(warning.map(messages::text).orElse(hint));
        status.pseudoClassStateChanged(PseudoClass.getPseudoClass("warning"), warning.isPresent());
    }
}
