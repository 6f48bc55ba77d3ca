package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Polygon;
import javafx.scene.shape.Polyline;

/// A line of a member's card with a label, a curve or a bar, and a figure.
final class Gauge extends Pane {
    private static final double LABEL_WIDTH = 64;
    private static final double FIGURE_WIDTH = 128;
    private static final double BAR_HEIGHT = 10;
    private static final double CURVE_HEIGHT = 18;

    private final Label label;
    private final Label figure = Widgets.label("", "gauge-figure");
    private final Region track = Widgets.styled(new Region(), "load-track");
    private final Region changing = Widgets.styled(new Region(), "load-fill", "changing");
    private final Region fill = Widgets.styled(new Region(), "load-fill");
    private final Polygon area = Widgets.styled(new Polygon(), "gauge-area");
    private final Polyline curve = Widgets.styled(new Polyline(), "gauge-curve");
    private Reading reading = new Reading("", -1, -1, List.of());

    /// What a gauge shows. Shares are 1 when full, and negative while unknown.
    ///
    /// @param after the share after the proposed moves
    /// @param curve the recent shares, oldest first; empty for a bar
    record Reading(String figure, double share, double after, List<Double> curve) {
        static Reading unknown(Messages messages) {
            return new Reading(messages.text("map.unknown"), -1, -1, List.of());
        }
    }

    Gauge(String title) {
        label = Widgets.label(title, "gauge-label");
        getStyleClass().add("gauge");
        curve.setManaged(false);
        area.setManaged(false);
        getChildren().addAll(label, track, changing, fill, area, curve, figure);
        figure.setOnMouseEntered(_ -> installTooltip());
    }

    /// Sets the tooltip of the figure; empty for none.
    void explain(String text) {
        figure.setAccessibleHelp(text);
    }

    /// Creates the tooltip on hover, since each is a window with its own scene.
    private void installTooltip() {
        var text = figure.getAccessibleHelp();
        if (text == null || text.isEmpty()) {
            figure.setTooltip(null);
        } else if (figure.getTooltip() == null) {
            figure.setTooltip(Widgets.tooltip(""));
            figure.getTooltip().textProperty().bind(figure.accessibleHelpProperty());
        }
    }

    void show(Reading newReading) {
        if (!newReading.equals(reading)) {
            reading = newReading;
            figure.setText(reading.figure());
            ToneStyle.paint(
                    this, reading.share() < 0 ? Tone.NEUTRAL : LoadBar.tone(reading.after()));
            boolean isBar = reading.share() >= 0 && reading.curve().isEmpty();
            List.of(track, changing, fill).forEach(part -> part.setVisible(isBar));
            requestLayout();
        }
    }

    @Override
    protected void layoutChildren() {
        double middle = getHeight() / 2;
        double figureWidth = figure.prefWidth(-1);
        CardList.place(label, 0, middle, LABEL_WIDTH);
        CardList.place(figure, getWidth() - figureWidth, middle, figureWidth);
        double length = getWidth() - LABEL_WIDTH - Math.max(FIGURE_WIDTH, figureWidth + 8);
        bar(track, 1, length);
        bar(changing, Math.max(reading.share(), reading.after()), length);
        bar(fill, Math.min(reading.share(), reading.after()), length);
        var shares = reading.curve();
        double top = shares.isEmpty() ? 1 : Math.max(1, Collections.max(shares));
        double base = middle + CURVE_HEIGHT / 2;
        var points = new ArrayList<Double>();
        for (int i = 0; i < shares.size(); i++) {
            points.add(LABEL_WIDTH + length * i / (shares.size() - 1));
            points.add(base - CURVE_HEIGHT * shares.get(i) / top);
        }
        curve.getPoints().setAll(points);
        if (!points.isEmpty()) {
            points.addAll(List.of(LABEL_WIDTH + length, base, LABEL_WIDTH, base));
        }
        area.getPoints().setAll(points);
    }

    private void bar(Region part, double share, double length) {
        double width = share <= 0 ? 0 : Math.min(length, Math.max(BAR_HEIGHT, length * share));
        part.resizeRelocate(LABEL_WIDTH, (getHeight() - BAR_HEIGHT) / 2, width, BAR_HEIGHT);
    }
}
