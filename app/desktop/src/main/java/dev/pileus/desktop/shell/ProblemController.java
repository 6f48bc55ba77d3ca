package dev.pileus.desktop.shell;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.stream.Collectors;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/// Shows a [Problem] in a dialog: what was tried, the error message, the context and advice.
final class ProblemController {
    private final Problem problem;
    private final Messages messages;
    private final Runnable close;

    @FXML private Label title;
    @FXML private Label words;
    @FXML private Label advice;
    @FXML private GridPane facts;

    ProblemController(Problem problem, Messages messages, Runnable close) {
        this.problem = problem;
        this.messages = messages;
        this.close = close;
    }

    @FXML
    void initialize() {
        title.setText(messages.text(problem.title()));
        words.setText(problem.words());
        advice.setText(problem.advice().map(messages::text).orElse(""));
        advice.setManaged(problem.advice().isPresent());
        for (int row = 0; row < problem.facts().size(); row++) {
            var fact = problem.facts().get(row);
            var name = Widgets.label(messages.text(fact.name()), "fact-name");
            name.setMinWidth(Label.USE_PREF_SIZE);
            var value = Widgets.wrapped(messages.text(fact.value()));
            facts.addRow(row, name, value);
        }
    }

    /// Copies the title, error message and facts to the clipboard, e.g. for a bug report.
    @FXML
    void copy() {
        Widgets.copyToClipboard(
                messages.text(problem.title())
                        + "\n"
                        + problem.words()
                        + "\n"
                        + problem.facts().stream()
                                .map(fact ->
                                        messages.text(fact.name())
                                                + ": "
                                                + messages.text(fact.value()))
                                .collect(Collectors.joining("\n")));
    }

    @FXML
    void close() {
        close.run();
    }
}
