package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.transform.Scale;

/// The frame and heading of a lane, the column of the cluster map that holds the members of one
/// failure domain or group.
final class LaneFrame extends Pane {
    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");
    private static final PseudoClass SILENT = PseudoClass.getPseudoClass("silent");
    private static final PseudoClass FAR = PseudoClass.getPseudoClass("far");
    private static final double PADDING = 14;

    /// The height in screen pixels reserved for the title above a map lane at the lowest zoom,
    /// where members are drawn as dots.
    static final double CAPTION_HEIGHT = 16;

    /// The on-screen size of a lane's title at the lowest zoom, as a fraction of its normal size.
    private static final double CAPTION_SCALE = 0.72;

    /// The minimum on-screen size of a map lane's heading when zooming out, as a fraction of its
    /// normal size.
    private static final double READABLE = 0.92;

    /// The maximum factor by which a map lane's heading is enlarged, so that it still fits above
    /// the member cards.
    private static final double MOST_SCALE = 2.2;

    private static final double HEADING_MIDDLE = 21;

    private final String name;
    private final Label title;
    private final Label summary = new Label();
    private final Scale magnification = new Scale();
    private String usual = "";

    LaneFrame(String name) {
        this.name = name;
        title = new Label(name);
        title.getStyleClass().add("lane-title");
        summary.getStyleClass().add("lane-summary");
        title.getTransforms().add(magnification);
        summary.getTransforms().add(magnification);
        setManaged(false);
        getStyleClass().add("lane");
        getChildren().addAll(title, summary);
    }

    String name() {
        return name;
    }

    void show(MapLayout.Lane lane, double height, CardTexts texts, CardFacts facts) {
        usual = texts.lane(lane);
        summary.setText(usual);
        boolean silent = lane.silent() > 0;
        title.setText(silent ? "▲ " + name : name);
        pseudoClassStateChanged(SILENT, silent);
        title.setOnMouseEntered(_ ->
                title.setTooltip(
                        lane.impact().map(_ -> Widgets.tooltip(facts.impact(lane))).orElse(null)));
        var bounds = lane.bounds();
        resizeRelocate(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), height);
        requestLayout();
    }

    /// Sets whether the lane is the drop target. If so, a non-empty sentence on the drop's effect
    /// replaces the summary.
    void mark(boolean target, String sentence) {
        pseudoClassStateChanged(TARGET, target);
        summary.setText(target && !sentence.isEmpty() ? sentence : usual);
        requestLayout();
    }

    /// Keeps the heading readable at a low zoom. Its size changes in steps, which saves layouts.
    void zoomTo(double zoom) {
        boolean far = Detail.at(zoom) == Detail.MARK;
        double scale =
                far
                        ? CAPTION_SCALE / zoom
                        : Math.clamp(Math.round(10 * READABLE / zoom) / 10.0, 1, MOST_SCALE);
        if (scale != magnification.getX()) {
            magnification.setX(scale);
            magnification.setY(scale);
            summary.setVisible(!far);
            pseudoClassStateChanged(FAR, far);
            requestLayout();
        }
    }

    @Override
    protected void layoutChildren() {
        if (!summary.isVisible()) {
            double scale = magnification.getX();
            double height = title.prefHeight(-1);
            title.resizeRelocate(0, -height * scale, getWidth() / scale, height);
            return;
        }
        double scale = magnification.getX();
        var room = (getWidth() - 2 * PADDING) / scale;
        var left =
                Math.min(title.prefWidth(-1), Math.max(room / 2, room - summary.prefWidth(-1) - 8));
        var right = Math.min(summary.prefWidth(-1), room - left - 8);
        place(title, PADDING, left);
        place(summary, getWidth() - PADDING - right * scale, right);
    }

    private void place(Label label, double x, double width) {
        var height = label.prefHeight(-1);
        label.resizeRelocate(x, HEADING_MIDDLE - height * magnification.getY() / 2, width, height);
    }
}
