package dev.pileus.desktop.join.cloud;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.ShellWindow;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CheckList;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Factories for the labels, fields and rows shared by the pages of the wizard that builds a
/// cluster.
final class CloudNodes {
    private CloudNodes() {}

    /// Returns the root node of a wizard page, styled with `cloud.css`.
    static Node page(Form form, String id) {
        var page = form.id(id).node();
        page.getStylesheets().add(Widgets.styleSheet("/css/cloud.css"));
        page.getStyleClass().add("cloud");
        return page;
    }

    /// Joins names into a node ID that is valid in a CSS selector, such as
    /// `cloud-use-srv-a-sdb-ceph`.
    static String id(String... parts) {
        return String.join("-", parts).replace("/dev/", "").replaceAll("[^\\w-]", "-");
    }

    /// Creates a small label for a remark, coloured by its severity.
    static Label note(Messages messages, Remark remark) {
        var label = Widgets.paragraph(messages.text(remark.sentences()), "field-note");
        ToneStyle.paint(label, remark.tone());
        return label;
    }

    static Node box(Messages messages, Remark remark) {
        var box = new VBox(Widgets.paragraph(messages.text(remark.headline()), "verdict-title"));
        var detail = messages.text(remark.detail());
        if (!detail.isEmpty()) {
            box.getChildren().add(Widgets.paragraph(detail, "verdict-advice"));
        }
        box.getStyleClass().addAll("verdict", remark.tone().styleClass());
        return box;
    }

    /// Creates the heading of a column, in capitals if it is English.
    static HBox heading(Messages messages, double width, Phrase text) {
        return column(
                width, Widgets.label(messages.text(text).toUpperCase(Locale.ROOT), "caption"));
    }

    /// Creates a check box whose callback runs only when the user toggles it, not when code sets
    /// it.
    static CheckBox tick(String id, String text, boolean ticked, Consumer<Boolean> changed) {
        var box = new CheckBox(text);
        box.setId(id);
        box.setMnemonicParsing(false);
        box.setSelected(ticked);
        box.setOnAction(_ -> changed.accept(box.isSelected()));
        return box;
    }

    static TextField field(String id, String title, String text, Consumer<String> changed) {
        var field = new TextField(text);
        field.setId(id);
        field.setAccessibleText(title);
        field.textProperty().addListener((_, _, now) -> changed.accept(now.strip()));
        return field;
    }

    /// Creates a drop-down list; the chosen value is added to it if it is missing.
    static <T> ComboBox<T> select(
            String id, T chosen, List<T> offered, Function<T, String> title, Consumer<T> changed) {
        var box = new ComboBox<T>();
        box.setId(id);
        box.getItems()
                .setAll(Stream.concat(offered.stream(), Stream.of(chosen)).distinct().toList());
        Widgets.setTitles(box, title);
        box.setValue(chosen);
        box.valueProperty().addListener((_, _, now) -> changed.accept(now));
        return box;
    }

    /// Wraps nodes as a table column. Rows whose columns have the same widths line up.
    static HBox column(double width, Node... content) {
        return Widgets.column(width, 8, content);
    }

    /// Wraps content in a pane that is as high as the content, up to a limit in pixels.
    static ScrollPane scrolling(Region content, double limit) {
        var scroll = ShellWindow.DialogScroll.around(content);
        scroll.setFocusTraversable(false);
        scroll.setMaxHeight(limit);
        return scroll;
    }

    /// Keeps a table's header as wide as its rows, which shrink when a scroll bar appears.
    static void alignWith(Region rows, Region head) {
        // Defers the resize: JavaFX ignores sizes that are set during a layout pass.
        rows.widthProperty()
                .subscribe(
                        (_, width) -> FxThread.later(() -> head.setMaxWidth(width.doubleValue())));
    }

    static Node mark(Tone tone) {
        var mark =
                switch (tone) {
                    case NEUTRAL -> CheckList.Mark.OPEN;
                    case ACCENT -> CheckList.Mark.RUNNING;
                    case OK -> CheckList.Mark.DONE;
                    case CAUTION -> CheckList.Mark.DOUBTFUL;
                    case DANGER -> CheckList.Mark.FAILED;
                };
        return mark.draw();
    }
}
