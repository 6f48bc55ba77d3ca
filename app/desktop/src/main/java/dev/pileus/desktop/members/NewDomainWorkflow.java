package dev.pileus.desktop.members;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form that asks for the name of a new failure domain.
final class NewDomainWorkflow extends FormWorkflow {
    private static final int NAMES_IN_TITLE = 3;

    private final Consumer<String> finished;
    private final StringProperty name = new SimpleStringProperty("");

    /// Creates the form that names a new failure domain for the given members.
    ///
    /// @param finished receives the name
    NewDomainWorkflow(List<String> members, Tasks tasks, Consumer<String> finished) {
        super(
                tasks,
                Phrase.of("map.newDomain.title", Phrase.firstOf(members, NAMES_IN_TITLE, ", ")),
                Phrase.of("map.newDomain.run"));
        this.finished = finished;
        watch(List.of(name));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("members.field.domain"))
                .text("new-domain-name", name, Phrase.verbatim("rack-a"))
                .note(Phrase.of("join.domain.note"));
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank();
    }

    @Override
    protected void finish() {
        finished.accept(name.get().strip());
    }
}
