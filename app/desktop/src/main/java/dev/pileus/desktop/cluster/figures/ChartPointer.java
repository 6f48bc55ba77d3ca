package dev.pileus.desktop.cluster.figures;

import dev.pileus.desktop.theme.Widgets;
import java.util.Optional;
import java.util.function.DoubleFunction;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Line;

/// Shows a chart's values under the mouse pointer, beside a vertical line.
final class ChartPointer {
    private static final double GAP = 8;

    private final Pane plot;
    private final DoubleFunction<Optional<Readout>> source;
    private final Line line = Widgets.styled(new Line(), "usage-pointer");
    private final Label label = Widgets.label("", "usage-readout");
    private final Group node = new Group(line, label);
    private Optional<Double> position = Optional.empty();

    /// A text, and the position and height in pixels of its line.
    record Readout(double x, double height, String text) {}

    /// Follows the pointer over a plot.
    ///
    /// @param source returns what to show for a horizontal position in the plot
    ChartPointer(Pane plot, DoubleFunction<Optional<Readout>> source) {
        this.plot = plot;
        this.source = source;
        node.setMouseTransparent(true);
        node.setManaged(false);
        plot.setOnMouseMoved(move -> moveTo(Optional.of(move.getX())));
        plot.setOnMouseExited(_ -> moveTo(Optional.empty()));
    }

    Node node() {
        return node;
    }

    /// Reads the values again, since the chart moves under a resting pointer.
    void update() {
        var readout = position.flatMap(source::apply);
        node.setVisible(readout.isPresent());
        readout.ifPresent(this::show);
    }

    private void moveTo(Optional<Double> x) {
        position = x;
        update();
    }

    private void show(Readout readout) {
        line.setLayoutX(readout.x());
        line.setEndY(readout.height());
        label.setText(readout.text());
        label.applyCss();
        label.autosize();
        boolean fits = readout.x() + GAP + label.getWidth() <= plot.getWidth();
        label.relocate(
                fits ? readout.x() + GAP : Math.max(0, readout.x() - GAP - label.getWidth()), GAP);
    }
}
