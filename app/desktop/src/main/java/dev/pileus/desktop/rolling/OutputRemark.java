package dev.pileus.desktop.rolling;

import static java.util.stream.Collectors.partitioningBy;

import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws a remark of a run. Quoted lines of its detail are a command's output, which a link shows.
final class OutputRemark {
    private static final String QUOTE = "> ";
    private static final int MOST_ROWS = 8;

    private OutputRemark() {}

    static Node of(Remark remark, Messages messages) {
        var lines =
                messages.text(remark.detail())
                        .lines()
                        .collect(partitioningBy(one -> one.startsWith(QUOTE)));
        var quoted = lines.getOrDefault(true, List.of());
        if (quoted.isEmpty()) {
            return RemarkBox.of(remark, messages);
        }
        var detail = Phrase.verbatim(String.join("\n", lines.getOrDefault(false, List.of())));
        var output =
                new TextArea(
                        String.join(
                                "\n",
                                quoted.stream()
                                        .map(one -> one.substring(QUOTE.length()))
                                        .toList()));
        output.setEditable(false);
        output.setAccessibleText(messages.text(remark.headline()));
        output.setPrefRowCount(Math.min(quoted.size() + 1, MOST_ROWS));
        output.setMinHeight(Region.USE_PREF_SIZE);
        output.getStyleClass().addAll("mono", "remark-output");
        var box =
                new VBox(
                        4,
                        RemarkBox.of(
                                new Remark(remark.tone(), remark.headline(), detail), messages));
        Runnable show =
                () -> {
                    box.getChildren().set(1, output);
                    output.requestFocus();
                };
        box.getChildren()
                .add(
                        Widgets.link(
                                "rolling-show-output", messages.text("rolling.showOutput"), show));
        return box;
    }
}
