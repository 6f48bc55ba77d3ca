package dev.pileus.desktop.join.cloud;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Tone;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// A collapsible section with a title and a summary. Its content is built when it is first
/// expanded.
final class Section extends VBox {
    /// The maximum number of servers for which the per-server sections start expanded.
    static final int MOST_UNFOLDED = 5;

    private final Label summary = Widgets.label("", "field-note");
    private final Button toggle;
    private final Supplier<Node> content;
    private @Nullable Node drawn;

    Section(String id, String title, boolean unfolded, Supplier<Node> content) {
        this.content = content;
        toggle = Widgets.link(id, title, () -> unfold(drawn == null || !drawn.isVisible()));
        getStyleClass().add("cloud-section");
        HBox.setHgrow(summary, Priority.ALWAYS);
        getChildren().add(Widgets.row(12, toggle, summary));
        unfold(unfolded);
    }

    void summarize(String text, Tone tone) {
        summary.setText(text);
        ToneStyle.paint(summary, tone);
    }

    private void unfold(boolean wanted) {
        toggle.setGraphic(
                Icons.of(wanted ? MaterialDesignC.CHEVRON_DOWN : MaterialDesignC.CHEVRON_RIGHT));
        if (wanted && drawn == null) {
            drawn = content.get();
            getChildren().add(drawn);
        }
        if (drawn != null) {
            Widgets.show(drawn, wanted);
        }
    }
}
