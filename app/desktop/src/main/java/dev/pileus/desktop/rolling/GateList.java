package dev.pileus.desktop.rolling;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// Draws gates, the conditions that a rolling run checks before it proceeds, as lines with a status
/// icon.
final class GateList {
    private GateList() {}

    /// Draws the gates (preconditions) of a rolling maintenance plan, one line each.
    static List<Node> of(Messages messages, List<Gate> gates) {
        return of(messages, gates, StepMark.Look.CLOSED, Optional.empty());
    }

    /// Draws one line with a status icon for each gate (precondition).
    ///
    /// @param awaited the icon of the first gate that has not passed
    /// @param wait the node shown at the end of that gate's line
    static List<Node> of(
            Messages messages, List<Gate> gates, StepMark.Look awaited, Optional<Node> wait) {
        var lines = new ArrayList<Node>();
        boolean first = true;
        for (var gate : gates) {
            var open = first || awaited != StepMark.Look.RUNNING ? awaited : StepMark.Look.PENDING;
            var look = StepMark.Look.of(gate, open);
            var text =
                    Widgets.paragraph(
                            messages.text(gate.text()),
                            look == StepMark.Look.PENDING ? "gate-later" : "gate");
            text.setAccessibleText(
                    messages.text(
                            gate.isPassed() ? "rolling.gate.passed" : "rolling.gate.open",
                            text.getText()));
            HBox.setHgrow(text, Priority.ALWAYS);
            var line = Widgets.row(12, new StepMark(look), text);
            if (first && !gate.isPassed()) {
                first = false;
                wait.ifPresent(line.getChildren()::add);
            }
            lines.add(line);
        }
        return lines;
    }
}
