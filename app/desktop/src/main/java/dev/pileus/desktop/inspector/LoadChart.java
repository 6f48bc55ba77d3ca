package dev.pileus.desktop.inspector;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.MemberImage.LoadSample;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;
import javafx.scene.shape.LineTo;
import javafx.scene.shape.MoveTo;
import javafx.scene.shape.Path;

/// Draws a member's load as a bar, and its history as a line across the full width. A dashed line
/// marks the number of processors; above it, the bar and the line are red.
final class LoadChart {
    private static final double INSET = 6;

    /// The longest time between two connected samples. A round over 1,000 members takes 50 s.
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(90);

    /// The margin in pixels above the highest value, which holds the label of the scale.
    private static final double HEADROOM = 20;

    private final Pane pane;
    private final ProgressBar bar;
    private final Messages messages;
    private final Path line = new Path();
    private final Line full = new Line();
    private final Label peak = Widgets.label("", "load-scale");
    private final Label fullLabel = Widgets.label("", "load-scale");
    private final Label overload = Widgets.label("", "load-overload");
    private List<LoadSample> samples = List.of();
    private Instant now = Instant.EPOCH;
    private int processors;

    LoadChart(Pane pane, ProgressBar bar, Messages messages) {
        this.pane = pane;
        this.bar = bar;
        this.messages = messages;
        line.getStyleClass().add("load-line");
        full.getStyleClass().add("load-full");
        overload.setText(messages.text("inspector.load.over"));
        overload.layoutXProperty()
                .bind(pane.widthProperty().subtract(overload.widthProperty()).subtract(INSET));
        overload.setLayoutY(2);
        pane.getChildren().setAll(full, line, peak, fullLabel, overload);
        pane.widthProperty().addListener((_, _, _) -> draw());
        pane.heightProperty().addListener((_, _, _) -> draw());
    }

    /// Draws the samples, with a gap where the member was not measured.
    ///
    /// @param current newer than the last sample; if empty, the scale has no numbers
    /// @param now the time at the right edge
    void show(List<LoadSample> samples, Optional<MemberLoad> current, Instant now) {
        this.processors = current.map(MemberLoad::processors).orElse(0);
        this.samples = samples;
        this.now = now;
        double latest = processors == 0 ? 0 : current.orElseThrow().load().orElse(0) / processors;
        var tone = latest > 1 ? Tone.DANGER : Tone.ACCENT;
        bar.setProgress(Math.clamp(latest, 0, 1));
        ToneStyle.paint(bar, tone);
        ToneStyle.paint(line, tone);
        overload.setVisible(latest > 1);
        fullLabel.setText(scale(1));
        draw();
    }

    /// Formats a load per processor as the host's load average.
    private String scale(double share) {
        return processors > 0 ? messages.text("figures.load", share * processors) : "";
    }

    private void draw() {
        double width = pane.getWidth() - 2;
        double height = pane.getHeight() - HEADROOM - INSET;
        line.getElements().clear();
        if (width <= 0 || height <= 0 || samples.isEmpty()) {
            full.setVisible(false);
            return;
        }
        double top = Math.max(1, samples.stream().mapToDouble(LoadSample::load).max().orElse(1));
        var first = samples.getFirst().at();
        double span = Math.max(1, Duration.between(first, now).toMillis());
        for (var stretch : stretches(samples, now)) {
            for (var sample : stretch) {
                double passed = Duration.between(first, sample.at()).toMillis();
                double x = 1 + width * Math.clamp(passed / span, 0, 1);
                double y = level(sample, top, height);
                if (sample.equals(stretch.getFirst())) {
                    line.getElements().add(new MoveTo(x, y));
                }
                line.getElements().add(new LineTo(x, y));
            }
        }
        double level = HEADROOM + height * (1 - 1 / top);
        peak.setText(scale(top));
        peak.relocate(INSET, 2);
        // Hides the dashed line's label if it would overlap the label of the peak.
        fullLabel.setVisible(level >= 2 * HEADROOM);
        fullLabel.relocate(INSET, level - HEADROOM + 4);
        full.setVisible(true);
        full.setStartX(1);
        full.setEndX(1 + width);
        full.setStartY(level);
        full.setEndY(level);
    }

    /// Splits the samples where none was taken for a while, and extends the last one to `now` if it
    /// is recent.
    static List<List<LoadSample>> stretches(List<LoadSample> samples, Instant now) {
        var stretches = new ArrayList<List<LoadSample>>();
        var reach = Instant.MIN;
        for (var sample : samples) {
            if (sample.at().isAfter(reach)) {
                stretches.add(new ArrayList<>());
            }
            stretches.getLast().add(sample);
            reach = sample.at().plus(LONGEST_PAUSE);
        }
        if (!now.isAfter(reach)) {
            stretches.getLast().add(new LoadSample(now, samples.getLast().load()));
        }
        return stretches;
    }

    private static double level(LoadSample sample, double top, double height) {
        return HEADROOM + height * (1 - Math.max(0, sample.load()) / top);
    }
}
