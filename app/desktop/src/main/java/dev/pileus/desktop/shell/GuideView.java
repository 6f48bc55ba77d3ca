package dev.pileus.desktop.shell;

import dev.pileus.base.PackagedText;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.GuidePage;
import dev.pileus.model.text.Messages;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// Draws the pages of the guide, and follows the links between them.
final class GuideView extends VBox {
    static final String CONTENTS = "README.md";

    private final Messages messages;
    private final Function<String, Optional<String>> files;
    private final Runnable turned;

    /// Creates the view and shows the guide's table of contents.
    ///
    /// @param files reads a file such as `en/map.md`; empty if there is none
    /// @param turned runs whenever a page was opened
    GuideView(Messages messages, Function<String, Optional<String>> files, Runnable turned) {
        super(12);
        this.messages = messages;
        this.files = files;
        this.turned = turned;
        show(CONTENTS);
    }

    /// Reads a file of the guide that is packaged with the console.
    static Optional<String> packaged(String file) {
        return PackagedText.find(GuideView.class, "/guide/" + file);
    }

    void show(String page) {
        var text = read(page).orElseGet(() -> messages.text("shell.help.missing"));
        getChildren().setAll(GuidePage.parse(text).blocks().stream().map(this::block).toList());
        turned.run();
    }

    private Optional<String> read(String page) {
        return files.apply(messages.language().code() + "/" + page);
    }

    private Node block(GuidePage.Block block) {
        return switch (block) {
            case GuidePage.Heading(var text) -> {
                var heading = Widgets.label(text, "empty-title");
                yield heading;
            }
            case GuidePage.Paragraph paragraph -> flow(paragraph);
            case GuidePage.Table(var rows) -> table(rows);
        };
    }

    private Node table(List<List<GuidePage.Paragraph>> rows) {
        var grid = new GridPane(16, 6);
        for (var row : rows) {
            grid.addRow(grid.getRowCount(), row.stream().map(this::flow).toArray(Node[]::new));
        }
        int columns = rows.getFirst().size();
        Widgets.divided(grid, Collections.nCopies(columns, 100.0 / columns));
        for (int index = 0; index < columns; index++) {
            grid.getChildren().get(index).getStyleClass().add("guide-titles");
        }
        return grid;
    }

    private Node flow(GuidePage.Paragraph paragraph) {
        return new TextFlow(paragraph.spans().stream().map(this::span).toArray(Node[]::new));
    }

    private Node span(GuidePage.Span span) {
        var page = span.target().split("#", 2)[0];
        if (span.style() == GuidePage.Style.LINK && page.endsWith(".md") && !page.contains("/")) {
            var link = new Hyperlink(span.text());
            link.setId("guide-" + page.replace(".md", ""));
            link.setOnAction(_ -> show(page));
            return link;
        }
        var text = new Text(span.text());
        text.getStyleClass().add("guide-text");
        switch (span.style()) {
            case STRONG -> text.getStyleClass().add("strong");
            case CODE -> text.getStyleClass().add("mono");
            case PLAIN, LINK -> {}
        }
        return text;
    }
}
