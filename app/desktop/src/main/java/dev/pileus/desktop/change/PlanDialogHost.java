package dev.pileus.desktop.change;

import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;

/// The owner of the plan dialog, which runs the changes and keeps the dialog's state.
interface PlanDialogHost {
    /// Runs the change that the user has read and confirmed.
    ///
    /// @param reason for other consoles to show; may be empty
    void run(PlannedChange change, String reason);

    /// Returns the statement to confirm for a production cluster; empty for other clusters.
    default Optional<Phrase> productionQuestion() {
        return Optional.empty();
    }

    void follow(FollowUp next);

    /// Replaces the dialog with the plan of a remedy.
    void propose(PlanRequest remedy);

    /// Returns the button that avoids or ends the effects of a line, if there is one.
    default Optional<WindowNotice.Choice> remedy(Briefing.Line line) {
        return line.remedy()
                .map(remedy ->
                        new WindowNotice.Choice(remedy.title(), () -> propose(remedy.request())));
    }

    /// Closes the dialog, and opens the logs of an instance.
    void showLog(Subject instance);

    /// Whether the reasons, steps and commands are unfolded.
    BooleanProperty detailsOpen();

    /// Saves the plan of the change variant selected in the dialog, such as an evacuation mode, as
    /// a file. Reports the result unless the user cancels.
    default void save(PlanOption option, Consumer<Remark> result) {}

    /// Closes the dialog; a running change continues.
    void close();

    /// Returns the change that was shown before the dialog was rebuilt for another language.
    default Optional<PlannedChange> shown() {
        return Optional.empty();
    }

    /// Stores the change that the dialog shows.
    default void shown(PlannedChange change) {}

    /// Returns the form that produced the plan and that the dialog has replaced, if any.
    default Optional<Content> covered() {
        return Optional.empty();
    }

    /// Returns to the form that produced the plan; without one, only closes the dialog.
    default void goBack() {
        close();
    }
}
