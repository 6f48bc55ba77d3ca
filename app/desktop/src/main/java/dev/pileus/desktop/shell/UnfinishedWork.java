package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/// Asks for confirmation before terminals, transfers, unsaved texts or running plans are aborted.
/// FX thread only.
public final class UnfinishedWork {
    private static final int MOST_LISTED = 8;
    private static final double WIDTH = 560;

    private final ObjectProperty<Optional<Content>> dialog;
    private final List<Item> items = new ArrayList<>();
    private Runnable reveal = () -> {};

    private record Item(Phrase loss, boolean outlivesConnection, BooleanSupplier active) {}

    UnfinishedWork(ObjectProperty<Optional<Content>> dialog) {
        this.dialog = dialog;
    }

    /// Creates the registry of unfinished work for a window that has no dialog layer of its own;
    /// that window must show the [#layer].
    public UnfinishedWork() {
        this(new SimpleObjectProperty<>(Optional.empty()));
    }

    /// Returns the overlay that shows the confirmation dialog in a window that has no dialog layer
    /// of its own.
    public Node layer(Messages messages, Lifetime lifetime, Scene scene) {
        return new DialogLayer(dialog, messages, lifetime, scene);
    }

    /// Registers work that closing the connection would abort. It stays registered until `owner`
    /// ends.
    ///
    /// @param loss one sentence that says what would be lost
    /// @param active whether there is anything to lose at the moment
    public void add(Phrase loss, BooleanSupplier active, Lifetime owner) {
        add(new Item(loss, false, active), owner);
    }

    /// Registers work that survives a switch of clusters but is aborted by quitting. It stays
    /// registered until `owner` ends.
    public void addBackground(Phrase loss, BooleanSupplier active, Lifetime owner) {
        add(new Item(loss, true, active), owner);
    }

    private void add(Item item, Lifetime owner) {
        items.add(item);
        owner.atEnd(() -> items.remove(item));
    }

    /// Runs `open` to switch clusters; asks first if active work depends on the connection.
    public void beforeSwitching(Runnable open) {
        confirm(
                "shell.unfinished.switch",
                items.stream().filter(item -> !item.outlivesConnection()).toList(),
                open);
    }

    /// Runs `close` to close a window; asks first if any registered work is active.
    public void beforeClosing(Runnable close) {
        confirm("shell.unfinished.close", items, close);
    }

    /// Runs `close` to close one part of a window, once the user has confirmed the loss.
    public void beforeClosing(Phrase loss, Runnable close) {
        confirm("shell.unfinished.close", List.of(new Item(loss, false, () -> true)), close);
    }

    /// Runs `discard` to drop edits, once the user has confirmed the loss.
    public void beforeDiscarding(Phrase loss, Runnable discard) {
        confirm("settings.discard", List.of(new Item(loss, false, () -> true)), discard);
    }

    /// Closes all windows; asks first if any registered work is active.
    void quit() {
        confirm(
                "shell.unfinished.quit",
                items,
                () -> List.copyOf(Window.getWindows()).forEach(Window::hide));
    }

    /// Sets the action that brings the window with the question to the front.
    void revealWith(Runnable reveal) {
        this.reveal = reveal;
    }

    /// Brings the window to the front, for a dialog that was asked for in another one.
    public void reveal() {
        reveal.run();
    }

    private void confirm(String buttonKey, List<Item> ending, Runnable proceed) {
        var losses =
                ending.stream()
                        .filter(item -> item.active().getAsBoolean())
                        .map(Item::loss)
                        .toList();
        if (losses.isEmpty()) {
            proceed.run();
        } else {
            reveal.run();
            var open = dialog.get();
            var covered = open.orElse(null) instanceof Question asked ? asked.covered() : open;
            dialog.set(Optional.of(new Question(dialog, covered, losses, buttonKey, proceed)));
        }
    }

    /// The confirmation dialog that lists the work that would be lost.
    ///
    /// @param covered the dialog that is restored when the question is answered
    private record Question(
            ObjectProperty<Optional<Content>> dialog,
            Optional<Content> covered,
            List<Phrase> losses,
            String buttonKey,
            Runnable proceed)
            implements Content {
        @Override
        public boolean leavesCoveredRunning() {
            return true;
        }

        @Override
        public Node open(Messages messages, Lifetime shown) {
            var title = Widgets.label(messages.text("shell.unfinished.title"), "dialog-title");
            var lines = losses.stream().map(messages::text).distinct().toList();
            var list = Widgets.wrapped(messages.text(Phrase.firstOf(lines, MOST_LISTED, "\n")));
            list.setLineSpacing(6);
            var stay = button("unfinished-stay", messages.text("wizard.cancel"), () -> {});
            stay.setCancelButton(true);
            var leave = button("unfinished-leave", messages.text(buttonKey), proceed);
            leave.getStyleClass().add("dangerous");
            return Widgets.dialog(new VBox(18, title, list), WIDTH, stay, leave);
        }

        private Button button(String id, String text, Runnable action) {
            return Widgets.button(
                    id,
                    text,
                    () -> {
                        dialog.set(covered.filter(below -> !below.hasEnded()));
                        action.run();
                    });
        }
    }
}
