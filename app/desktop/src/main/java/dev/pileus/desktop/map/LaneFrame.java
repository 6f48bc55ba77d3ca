package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MemberCard.Detail;
import dev.pileus.model.plan.FailureImpact;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.transform.Scale;

/// The frame and heading of a lane.
final class LaneFrame extends Pane {
    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");
    private static final PseudoClass NEEDED = PseudoClass.getPseudoClass("needed");
    private static final double PADDING = 16;

    /// The height in screen pixels reserved for the title above a lane while members are drawn as
    /// marks.
    static final double CAPTION_HEIGHT = 16;

    /// The on-screen size of that title, as a fraction of its normal size.
    private static final double CAPTION_SCALE = 0.72;

    private final String name;
    private final Label title;
    private final Label summary = new Label();
    private final Tooltip impact = new Tooltip();
    private final Scale magnification = new Scale();
    private String usual = "";

    LaneFrame(String name) {
        this.name = name;
        title = new Label(name);
        title.getStyleClass().add("lane-title");
        summary.getStyleClass().add("lane-summary");
        title.getTransforms().add(magnification);
        setManaged(false);
        getStyleClass().add("lane");
        getChildren().addAll(title, summary);
    }

    String name() {
        return name;
    }

    void show(MapLayout.Lane lane, CardTexts texts) {
        usual = texts.lane(lane);
        summary.setText(usual);
        boolean needed = lane.impact().filter(FailureImpact::stopsDatabase).isPresent();
        title.setText(needed ? "▲ " + name : name);
        pseudoClassStateChanged(NEEDED, needed);
        impact.setText(texts.impact(lane));
        title.setTooltip(lane.impact().isPresent() ? impact : null);
        var bounds = lane.bounds();
        resizeRelocate(bounds.getMinX(), bounds.getMinY(), bounds.getWidth(), bounds.getHeight());
        requestLayout();
    }

    /// Sets whether the lane is the drop target. If so, a non-empty sentence on the drop's effect
    /// replaces the summary.
    void mark(boolean target, String sentence) {
        pseudoClassStateChanged(TARGET, target);
        summary.setText(target && !sentence.isEmpty() ? sentence : usual);
        requestLayout();
    }

    /// Keeps the title readable when the map is too small for cards.
    void zoomTo(double zoom) {
        boolean far = Detail.at(zoom) == Detail.MARK;
        double scale = far ? CAPTION_SCALE / zoom : 1;
        if (scale != magnification.getX()) {
            magnification.setX(scale);
            magnification.setY(scale);
            summary.setVisible(!far);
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
        var right = Math.min(summary.prefWidth(-1), getWidth() * 0.7);
        var left = getWidth() - 2 * PADDING - right - 8;
        title.resizeRelocate(PADDING, 12, left, title.prefHeight(-1));
        summary.resizeRelocate(getWidth() - PADDING - right, 13, right, summary.prefHeight(-1));
    }
}
