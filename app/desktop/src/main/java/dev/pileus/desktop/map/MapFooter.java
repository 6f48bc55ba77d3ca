package dev.pileus.desktop.map;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.members.maintenance.MaintenanceProgress.Transit;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Line;

/// The line at the bottom of the map: a remark or the legend of the Raft view, and the controls
/// that change how the map is shown.
final class MapFooter extends HBox {
    private static final double HEIGHT = 28;

    private final Messages messages;
    private final HBox legend = Widgets.row(12);
    private final Label remark = new Label();
    private final Tooltip wholeRemark = Widgets.tooltip("");
    private final Label broken;
    private final ToggleButton whatIf;

    MapFooter(Messages messages, BooleanProperty previewsFailure) {
        super(4);
        this.messages = messages;
        getStyleClass().addAll("map-footer", "view-toolbar");
        setAlignment(Pos.CENTER_LEFT);
        setPrefHeight(HEIGHT);
        setMinHeight(USE_PREF_SIZE);
        broken = entry(messages.text("map.legend.silent"), EdgeLine.BROKEN);
        legend.setId("map-legend");
        legend.getChildren()
                .addAll(
                        entry(messages.text("map.legend.voter")),
                        entry(messages.text("map.legend.standby"), EdgeLine.STANDBY),
                        broken);
        remark.setId("map-remark");
        remark.setTooltip(wholeRemark);

        wholeRemark.textProperty().bind(remark.textProperty());
        whatIf = new ToggleButton(messages.text("inspector.fails"));
        whatIf.setId("map-what-if");
        whatIf.selectedProperty().bindBidirectional(previewsFailure);
        whatIf.managedProperty().bind(whatIf.visibleProperty());
        whatIf.setMinWidth(USE_PREF_SIZE);
        // Leaves the legend out where it does not fit.
        var whole = new HBox(legend);
        whole.setMinWidth(USE_PREF_SIZE);
        whole.setMaxWidth(USE_PREF_SIZE);
        var left = new StackPane(whole, remark);
        whole.visibleProperty().bind(left.widthProperty().greaterThan(whole.widthProperty()));
        left.setAlignment(Pos.CENTER_LEFT);
        left.setMinWidth(0);
        left.setPrefWidth(0);
        HBox.setHgrow(left, Priority.ALWAYS);
        getChildren().addAll(left, whatIf);
    }

    private static Label entry(String text, PseudoClass... states) {
        var line = new Line(0, 0, 20, 0);
        line.getStyleClass().add("edge");
        for (var state : states) {
            line.pseudoClassStateChanged(state, true);
        }
        return new Label(text, line);
    }

    /// Shows or hides the button that ends the preview of a failure.
    void showPreview(boolean previewing) {
        whatIf.setVisible(previewing);
    }

    /// Adds the button that shows and hides the time slider, before the zoom buttons.
    void offerSlider(BooleanProperty shown, Lifetime lifetime) {
        var slider = new ToggleButton(messages.text("timeline.slider"));
        slider.setId("map-slider");
        slider.setMinWidth(USE_PREF_SIZE);
        slider.setOnAction(_ -> shown.set(slider.isSelected()));
        lifetime.follow(shown, slider::setSelected);
        getChildren().add(getChildren().indexOf(whatIf) + 1, slider);
    }

    /// Returns what there is to say while no failure is marked; empty for nothing.
    ///
    /// @param copying the running copies, whose progress a card without rows cannot show
    String remarkOn(ClusterImage image, List<Transit> copying) {
        if (image.pending().contains(Part.INSTANCES)) {
            return messages.text("map.loading.instances");
        }
        if (whatIf.isSelected()) {
            return messages.text("map.whatIf.hint");
        }
        return image.unread().stream()
                .filter(one -> one.part() == Part.INSTANCES)
                .map(unread -> messages.text(LinkTexts.message(unread.trouble())))
                .map(reason -> messages.text("map.instances.outdated", reason))
                .findFirst()
                .orElseGet(() -> progress(copying));
    }

    private String progress(List<Transit> copying) {
        var copies =
                copying.stream()
                        .map(move ->
                                messages.text(
                                        "map.copy",
                                        move.instance().title(),
                                        move.to(),
                                        move.copied()))
                        .collect(Collectors.joining(" · "));
        return copies.isEmpty() ? "" : messages.text("map.copies", copies);
    }

    /// Shows the legend for the map's replication edges, or a remark.
    ///
    /// @param text replaces the legend unless it is empty
    void show(List<EdgeLine.Edge> edges, String text) {
        remark.setText(text);
        remark.setVisible(!text.isEmpty());
        legend.setVisible(text.isEmpty() && !edges.isEmpty());
        Widgets.show(broken, edges.stream().anyMatch(edge -> edge.to().card().isSilent()));
    }
}
