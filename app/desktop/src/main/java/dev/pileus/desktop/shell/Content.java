package dev.pileus.desktop.shell;

import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.i18n.Messages;
import java.util.Optional;
import javafx.scene.Node;

/// Something that fills a place of the window. It is opened anew whenever the window is rebuilt in
/// another language, over the same models.
@FunctionalInterface
public interface Content {
    /// Builds the nodes.
    ///
    /// @param lifetime ends when these nodes are dropped; whatever listens to models belongs to it
    Node open(Messages messages, Lifetime lifetime);

    /// What this covers for the moment, and is shown again when the user goes back.
    default Optional<Content> covered() {
        return Optional.empty();
    }

    /// Returns whether it has ended while it was covered, and must not come back.
    default boolean hasEnded() {
        return false;
    }

    /// Returns whether what it covers goes on working meanwhile.
    default boolean leavesCoveredRunning() {
        return false;
    }
}
