package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// A single-page wizard that asks the user to pick one value from a drop-down list.
public final class ChoiceWorkflow extends FormWorkflow {
    private final StringProperty value;
    private final Phrase label;
    private final List<String> choices;
    private final Consumer<String> finished;

    /// Creates a wizard that passes the picked value to `finished`.
    ///
    /// @param choices the values to offer; the first is preselected
    public ChoiceWorkflow(
            Tasks tasks,
            Phrase title,
            Phrase button,
            Phrase label,
            List<String> choices,
            Consumer<String> finished) {
        super(tasks, title, button);
        this.label = label;
        this.choices = List.copyOf(choices);
        this.finished = finished;
        value = new SimpleStringProperty(choices.isEmpty() ? "" : choices.getFirst());
        watch(List.of(value));
    }

    @Override
    protected void fill(Form form) {
        form.section(label).select("wizard-value", value, choices);
    }

    @Override
    protected boolean isComplete() {
        return !value.get().isBlank();
    }

    @Override
    protected void finish() {
        finished.accept(value.get());
    }
}
