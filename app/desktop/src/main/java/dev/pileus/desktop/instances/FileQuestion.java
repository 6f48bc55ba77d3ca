package dev.pileus.desktop.instances;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.Consent;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The prompt bar below the table of the files tab. Shows one prompt at a time.
final class FileQuestion {
    private final Messages messages;
    private final Supplier<Optional<Phrase>> production;
    private final Predicate<Consent> refused;
    private final HBox node = Widgets.row(8);

    /// The read-only and production checks that run before any file in the instance is changed.
    ///
    /// @param refused returns true, and tells the user, if the runner refuses a change with this
    ///   consent
    /// @param production returns the question to confirm before each change, if there is one
    record Guards(Predicate<Consent> refused, Supplier<Optional<Phrase>> production) {}

    FileQuestion(Messages messages, Guards guards) {
        this.refused = guards.refused();
        this.production = guards.production();
        this.messages = messages;
        node.setId("files-question");
        ask();
    }

    Node node() {
        return node;
    }

    /// Replaces the current prompt; without arguments, hides the bar.
    private void ask(Node... question) {
        node.getChildren().setAll(question);
        Widgets.show(node, question.length > 0);
    }

    /// Asks for the name of a new folder.
    ///
    /// @param answered receives the name, unless it is blank
    void askName(Consumer<String> answered) {
        var name = new TextField();
        name.setId("files-folder-name");
        name.setPromptText(messages.text("instances.files.newFolder.prompt"));
        name.setOnAction(_ -> {
            ask();
            if (!name.getText().isBlank()) {
                beforeChange(() -> answered.accept(name.getText()));
            }
        });
        name.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.ESCAPE) {
                ask();
            }
        });
        HBox.setHgrow(name, Priority.ALWAYS);
        ask(name);
        name.requestFocus();
    }

    /// Asks for confirmation of a deletion. The confirm button is in a different place than the
    /// delete button, so that a double click cannot confirm.
    void askToDelete(Phrase question, Runnable delete) {
        var sure = new Label(messages.text(question));
        Widgets.stretch(sure);
        var keep = button("keep", () -> {});
        var confirm = button("confirm", () -> beforeChange(delete));
        confirm.getStyleClass().add("dangerous");
        ask(sure, confirm, keep);
        keep.requestFocus();
    }

    /// Runs a change at once, or on a production cluster when the user has confirmed it. Does
    /// nothing on a read-only connection.
    void beforeChange(Runnable change) {
        var question = production.get();
        var consent = question.isEmpty() ? Consent.NONE : Consent.NONE.onProduction();
        if (refused.test(consent)) {
            return;
        }
        if (question.isEmpty()) {
            change.run();
            return;
        }
        var agreement = new CheckBox(messages.text(question.get()));
        agreement.setId("files-agreement");
        Widgets.stretch(agreement);
        var proceed =
                button(
                        "proceed",
                        () -> {
                            if (!refused.test(consent)) {
                                change.run();
                            }
                        });
        proceed.disableProperty().bind(agreement.selectedProperty().not());
        ask(agreement, proceed, button("cancel", () -> {}));
        agreement.requestFocus();
    }

    void dismiss() {
        ask();
    }

    private Button button(String word, Runnable run) {
        var button =
                Widgets.button(
                        "files-" + word,
                        messages.text("instances.files." + word),
                        () -> {
                            ask();
                            run.run();
                        });
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }
}
