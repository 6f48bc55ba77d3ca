package dev.pileus.desktop.shell;

import dev.pileus.base.PackagedText;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.GuidePage;
import dev.pileus.model.text.Messages;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// Draws the pages of the guide, and follows the links between them.
final class GuideView extends ScrollPane {
    static final String CONTENTS = "README.md";

    /// Matches a link to a page in the same folder, to one of its headings, or to one of this page.
    private static final Pattern IN_GUIDE = Pattern.compile("([^/#]+\\.md)?(#.+)?");

    private final Messages messages;
    private final Function<String, Optional<String>> files;
    private final VBox content = new VBox(12);
    private final Map<String, Node> headings = new HashMap<>();
    private String page = CONTENTS;

    /// Creates the view and shows a page.
    ///
    /// @param files reads a file such as `en/map.md`; empty if there is none
    GuideView(Messages messages, Function<String, Optional<String>> files, String first) {
        this.messages = messages;
        this.files = files;
        setContent(content);
        show(first);
    }

    /// Reads a file of the guide that is packaged with the console.
    static Optional<String> packaged(String file) {
        return PackagedText.find(GuideView.class, "/guide/" + file);
    }

    /// Opens the target of a link, such as `map.md`, `map.md#keys` or `#keys`.
    void show(String target) {
        var parts = target.split("#", 2);
        page = parts[0].isEmpty() ? page : parts[0];
        var text = read(page).orElseGet(() -> messages.text("shell.help.missing"));
        headings.clear();
        content.getChildren()
                .setAll(GuidePage.parse(text).blocks().stream().map(this::block).toList());
        setVvalue(0);
        var heading = parts.length > 1 ? headings.get(parts[1]) : null;
        if (heading != null) {
            applyCss();
            layout();
            // Comes from the end of the page, so that the heading stops at the top.
            setVvalue(1);
            FocusScroll.reveal(heading);
        }
    }

    private Optional<String> read(String page) {
        return files.apply(messages.language().code() + "/" + page);
    }

    private Node block(GuidePage.Block block) {
        return switch (block) {
            case GuidePage.Heading heading -> {
                var label = Widgets.label(heading.text(), "empty-title");
                headings.put(heading.anchor(), label);
                yield label;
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
        if (span.style() == GuidePage.Style.LINK && IN_GUIDE.matcher(span.target()).matches()) {
            var link = new Hyperlink(span.text());
            link.setId("guide-" + span.target().replace(".md", "").replace("#", "-"));
            link.setOnAction(_ -> show(span.target()));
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
