package dev.pileus.desktop.theme;

import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextArea;
import javafx.scene.control.Tooltip;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/// The small nodes that pages of several features share.
public final class Widgets {
    private Widgets() {}

    public static Label label(String text, String... styleClasses) {
        return styled(new Label(text), styleClasses);
    }

    /// Creates a label that wraps.
    public static Label wrapped(String text, String... styleClasses) {
        var label = label(text, styleClasses);
        label.setWrapText(true);
        return label;
    }

    /// Creates a label that wraps and is never cut off.
    public static Label uncut(String text, String... styleClasses) {
        var label = wrapped(text, styleClasses);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /// Creates a label that wraps, is never cut off and takes the full width.
    public static Label paragraph(String text, String... styleClasses) {
        var label = uncut(text, styleClasses);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    /// Creates a button with mnemonic parsing off, so that an underscore in its title is displayed.
    public static Button button(String id, String text, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.setMnemonicParsing(false);
        button.setOnAction(_ -> action.run());
        return button;
    }

    /// Creates a button that looks like a link and is never shortened.
    public static Button link(String id, String text, Runnable action) {
        var link = styled(button(id, text, action), "link");
        link.setMinWidth(Region.USE_PREF_SIZE);
        return link;
    }

    /// Creates a menu item with mnemonic parsing off, so that an underscore is displayed.
    public static MenuItem item(String id, String text, Runnable action) {
        var item = item(text, action);
        item.setId(id);
        return item;
    }

    public static MenuItem item(String text, Runnable action) {
        var item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    /// Creates a tooltip that wraps.
    public static Tooltip tooltip(String text) {
        var tooltip = new Tooltip(text);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(420);
        return tooltip;
    }

    /// Creates a monospaced text area in which Tab moves the focus.
    public static TextArea lines(int rows) {
        var area = styled(new TextArea(), "mono");
        area.setPrefRowCount(rows);
        area.addEventFilter(
                KeyEvent.KEY_PRESSED,
                key -> {
                    if (key.getCode() == KeyCode.TAB && !key.isShiftDown()) {
                        key.consume();
                        area.requestFocusTraversal(TraversalDirection.NEXT);
                    }
                });
        return area;
    }

    /// Wraps content in a scroll pane whose width it takes.
    public static ScrollPane scrolled(Node content, String... styleClasses) {
        var scroll = styled(new ScrollPane(content), styleClasses);
        scroll.setFitToWidth(true);
        return scroll;
    }

    /// Gives a grid one column for each share of its width, in percent, and returns it.
    public static GridPane divided(GridPane grid, List<? extends Number> percents) {
        for (var percent : percents) {
            var column = new ColumnConstraints();
            column.setPercentWidth(percent.doubleValue());
            grid.getColumnConstraints().add(column);
        }
        return grid;
    }

    public static Region dot(Tone tone) {
        return styled(new Region(), "dot", tone.styleClass());
    }

    public static HBox row(double spacing, Node... nodes) {
        var row = new HBox(spacing, nodes);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /// Lets a node take the spare width of its row.
    public static void stretch(Region node) {
        node.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(node, Priority.ALWAYS);
    }

    /// Styles `card` as a dialog, and appends its footer. A child that scrolls takes the spare
    /// height.
    public static VBox dialog(VBox card, double width, Button... buttons) {
        card.getChildren().stream()
                .filter(child -> child instanceof ScrollPane || child instanceof TextArea)
                .forEach(body -> VBox.setVgrow(body, Priority.ALWAYS));
        card.getChildren().add(styled(new HBox(buttons), "dialog-footer"));
        card.setMaxSize(width, Region.USE_PREF_SIZE);
        return styled(card, "dialog-card");
    }

    public static Region gap() {
        var gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }

    /// Wraps nodes as a table column. Rows whose columns have the same widths line up.
    public static HBox column(double width, double spacing, Node... content) {
        var column = row(spacing, content);
        column.setMinWidth(0);
        column.setPrefWidth(width);
        HBox.setHgrow(column, Priority.ALWAYS);
        return column;
    }

    /// Sets how a drop-down list that is not editable shows its values.
    public static <T> void setTitles(ComboBox<T> box, Function<T, String> title) {
        box.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable T value) {
                        return value == null ? "" : title.apply(value);
                    }

                    @Override
                    public T fromString(String text) {
                        return box.getValue();
                    }
                });
    }

    /// Shows a node, or takes it away without leaving a gap.
    public static void show(Node node, boolean shown) {
        node.setVisible(shown);
        node.setManaged(shown);
    }

    /// Adds style classes to a node, and returns it.
    public static <N extends Node> N styled(N node, String... styleClasses) {
        node.getStyleClass().addAll(styleClasses);
        return node;
    }

    public static void copyToClipboard(String text) {
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
    }

    /// Returns the URL of a style sheet such as `/css/plan.css`.
    public static String styleSheet(String resource) {
        return Objects.requireNonNull(Widgets.class.getResource(resource), resource)
                .toExternalForm();
    }
}
