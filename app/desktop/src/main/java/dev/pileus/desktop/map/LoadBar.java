package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.model.text.Tone;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// A labelled bar that shows a member's load or memory usage. It turns amber when nearly full, and
/// red when demand exceeds capacity.
final class LoadBar extends Pane {

    private static final double NEARLY_FULL = 0.9;

    /// The minimum label width in pixels, which aligns bars with short labels. A longer label
    /// shortens its bar.
    private static final double LABEL_WIDTH = 24;

    private static final double GAP = 4;
    private static final double TRACK_HEIGHT = 8;

    private final Label label = new Label();
    private final Region track = new Region();
    private final Region fill = new Region();
    private double share;

    LoadBar() {
        getStyleClass().add("load-bar");
        label.getStyleClass().add("load-label");
        track.getStyleClass().add("load-track");
        fill.getStyleClass().add("load-fill");
        setPrefHeight(TRACK_HEIGHT);
        getChildren().addAll(label, track, fill);
    }

    /// Sets the bar's label, fill and colour.
    ///
    /// @param newShare 0 when idle, 1 when full, more when overloaded
    void show(String text, double newShare) {
        label.setText(text);
        ToneStyle.paint(this, tone(newShare));
        if (newShare != share) {
            share = newShare;
            requestLayout();
        }
    }

    static Tone tone(double share) {
        var high = share >= NEARLY_FULL ? Tone.CAUTION : Tone.ACCENT;
        return share > 1 ? Tone.DANGER : high;
    }

    @Override
    protected void layoutChildren() {
        var height = label.prefHeight(-1);
        var labelWidth = Math.max(LABEL_WIDTH, label.prefWidth(-1));
        label.resizeRelocate(0, (TRACK_HEIGHT - height) / 2, labelWidth, height);
        var left = labelWidth + GAP;
        var length = Math.max(TRACK_HEIGHT, getWidth() - left);
        track.resizeRelocate(left, 0, length, TRACK_HEIGHT);
        // The fill is at least as wide as it is high; a narrower one would look like a misshapen
        // dot.
        var width = share <= 0 ? 0 : Math.clamp(length * share, TRACK_HEIGHT, length);
        fill.resizeRelocate(left, 0, width, TRACK_HEIGHT);
    }
}
