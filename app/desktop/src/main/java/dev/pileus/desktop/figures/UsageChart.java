package dev.pileus.desktop.figures;

import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.figures.Figure;
import dev.pileus.model.figures.UsageCurves;
import dev.pileus.model.figures.UsageSample;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polyline;

/// Draws usage metrics of one unit over time, such as received and sent traffic, with a scale and
/// their current values.
final class UsageChart {
    /// The margin in pixels left of the plot, which holds the labels of the scale.
    private static final double SCALE = 62;

    /// The margins in pixels above and below the plot; the lower one holds the time labels.
    private static final double TOP = 7;

    private static final double BOTTOM = 16;

    /// The number of samples without a value after which the chart says that the server does not
    /// report the metric.
    private static final int ENOUGH_TRIES = 3;

    private static final List<Tone> COLOURS = List.of(Tone.ACCENT, Tone.OK);

    private final Phrase title;
    private final List<Figure> figures;
    private final Messages messages;
    private final List<Label> values = new ArrayList<>();
    private final Pane plot = new Pane();
    private final Label nothing = DetailPage.remark("");
    private final VBox node;
    private Optional<UsageCurves> curves = Optional.empty();

    /// Creates an empty chart.
    ///
    /// @param figures the one or two metrics to plot
    UsageChart(String id, Phrase title, List<Figure> figures, Messages messages) {
        this.title = title;
        this.figures = figures;
        this.messages = messages;
        var name = Widgets.label(messages.text(title), "usage-title");
        name.setMinWidth(Region.USE_PREF_SIZE);
        var head = new FlowPane(10, 0, name);
        for (int index = 0; index < figures.size(); index++) {
            var value = Widgets.label("", "usage-value");
            ToneStyle.paint(value, COLOURS.get(index));
            values.add(value);
        }
        head.getChildren().addAll(values);
        plot.getStyleClass().add("usage-plot");
        plot.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        plot.widthProperty().subscribe(this::draw);
        plot.heightProperty().subscribe(this::draw);
        plot.managedProperty().bind(plot.visibleProperty());
        nothing.visibleProperty().bind(plot.visibleProperty().not());
        nothing.managedProperty().bind(nothing.visibleProperty());
        node = new VBox(2, head, plot, nothing);
        node.setId("usage-" + id);
    }

    Node node() {
        return node;
    }

    /// Draws the samples of the time span that ends now, or says why there is nothing to draw.
    void show(List<UsageSample> samples, Duration span, Instant now, boolean running) {
        var laidOut = UsageCurves.of(figures, samples, span, now);
        curves = Optional.of(laidOut);
        plot.setVisible(!laidOut.lines().isEmpty());
        nothing.setText(messages.text(whyEmpty(samples, running)));
        var latest = running ? UsageSample.current(samples, now) : Optional.<UsageSample>empty();
        for (int index = 0; index < figures.size(); index++) {
            var figure = figures.get(index);
            values.get(index).setText(latest.map(sample -> text(figure, sample)).orElse(""));
        }
        plot.setAccessibleText(
                messages.text(Phrase.of("figures.chart", title, span, unit().text(laidOut.top()))));
        draw();
    }

    private static String whyEmpty(List<UsageSample> samples, boolean running) {
        if (!running) {
            return "figures.stopped";
        }
        return samples.size() < ENOUGH_TRIES ? "figures.measuring" : "figures.unreported";
    }

    private String text(Figure figure, UsageSample sample) {
        var value = sample.of(figure);
        if (value.isEmpty()) {
            return "";
        }
        var amount = messages.text(unit().text(value.getAsDouble()));
        return figures.size() == 1 ? amount : messages.text(figure.title()) + " " + amount;
    }

    private Figure.Unit unit() {
        return figures.getFirst().unit();
    }

    private void draw() {
        plot.getChildren().clear();
        curves.filter(_ -> plot.getWidth() > SCALE)
                .ifPresent(shown -> {
                    for (double share : List.of(0.0, 0.5, 1.0)) {
                        drawLevel(share, unit().text(shown.top() * share));
                    }
                    drawTime(shown.from(), Pos.CENTER_LEFT);
                    drawTime(shown.to(), Pos.CENTER_RIGHT);
                    for (int index = 0; index < figures.size(); index++) {
                        var colour = COLOURS.get(index);
                        shown.lines()
                                .getOrDefault(figures.get(index), List.of())
                                .forEach(line -> drawLine(line, colour));
                    }
                });
    }

    private void drawLevel(double share, Phrase value) {
        var line = new Line(x(0), y(share), x(1), y(share));
        line.getStyleClass().add("usage-grid");
        plot.getChildren().add(line);
        label(messages.text(value), 0, y(share) - TOP, SCALE - 6, Pos.CENTER_RIGHT);
    }

    private void drawTime(Instant time, Pos side) {
        label(messages.moments().at(time), x(0), y(0) + 2, x(1) - x(0), side);
    }

    private void label(String text, double left, double top, double width, Pos alignment) {
        var label = Widgets.label(text, "load-scale");
        label.setAlignment(alignment);
        label.setPrefWidth(width);
        label.relocate(left, top);
        plot.getChildren().add(label);
    }

    private void drawLine(List<UsageCurves.Point> points, Tone colour) {
        var line = new Polyline();
        points.forEach(point -> line.getPoints().addAll(x(point.x()), y(point.y())));
        if (points.size() == 1) { // a line without length is not drawn
            line.getPoints().addAll(x(points.getFirst().x()) - 1, y(points.getFirst().y()));
        }
        line.getStyleClass().add("load-line");
        ToneStyle.paint(line, colour);
        plot.getChildren().add(line);
    }

    private double x(double share) {
        return SCALE + share * (plot.getWidth() - SCALE - 2);
    }

    private double y(double share) {
        return Math.round(TOP + (1 - share) * (plot.getHeight() - TOP - BOTTOM)) + 0.5;
    }
}
