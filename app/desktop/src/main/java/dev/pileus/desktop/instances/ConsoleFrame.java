package dev.pileus.desktop.instances;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The layout of the console tab: a row with the choice of console, a message and its remedy, above
/// the console itself.
final class ConsoleFrame {
    private final Messages messages;
    private final HBox bar = Widgets.row(12);
    private final Label message = Widgets.wrapped("");
    private final Button remedy = new Button();
    private final StackPane content = new StackPane();
    private final VBox node = new VBox(8, bar, content);

    ConsoleFrame(Messages messages) {
        this.messages = messages;
        node.setId("instance-console");
        node.setPadding(new Insets(12, 24, 12, 24));
        message.setId("console-message");
        message.setMinHeight(Region.USE_PREF_SIZE);
        remedy.setMinWidth(Region.USE_PREF_SIZE);
        bar.getChildren().setAll(message, remedy);
        content.addEventHandler(KeyEvent.ANY, ConsoleFrame::keepFromPage);
        content.setMinSize(0, 0);
        content.setPrefSize(0, 0);
        VBox.setVgrow(content, Priority.ALWAYS);
    }

    /// Stops keys such as Delete, typed just after a session has ended, from acting on the
    /// instance.
    private static void keepFromPage(KeyEvent key) {
        if (key.getCode() != KeyCode.TAB && !key.isShortcutDown()) {
            key.consume();
        }
    }

    Region node() {
        return node;
    }

    /// Adds the switch between a machine's two consoles.
    void addSwitch(BooleanProperty graphical) {
        var segments = Widgets.styled(Widgets.row(0), "segments");
        segments.setMinWidth(Region.USE_PREF_SIZE);
        for (boolean value : List.of(true, false)) {
            var word = value ? "graphical" : "text";
            var button = new ToggleButton(messages.text("machines.console." + word));
            button.setId("console-" + word);
            button.getStyleClass().add(value ? "left-pill" : "right-pill");
            graphical.subscribe(chosen -> button.setSelected(chosen == value));
            button.setOnAction(_ -> {
                button.setSelected(true);
                graphical.set(value);
            });
            segments.getChildren().add(button);
        }
        bar.getChildren().addFirst(segments);
    }

    Button addViewerButton(Runnable open) {
        var button =
                Widgets.button(
                        "console-external", messages.text("machines.console.external"), open);
        button.setMinWidth(Region.USE_PREF_SIZE);
        bar.getChildren().addAll(Widgets.gap(), button);
        return button;
    }

    void say(Phrase text) {
        message.setText(messages.text(text));
        Widgets.show(remedy, false);
    }

    /// Shows a message with a button, whose id and text derive from `word`.
    void offer(Phrase text, String word, Runnable action) {
        say(text);
        remedy.setId("console-" + word);
        remedy.setText(messages.text("machines.console." + word));
        remedy.setOnAction(_ -> action.run());
        Widgets.show(remedy, true);
    }

    void show(Node... console) {
        if (content.isFocusWithin()) {
            // Keys that were meant for the guest must not press whichever button comes next.
            content.requestFocus();
        }
        content.getChildren().setAll(console);
    }

    void showScreenshot(Image screenshot, Runnable refresh) {
        var picture = new ImageView(screenshot);
        var link =
                Widgets.link("console-refresh", messages.text("machines.console.still"), refresh);
        picture.setId("console-screenshot");
        picture.setPreserveRatio(true);
        picture.fitWidthProperty()
                .bind(Bindings.min(screenshot.getWidth(), content.widthProperty()));
        picture.fitHeightProperty().bind(content.heightProperty().subtract(link.heightProperty()));
        var column = new VBox(picture, link);
        column.setAlignment(Pos.CENTER);
        show(column);
    }
}
