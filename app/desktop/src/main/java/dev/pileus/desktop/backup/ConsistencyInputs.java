package dev.pileus.desktop.backup;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.run.Consistency.Mode;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The fields that say how running instances are read. Keeps the initial commands.
final class ConsistencyInputs {
    private final Consistency initial;
    private final ObjectProperty<Mode> mode;
    private final StringProperty limit;

    ConsistencyInputs(Consistency initial) {
        this.initial = initial;
        mode = new SimpleObjectProperty<>(initial.mode());
        limit = new SimpleStringProperty(String.valueOf(initial.maxPauseSeconds()));
    }

    List<Observable> inputs() {
        return List.of(mode, limit);
    }

    /// Returns the choice; empty while a limit is shown that is no valid number.
    Optional<Consistency> value() {
        try {
            int seconds =
                    mode.get() == Mode.SNAPSHOT
                            ? initial.maxPauseSeconds()
                            : Integer.parseInt(limit.get().strip());
            return Optional.of(
                    new Consistency(mode.get(), seconds, initial.before(), initial.after()));
        } catch (NumberFormatException | FailedException invalid) {
            return Optional.empty();
        }
    }

    void addTo(Form form) {
        form.section(Phrase.of("proof.consistency"))
                .choice(mode, Arrays.stream(Mode.values()).map(one -> choice(one, form)).toList());
    }

    private Form.Choice<Mode> choice(Mode one, Form form) {
        var key = "proof.consistency." + one.id();
        var content = form.part().note(Phrase.of(key + ".hint"));
        if (one != Mode.SNAPSHOT) {
            content.section(Phrase.of("proof.consistency.limit"))
                    .text("backup-max-" + one.id(), limit, Phrase.verbatim(""))
                    .note(
                            () ->
                                    value().isPresent()
                                            ? Note.neutral("proof.consistency.note")
                                            : Note.danger("proof.consistency.invalid"),
                            mode,
                            limit);
        }
        return new Form.Choice<>(one, "backup-consistency-" + one.id(), Phrase.of(key), content);
    }
}
