package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Tone;
import java.util.function.Supplier;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// A form's note that takes too long to compute on the FX thread. It keeps its last text until the
/// next is ready.
public final class BackgroundNote {
    private BackgroundNote() {}

    /// Adds the note to a form.
    ///
    /// @param note reads the input on the FX thread, and returns the task that computes the note
    public static void addTo(
            Form form, Tasks tasks, Supplier<Supplier<Note>> note, ObservableValue<?>... causes) {
        var shown = new SimpleObjectProperty<>(Note.NONE);
        var task =
                new LatestTask<Supplier<Note>, Note>(
                        tasks,
                        "compute a note",
                        form.lifetime(),
                        Supplier::get,
                        shown::set,
                        failure -> shown.set(new Note(Tone.CAUTION, ErrorTexts.of(failure))));
        form.note(shown::get, shown).follow(() -> task.take(note.get()), causes);
    }
}
