package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageCurves;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.history.usage.UsageHistory;
import dev.pileus.model.history.usage.UsageMark;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Line;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.Rectangle;

/// Draws usage metrics of one unit over time, such as received and sent traffic, with a scale,
/// their current values and the marks of events.
final class UsageChart {
    /// The margins in pixels left of the plot and below it, which hold the labels of the axes.
    private static final double SCALE = 64;

    private static final double BOTTOM = 20;

    /// The widths in pixels of the label of a time and of a mark.
    private static final double TIME = 64;

    private static final double MARK = 130;

    /// The least width in pixels of a pause with a label.
    private static final double PAUSE = 90;

    /// The height in pixels of the row that holds the labels of the marks.
    private static final double MARK_ROW = 20;

    /// The top of an empty chart's text, as a share of the plot's height.
    private static final double EMPTY_TEXT = 0.6;

    private static final long DAY = 86_400;

    /// The possible distances in seconds between two labels of the time axis.
    private static final long[] TICKS = {
        60, 120, 300, 900, 1800, DAY / 4, DAY / 2, 2 * DAY, 7 * DAY, 14 * DAY, 91 * DAY, 182 * DAY
    };

    private static final List<Tone> COLOURS = List.of(Tone.ACCENT, Tone.OK);

    private final Label name;
    private final List<Figure> figures;
    private final Messages messages;
    private final List<Label> values = new ArrayList<>();
    private final Pane plot = new Pane();
    private final VBox node;
    private final ChartPointer pointer;
    private Optional<UsageHistory> history = Optional.empty();
    private List<UsageHistory.Pause> pauses = List.of();
    private boolean load;
    private Optional<UsageCurves> curves = Optional.empty();
    private List<UsageMark> marks = List.of();
    private String whyEmpty = "";

    /// Creates an empty chart.
    ///
    /// @param figures the one or two metrics to plot
    UsageChart(String id, String titleKey, Messages messages, Figure... figures) {
        this.figures = List.of(figures);
        this.messages = messages;
        name = Widgets.label(messages.text(titleKey), "usage-title");
        name.setMinWidth(Region.USE_PREF_SIZE);
        var current = new FlowPane(10, 0);
        current.setAlignment(Pos.CENTER_RIGHT);
        Widgets.stretch(current);
        for (int index = 0; index < figures.length; index++) {
            var value = Widgets.label("", "usage-value");
            ToneStyle.paint(value, figures.length == 1 ? Tone.NEUTRAL : COLOURS.get(index));
            values.add(value);
        }
        current.getChildren().addAll(values);
        pointer = new ChartPointer(plot, this::readout);
        VBox.setVgrow(plot, Priority.ALWAYS);
        plot.getStyleClass().add("usage-plot");
        plot.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        plot.widthProperty().subscribe(this::draw);
        plot.heightProperty().subscribe(this::draw);
        node = new VBox(4, Widgets.row(10, name, current), plot);
        node.setId("usage-" + id);
        node.setMinWidth(0);
    }

    Region node() {
        return node;
    }

    /// Sets whether the processor's values are a host's load average instead of CPU time.
    void showLoad(boolean wanted) {
        load = wanted;
        name.setText(messages.text(load ? "figures.load.chart" : "figures.cpu"));
    }

    boolean plots(Figure figure) {
        return figures.contains(figure);
    }

    /// Draws a history.
    ///
    /// @param capacity what the current values are compared with
    /// @param pauses the gaps to label as not measured
    /// @param whyEmpty the key of the text that is shown if there is no line
    void show(
            UsageHistory history,
            Map<Figure, Double> capacity,
            List<UsageMark> marks,
            List<UsageHistory.Pause> pauses,
            String whyEmpty) {
        this.history = Optional.of(history);
        this.pauses = pauses;
        var laidOut = history.curves(figures);
        curves = Optional.of(laidOut);
        this.marks = marks;
        this.whyEmpty = messages.text(whyEmpty);
        for (int index = 0; index < figures.size(); index++) {
            values.get(index).setText(current(figures.get(index), history, capacity));
        }
        plot.setAccessibleText(
                messages.text(
                        Phrase.of(
                                "figures.chart",
                                name.getText(),
                                history.span(),
                                amount(laidOut.top()))));
        draw();
    }

    private String current(Figure figure, UsageHistory history, Map<Figure, Double> capacity) {
        var value = history.current(figure);
        if (value.isEmpty()) {
            return "";
        }
        var amount = named(figure, value.getAsDouble());
        var limit = capacity.get(figure);
        if (limit == null) {
            return amount;
        }
        if (load) {
            return messages.text("figures.load.of", value.getAsDouble(), limit);
        }
        return messages.text(
                figure == Figure.CPU ? "figures.cpu.of" : "figures.of", amount, amount(limit));
    }

    /// Formats a value, after the name of its metric if the chart has several.
    private String named(Figure figure, double value) {
        return (figures.size() > 1 ? messages.text(figure.title()) + " " : "") + amount(value);
    }

    private String amount(double value) {
        return load
                ? messages.text("figures.load", value)
                : messages.text(figures.getFirst().unit().text(value));
    }

    /// Returns the time and values of the sample at a horizontal position in pixels.
    private Optional<ChartPointer.Readout> readout(double position) {
        if (curves.isEmpty() || history.isEmpty() || position < x(0)) {
            return Optional.empty();
        }
        var shown = curves.get();
        double share = (position - x(0)) / (x(1) - x(0));
        var at = shown.from().plusMillis(Math.round(share * history.get().span().toMillis()));
        return history.get()
                .nearest(at)
                .map(sample ->
                        new ChartPointer.Readout(
                                x(shown, sample.at()),
                                y(0),
                                describe(sample, history.get().span())));
    }

    private String describe(UsageSample sample, Duration span) {
        var lines = new StringJoiner("\n").setEmptyValue(messages.text("figures.noValue"));
        for (var figure : figures) {
            sample.of(figure).ifPresent(value -> lines.add(named(figure, value)));
        }
        var moments = messages.moments();
        var time =
                span.toSeconds() < DAY ? moments.secondOf(sample.at()) : moments.full(sample.at());
        return time + "\n" + lines;
    }

    private void draw() {
        plot.getChildren().clear();
        curves.filter(_ -> plot.getWidth() > SCALE + TIME).ifPresent(this::drawCurves);
        plot.getChildren().add(pointer.node());
        pointer.update();
    }

    private void drawCurves(UsageCurves shown) {
        var ground = new Rectangle(x(0), y(1), x(1) - x(0), y(0) - y(1));
        plot.getChildren().add(Widgets.styled(ground, "usage-ground"));
        drawTimes(shown);
        if (shown.lines().isEmpty()) {
            label(whyEmpty, "quiet-text", x(0) + 8, y(EMPTY_TEXT), x(1) - x(0) - 16, Pos.CENTER)
                    .setWrapText(true);
        } else {
            label(amount(shown.top()), "load-scale", 0, y(1), SCALE - 6, Pos.CENTER_RIGHT);
            label("0", "load-scale", 0, y(0) - 14, SCALE - 6, Pos.CENTER_RIGHT);
            pauses.forEach(pause -> drawPause(x(shown, pause.from()), x(shown, pause.to())));
        }
        if (plots(Figure.CPU) || !shown.lines().isEmpty()) {
            drawMarks(shown);
        }
        for (int index = 0; index < figures.size(); index++) {
            for (var line : shown.lines().getOrDefault(figures.get(index), List.of())) {
                drawLine(line, COLOURS.get(index));
            }
        }
    }

    /// Hatches a time without readings, and names it if there is room.
    private void drawPause(double left, double right) {
        var band = new Rectangle(left, y(1), right - left, y(0) - y(1));
        plot.getChildren().add(Widgets.styled(band, "usage-pause"));
        if (right - left >= PAUSE) {
            label(
                    messages.text("figures.pause"),
                    "load-scale",
                    left,
                    y(0.5) - 8,
                    right - left,
                    Pos.CENTER);
        }
    }

    /// Labels round local times, as many as fit.
    private void drawTimes(UsageCurves shown) {
        long span = Duration.between(shown.from(), shown.to()).toSeconds();
        double most = Math.min(5, (x(1) - x(0)) / TIME);
        long tick = LongStream.of(TICKS).filter(one -> span <= one * most).findFirst().orElse(span);
        var zone = messages.moments().zone();
        var format =
                DateTimeFormatter.ofPattern(
                        span <= DAY ? "HH:mm" : span <= 30 * DAY ? "MM-dd" : "yyyy-MM");
        long end = shown.to().getEpochSecond();
        long last = end - (end + zone.getRules().getOffset(shown.to()).getTotalSeconds()) % tick;
        for (long second = last; second > end - span; second -= tick) {
            var at = Instant.ofEpochSecond(second);
            double left = x(shown, at) - TIME / 2;
            if (left + TIME <= x(1)) {
                label(
                        format.format(at.atZone(zone)),
                        "load-scale",
                        left,
                        y(0) + 3,
                        TIME,
                        Pos.CENTER);
            }
        }
    }

    /// Draws a line for each event. Only the processor's chart has their labels. Lines and labels
    /// that have no room are left out, and a line without a label ends below the labels. In an
    /// empty chart, the lines end above its text.
    private void drawMarks(UsageCurves shown) {
        double bottom = shown.lines().isEmpty() ? y(EMPTY_TEXT) - 2 : y(0);
        var lines = new ArrayList<Double>();
        var taken = new ArrayList<Double>();
        for (var mark : marks.stream().sorted(Comparator.comparing(one -> !one.major())).toList()) {
            double x = x(shown, mark.at());
            if (x < x(0) || x > x(1) || lines.stream().anyMatch(other -> Math.abs(other - x) < 6)) {
                continue;
            }
            lines.add(x);
            var text = messages.text(mark.text());
            var line = Widgets.styled(new Line(x, y(1), x, bottom), "usage-mark");
            Tooltip.install(line, new Tooltip(messages.moments().at(mark.at()) + " " + text));
            plot.getChildren().add(line);
            boolean before = x + 5 + MARK > x(1);
            double left = before ? x - 5 - MARK : x + 5;
            if (!plots(Figure.CPU)) {
                continue;
            }
            if (taken.stream().anyMatch(other -> Math.abs(other - left) < MARK + 10)) {
                line.setStartY(y(1) + MARK_ROW);
            } else {
                taken.add(left);
                var side = before ? Pos.CENTER_RIGHT : Pos.CENTER_LEFT;
                label(text, "usage-event", left, y(1) + 2, MARK, side);
            }
        }
    }

    private Label label(
            String text, String style, double left, double top, double width, Pos alignment) {
        var label = Widgets.label(text, style);
        label.setAlignment(alignment);
        label.setPrefWidth(width);
        label.setMouseTransparent(true);
        label.relocate(left, top);
        plot.getChildren().add(label);
        return label;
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

    private double x(UsageCurves shown, Instant at) {
        double passed = Duration.between(shown.from(), at).toMillis();
        return x(passed / Duration.between(shown.from(), shown.to()).toMillis());
    }

    private double x(double share) {
        return SCALE + share * (plot.getWidth() - SCALE - 2);
    }

    private double y(double share) {
        return 1 + (1 - share) * (plot.getHeight() - BOTTOM - 1);
    }
}
