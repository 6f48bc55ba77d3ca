package dev.pileus.desktop.change;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.PlanSheet;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;

/// The button that runs a plan, and the check box that a plan may require before it.
final class ApprovalControls {
    private final Button run;
    private final CheckBox acknowledgement;
    private final BooleanProperty possible = new SimpleBooleanProperty();

    /// Binds the controls.
    ///
    /// @param unavailable disables the button whatever the plan allows
    ApprovalControls(Button run, CheckBox acknowledgement, ObservableBooleanValue unavailable) {
        this.run = run;
        this.acknowledgement = acknowledgement;
        var unticked =
                acknowledgement.visibleProperty().and(acknowledgement.selectedProperty().not());
        run.disableProperty().bind(possible.not().or(unavailable).or(unticked));
    }

    void show(PlanSheet.Approval approval) {
        run.setText(approval.title());
        run.getStyleClass().removeAll("accent", "dangerous");
        run.getStyleClass().add(approval.destructive() ? "dangerous" : "accent");
        // Enter must not trigger a destructive change.
        run.setDefaultButton(!approval.destructive());
        acknowledgement.setText(approval.acknowledgement());
        acknowledgement.setSelected(false);
        Widgets.show(acknowledgement, approval.possible() && !approval.acknowledgement().isEmpty());
        possible.set(approval.possible());
    }

    /// Disables the button and hides the check box, until another approval is shown.
    void withdraw() {
        possible.set(false);
        Widgets.show(acknowledgement, false);
    }

    /// Returns the control to focus first; never the button of a destructive change, which Enter
    /// would trigger.
    Node firstFocus(Node otherwise) {
        if (acknowledgement.isVisible()) {
            return acknowledgement;
        }
        return run.isDefaultButton() && run.isVisible() && !run.isDisabled() ? run : otherwise;
    }
}
