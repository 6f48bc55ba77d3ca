package dev.pileus.desktop.rolling;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Arc;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/// The round status icon of a rolling run's step or gate (precondition). Each status has its own
/// shape, not only its own colour.
final class StepMark extends StackPane {
    private @Nullable Look shown;

    enum Look {
        /// The member does not go through the step.
        ABSENT,
        PENDING,
        RUNNING,
        DONE,
        SKIPPED,
        FAILED,
        /// A gate (precondition) that has not passed and blocks the run.
        CLOSED,
        UNKNOWN;

        static Look of(StepState.Status status) {
            return switch (status) {
                case PENDING -> PENDING;
                case RUNNING -> RUNNING;
                case DONE -> DONE;
                case SKIPPED -> SKIPPED;
                case FAILED -> FAILED;
            };
        }

        /// Returns the status icon for a gate (precondition).
        ///
        /// @param open the icon to use if the gate has not passed
        static Look of(Gate gate, Look open) {
            return switch (gate.state()) {
                case PASSED -> DONE;
                case OPEN -> open;
                case UNKNOWN -> UNKNOWN;
            };
        }
    }

    StepMark(Look look) {
        show(look);
    }

    void show(Look look) {
        if (look != shown) {
            shown = look;
            getStyleClass().setAll("run-mark", RunWords.word(look));
            getChildren().setAll(content(look));
        }
    }

    private static List<Node> content(Look look) {
        return switch (look) {
            case ABSENT, PENDING -> List.of();
            case RUNNING -> List.of(arc());
            case DONE -> List.of(Icons.of(MaterialDesignC.CHECK_BOLD));
            case SKIPPED -> List.of(Icons.of(MaterialDesignM.MINUS_THICK));
            case FAILED -> List.of(Icons.of(MaterialDesignC.CLOSE_THICK));
            case CLOSED -> List.of(Icons.of(MaterialDesignE.EXCLAMATION_THICK));
            case UNKNOWN -> List.of(Icons.of(MaterialDesignH.HELP));
        };
    }

    private static Node arc() {
        var arc = new Arc(9, 9, 7.5, 7.5, -20, 110);
        arc.getStyleClass().add("arc");
        return new Pane(arc);
    }
}
