package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The drop area that appears beside the maintenance tray while a member's card is dragged; a drop
/// removes the member from the cluster.
final class RemovalBin extends VBox {
    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");

    private final Label sentence = Widgets.wrapped("", "bin-sentence");
    private final Label quorum = Widgets.wrapped("", "bin-sentence", "toned");

    RemovalBin(Messages messages) {
        var title = Widgets.label(messages.text("map.bin"), "bin-title");
        getStyleClass().add("removal-bin");
        setId("removal-bin");
        getChildren().addAll(title, sentence, quorum);
        announce(null, false);
    }

    /// Shows the predicted effect of a drop; null means that nothing is being dragged, and hides
    /// the bin.
    ///
    /// @param over whether the pointer is over the bin
    void announce(@Nullable DragForecast forecast, boolean over) {
        Widgets.show(this, forecast != null);
        pseudoClassStateChanged(TARGET, over);
        if (forecast != null) {
            sentence.setText(forecast.sentence());
            quorum.setText(forecast.quorum());
            Widgets.show(quorum, !forecast.quorum().isEmpty());
            ToneStyle.paint(quorum, forecast.tone());
        }
    }
}
