package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.FrameController.ContentSlot;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The modal overlay for dialogs: dims the window, and confines mouse and focus to the dialog.
final class DialogLayer extends StackPane {
    private final Scene scene;
    private @Nullable Node before;
    private boolean measured;

    DialogLayer(
            ObservableValue<Optional<Content>> dialog,
            Messages messages,
            Lifetime lifetime,
            Scene scene) {
        this.scene = scene;
        getStyleClass().add("scrim");
        // Anchors dialogs at the top, so that the titles of consecutive ones share a place.
        setAlignment(Pos.TOP_CENTER);
        lifetime.follow(
                scene.heightProperty(), height -> setPadding(margins(height.doubleValue())));
        var tenant = new ContentSlot(messages, lifetime, getChildren());
        lifetime.follow(
                dialog,
                content -> {
                    tenant.change(content);
                    measured = false;
                    opened(content);
                });
        lifetime.follow(scene.focusOwnerProperty(), this::keepFocus);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (!measured
                && !getChildren().isEmpty()
                && getChildren().getFirst() instanceof VBox card) {
            measured = true;
            DialogHeight.fix(card);
            super.layoutChildren();
        }
    }

    /// Returns the margins around a dialog in pixels; the top margin grows with the window's
    /// height.
    private static Insets margins(double height) {
        return new Insets(Math.clamp(Math.floor((height - 700) / 4), 24, 120), 24, 24, 24);
    }

    private void opened(Optional<Content> content) {
        var owner = scene.getFocusOwner();
        if (content.isPresent() && owner != null && !holds(owner)) {
            before = owner;
        }
        setVisible(content.isPresent());
        if (content.isPresent()) {
            FxThread.later(this::focusFirst);
        } else {
            giveBack();
        }
    }

    /// Restores the focus to the node that had it before the dialog, or else to the default node.
    private void giveBack() {
        var wanted = before;
        before = null;
        if (wanted != null && scene.equals(wanted.getScene())) {
            wanted.requestFocus();
        } else {
            KeyboardHome.focus(scene);
        }
    }

    private void keepFocus(@Nullable Node owner) {
        if (isVisible()
                && owner != null
                && !holds(owner)
                && !(owner.getParent() instanceof WindowBanner)) {
            FxThread.later(this::focusFirst);
        }
    }

    private boolean holds(Node node) {
        for (Parent parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent.equals(this)) {
                return true;
            }
        }
        return false;
    }

    private void focusFirst() {
        var owner = scene.getFocusOwner();
        if (isVisible() && (owner == null || !holds(owner))) {
            // Applies CSS first: a ScrollPane has no children until CSS has created its skin.
            applyCss();
            firstFocusable(this).ifPresent(Node::requestFocus);
        }
    }

    private static Optional<Node> firstFocusable(Parent parent) {
        for (var child : parent.getChildrenUnmodifiable()) {
            if (!child.isVisible() || child.isDisabled()) {
                continue;
            }
            if (child.isFocusTraversable()) {
                return Optional.of(child);
            }
            var found =
                    child instanceof Parent inner ? firstFocusable(inner) : Optional.<Node>empty();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
