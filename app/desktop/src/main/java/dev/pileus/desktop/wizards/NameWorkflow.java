package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Asks for a name, and checks it while it is typed.
public final class NameWorkflow extends FormWorkflow {
    private final StringProperty name;
    private final Function<String, Optional<Phrase>> check;
    private final Consumer<String> finished;

    /// Creates a wizard that passes the entered name to `finished`.
    ///
    /// @param check returns the validation error for a name that is not empty
    public NameWorkflow(
            Tasks tasks,
            Phrase title,
            Phrase button,
            String initial,
            Function<String, Optional<Phrase>> check,
            Consumer<String> finished) {
        super(tasks, title, button);
        this.check = check;
        this.finished = finished;
        name = new SimpleStringProperty(initial);
        watch(List.of(name));
    }

    /// Returns an error message if a snapshot name is empty or contains a slash or white space.
    public static Optional<Phrase> checkSnapshot(String name) {
        return name.matches("[^/\\s]+")
                ? Optional.empty()
                : Optional.of(Phrase.of("definitions.pool.name.bad"));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("definitions.name"))
                .text("wizard-name", name, Phrase.verbatim(""))
                .fault(this::problem, name);
    }

    private Optional<Phrase> problem() {
        return name.get().isBlank() ? Optional.empty() : check.apply(name.get().strip());
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank() && problem().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(name.get().strip());
    }
}
