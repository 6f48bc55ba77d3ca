package dev.pileus.desktop.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.images.LocalImages;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.copies.ImagePublication;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The form for publishing an instance or one of its snapshots as an image.
final class PublishWorkflow extends FormWorkflow {
    private final Instance instance;
    private final List<String> snapshots;
    private final LocalImages images;
    private final Consumer<CopyRequest> finished;
    private final StringProperty alias = new SimpleStringProperty("");
    private final StringProperty description = new SimpleStringProperty("");
    private final StringProperty snapshot = new SimpleStringProperty("");

    PublishWorkflow(
            ClusterContext context,
            Instance instance,
            List<String> snapshots,
            Consumer<CopyRequest> finished) {
        super(
                context.tasks(),
                Phrase.of("copies.publish.form", InstanceKey.of(instance).title()),
                Phrase.of("wizard.plan"));
        this.instance = instance;
        this.snapshots = Stream.concat(Stream.of(""), snapshots.stream()).toList();
        this.finished = finished;
        images = new LocalImages(context.image().definitions(), instance.project());
        watch(List.of(alias, description, snapshot));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("copies.alias"))
                .text("publish-alias", alias, Phrase.verbatim(instance.name() + "-base"))
                .note(this::aliasNote, alias)
                .section(Phrase.of("copies.description"))
                .text("publish-description", description, Phrase.verbatim(""))
                .section(Phrase.of("copies.source"))
                .select("copy-snapshot", snapshot, snapshots, Phrase.of("copies.source.current"))
                .note(
                        () ->
                                instance.isUp() && snapshot.get().isEmpty()
                                        ? Note.caution("copies.source.stops")
                                        : Note.NONE,
                        snapshot);
    }

    private Note aliasNote() {
        var wanted = alias.get().strip();
        if (images.named(wanted).isPresent()) {
            return Note.danger("instances.name.taken", wanted);
        }
        return wanted.isEmpty() || ImagePublication.isAlias(wanted)
                ? Note.NONE
                : Note.danger("copies.alias.bad");
    }

    @Override
    protected boolean isComplete() {
        return !alias.get().isBlank() && aliasNote().equals(Note.NONE);
    }

    @Override
    protected void finish() {
        finished.accept(
                new CopyRequest.Publish(
                        InstanceKey.of(instance),
                        new ImagePublication(
                                snapshot.get(), alias.get().strip(), description.get().strip())));
    }
}
