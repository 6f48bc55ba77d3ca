package dev.pileus.desktop.change;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.ShownRemarks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Draws a [Remark] as a coloured box.
public final class RemarkBox {
    private RemarkBox() {}

    /// Draws one box for each tone, since one cause often gives many remarks. The first remark of a
    /// tone is its headline, and the others follow as a list.
    public static List<Node> byTone(List<Remark> remarks, Messages messages) {
        return ShownRemarks.of(remarks, messages).stream()
                .collect(
                        Collectors.groupingBy(
                                Remark::tone, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(alike -> list(alike, messages))
                .toList();
    }

    private static Node list(List<Remark> remarks, Messages messages) {
        var box = box(remarks.getFirst(), messages);
        // Uses one label, since a node for each of 1,000 members would take seconds to draw.
        var rest =
                remarks.stream()
                        .skip(1)
                        .map(one -> "• " + messages.text(one.sentences()))
                        .collect(Collectors.joining("\n"));
        if (!rest.isEmpty()) {
            box.getChildren().add(Widgets.uncut(rest, "detail", "further"));
        }
        return box;
    }

    public static Node of(Remark remark, Messages messages) {
        return box(remark, messages);
    }

    private static VBox box(Remark remark, Messages messages) {
        var box = new VBox(Widgets.uncut(messages.text(remark.headline()), "headline"));
        box.getStyleClass().addAll("verdict", remark.tone().styleClass());
        var more = messages.text(ErrorTexts.reason(remark.detail()));
        if (!more.isEmpty()) {
            box.getChildren().add(Widgets.uncut(more, "detail"));
        }
        var request = ErrorTexts.request(remark.detail());
        if (!request.isEmpty()) {
            box.getChildren().add(Widgets.uncut(request, "request"));
        }
        return box;
    }
}
