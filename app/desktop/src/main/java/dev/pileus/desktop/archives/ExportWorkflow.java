package dev.pileus.desktop.archives;

import dev.pileus.base.FileNames;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.archives.ExportFile;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.backup.export.ExportRequest;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// Form that asks for the file to which an instance or a volume is exported.
final class ExportWorkflow extends FormWorkflow {
    private final Entity subject;
    private final boolean inUse;
    private final Consumer<PlanRequest> finished;
    private final StringProperty file = new SimpleStringProperty();
    private final BooleanProperty snapshots = new SimpleBooleanProperty(true);

    /// Creates the export form for an instance or a volume.
    ///
    /// @param inUse whether programs may be writing to the instance or volume
    ExportWorkflow(Entity subject, boolean inUse, Tasks tasks, Consumer<PlanRequest> finished) {
        super(
                tasks,
                Phrase.of("exports.export.title", subject.name()),
                Phrase.of("exports.export.run"));
        this.subject = subject;
        this.inUse = inUse;
        this.finished = finished;
        file.set("~" + File.separator + FileNames.portable(subject.name() + ".tar.gz"));
        watch(List.of(file, snapshots));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("exports.file"))
                .newFile("export-file", file)
                .note(this::fileNote, file)
                .section(Phrase.of("exports.export.content"))
                .tick("export-snapshots", Phrase.of("exports.export.snapshots"), snapshots);
        if (subject instanceof Entity.Instance) {
            form.note(Phrase.of("exports.export.instance"));
        }
        if (inUse) {
            form.note(Phrase.of("exports.export.frozen"));
        }
    }

    private Note fileNote() {
        var path = TypedPath.parse(file.get());
        if (path.isEmpty()) {
            return Note.danger("exports.file.path");
        }
        return ExportFile.fault(path.get())
                .map(fault -> new Note(Tone.DANGER, fault))
                .orElseGet(() ->
                        exists(path.get())
                                ? Note.caution("exports.file.exists")
                                : Note.neutral("exports.file.note"));
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    protected boolean isComplete() {
        return fileNote().tone() != Tone.DANGER;
    }

    @Override
    protected void finish() {
        var path = TypedPath.parse(file.get()).orElseThrow();
        finished.accept(new ExportRequest(subject, path, snapshots.get(), exists(path)));
    }
}
