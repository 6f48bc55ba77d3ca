package dev.pileus.desktop.shell;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// The help dialogs: the user guide and the list of keyboard shortcuts.
final class HelpDialog {
    private static final double WIDTH = 720;
    private static final double HEIGHT = 620;

    /// The IDs of the keyboard shortcuts that belong to no action. The message `shell.keys.ID`
    /// names the keys, and `shell.keys.ID.does` their effect.
    private static final List<String> WINDOW_KEYS =
            List.of("search", "views", "inspector", "activity", "undo", "arrows", "zoom", "escape");

    private HelpDialog() {}

    static Content guide(Shell shell) {
        return guide(shell, GuideView::packaged);
    }

    /// Returns the dialog with the user guide, opened at its table of contents.
    ///
    /// @param files reads a file of the guide
    static Content guide(Shell shell, Function<String, Optional<String>> files) {
        return guide(shell, files, GuideView.CONTENTS);
    }

    static Content guide(Shell shell, Function<String, Optional<String>> files, String page) {
        return (messages, _) -> {
            var view =
                    new GuideView(
                            messages,
                            files.andThen(text -> text.map(shell.look().workstation()::renameKeys)),
                            page);
            var contents =
                    Widgets.button(
                            "help-contents",
                            messages.text("shell.help.contents"),
                            () -> view.show(GuideView.CONTENTS));
            return card(shell, messages, "shell.help.guide", view, contents);
        };
    }

    static Content keys(Shell shell) {
        return (messages, _) ->
                card(shell, messages, "shell.help.keys", new ScrollPane(keyTable(shell, messages)));
    }

    private static Node keyTable(Shell shell, Messages messages) {
        var workstation = shell.look().workstation();
        var effects = new LinkedHashMap<String, Set<String>>();
        for (var id : WINDOW_KEYS) {
            effects.put(
                    workstation.renameKeys(messages.text("shell.keys." + id)),
                    new LinkedHashSet<>(Set.of(messages.text("shell.keys." + id + ".does"))));
        }
        for (var action : shell.actions().all()) {
            action.keys()
                    .ifPresent(keys ->
                            effects.computeIfAbsent(
                                            workstation.name(keys), _ -> new LinkedHashSet<>())
                                    .add(messages.text(action.title()).replace("…", "")));
        }
        var grid = new GridPane(24, 8);
        effects.forEach((keys, titles) -> {
            var name = Widgets.label(keys, "verdict-title");
            name.setMinWidth(Label.USE_PREF_SIZE);
            grid.addRow(grid.getRowCount(), name, new Label(String.join(" · ", titles)));
        });
        return grid;
    }

    private static Node card(
            Shell shell, Messages messages, String titleKey, ScrollPane scroll, Button... others) {
        var title = Widgets.label(messages.text(titleKey), "dialog-title");
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.getStyleClass().add("dialog-scroll");
        var close =
                Widgets.button(
                        "help-close", messages.text("shell.problem.close"), shell::closeDialog);
        close.setCancelButton(true);
        var buttons = Stream.concat(Stream.of(others), Stream.of(close)).toArray(Button[]::new);
        var card = Widgets.dialog(new VBox(16, title, scroll), WIDTH, buttons);
        card.setMinHeight(HEIGHT);
        return card;
    }
}
