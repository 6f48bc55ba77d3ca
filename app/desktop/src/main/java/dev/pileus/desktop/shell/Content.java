package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.Optional;
import javafx.geometry.Dimension2D;
import javafx.scene.Node;

/// Creates the nodes for one area of the window. It is opened again, on the same models, whenever a
/// change of language rebuilds the window.
@FunctionalInterface
public interface Content {
    /// Builds the nodes.
    ///
    /// @param lifetime ends when these nodes are discarded; register all model listeners with it
    Node open(Messages messages, Lifetime lifetime);

    /// Returns the dialog that this one temporarily covers, which reappears when the user goes
    /// back.
    default Optional<Content> covered() {
        return Optional.empty();
    }

    /// Returns this wizard's bar of steps for display in the plan dialog that covers the wizard;
    /// empty by default.
    default Optional<Node> stepsAtReview(Messages messages) {
        return Optional.empty();
    }

    /// Returns the size that this wizard keeps through all its steps, which the plan dialog that
    /// covers it takes too; empty by default.
    default Optional<Dimension2D> size() {
        return Optional.empty();
    }

    /// Shows why the change that this form asked for has failed; other content ignores it.
    default void showFailure(Remark failure) {}

    /// Returns whether this dialog ended while another one covered it, so that it must not be shown
    /// again.
    default boolean hasEnded() {
        return false;
    }

    /// Returns whether the covered dialog's background work continues while this one is shown.
    default boolean leavesCoveredRunning() {
        return false;
    }
}
