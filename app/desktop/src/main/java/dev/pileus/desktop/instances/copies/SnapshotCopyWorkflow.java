package dev.pileus.desktop.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.copies.SnapshotCopy;
import dev.pileus.model.instances.files.InstanceNameRule;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form for creating an instance from a snapshot.
final class SnapshotCopyWorkflow extends FormWorkflow {
    private final ClusterImage cluster;
    private final InstanceKey original;
    private final List<InstanceSnapshot> snapshots;
    private final Consumer<CopyRequest> finished;
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty snapshot = new SimpleStringProperty("");
    private final StringProperty target = new SimpleStringProperty("");
    private final BooleanProperty starts = new SimpleBooleanProperty();

    /// Creates the form with the first snapshot chosen, and the original's member if the client may
    /// choose one.
    SnapshotCopyWorkflow(
            ClusterContext context,
            Instance instance,
            List<InstanceSnapshot> snapshots,
            Consumer<CopyRequest> finished) {
        super(
                context.tasks(),
                Phrase.of("copies.snapshot.form", InstanceKey.of(instance).title()),
                Phrase.of("wizard.plan"));
        this.cluster = context.image();
        this.original = InstanceKey.of(instance);
        this.snapshots = List.copyOf(snapshots);
        this.finished = finished;
        snapshot.set(snapshots.getFirst().name());
        if (cluster.members().size() > 1 && !cluster.isRestricted()) {
            target.set(instance.location());
        }
        watch(List.of(name, snapshot, target, starts));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("instances.name"))
                .text("instance-name", name, Phrase.verbatim(original.name() + "-copy"))
                .note(this::nameNote, name)
                .section(Phrase.of("copies.source"))
                .select(
                        "copy-snapshot",
                        snapshot,
                        snapshots.stream().map(InstanceSnapshot::name).toList())
                .note(
                        () -> new Note(Tone.NEUTRAL, new Phrase.FullMoment(chosen().createdAt())),
                        snapshot);
        if (cluster.members().size() > 1) {
            var targets = Stream.concat(Stream.of(""), cluster.memberNames().stream()).toList();
            form.section(Phrase.of("instances.target"))
                    .select("instance-target", target, targets, Phrase.of("instances.anywhere"));
        }
        form.section(Phrase.of("instances.afterwards"))
                .tick("instance-start", Phrase.of("instances.starts"), starts);
    }

    private InstanceSnapshot chosen() {
        return snapshots.stream()
                .filter(one -> one.name().equals(snapshot.get()))
                .findFirst()
                .orElseThrow();
    }

    private Note nameNote() {
        return InstanceNameRule.problem(cluster, original.project(), name.get().strip())
                .map(text -> new Note(Tone.DANGER, text))
                .orElse(Note.NONE);
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank() && nameNote().equals(Note.NONE);
    }

    @Override
    protected void finish() {
        var copy =
                new SnapshotCopy(
                        snapshot.get(),
                        name.get().strip(),
                        target.get(),
                        chosen().expandedDevices());
        finished.accept(new CopyRequest.FromSnapshot(original, copy, starts.get()));
    }
}
