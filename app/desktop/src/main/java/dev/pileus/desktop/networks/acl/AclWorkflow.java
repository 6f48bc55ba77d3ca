package dev.pileus.desktop.networks.acl;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAcl.Direction;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// The form for a new or existing ACL: its name, description and rules.
final class AclWorkflow extends FormWorkflow {
    private final NetworkAcl present;
    private final ClusterImage image;
    private final Consumer<NetworkAcl> finished;
    private final StringProperty name;
    private final StringProperty description;
    private final AclRulesEditor ingress;
    private final AclRulesEditor egress;
    private final ObjectProperty<Direction> shown = new SimpleObjectProperty<>(Direction.INGRESS);

    /// Creates the form.
    ///
    /// @param present has no name if the ACL is new
    AclWorkflow(
            Tasks tasks, NetworkAcl present, ClusterImage image, Consumer<NetworkAcl> finished) {
        super(
                tasks,
                present.name().isEmpty()
                        ? Phrase.of("acl.create.title", present.project())
                        : Phrase.of("acl.edit.title", present.name()),
                Phrase.of("acl.review"));
        this.present = present;
        this.image = image;
        this.finished = finished;
        name = new SimpleStringProperty(present.name());
        description = new SimpleStringProperty(present.description());
        var actions = AclRule.actions(image.capabilities());
        ingress = new AclRulesEditor(Direction.INGRESS, present.ingress(), actions);
        egress = new AclRulesEditor(Direction.EGRESS, present.egress(), actions);
        watch(List.of(name, description, ingress.rules(), egress.rules()));
    }

    @Override
    protected boolean isWide() {
        return true;
    }

    @Override
    protected void fill(Form form) {
        var named =
                form.part()
                        .section(Phrase.of("definitions.name"))
                        .text("acl-name", name, Phrase.verbatim(""))
                        .node();
        named.setDisable(!present.name().isEmpty());
        var described =
                form.part()
                        .section(Phrase.of("definitions.description"))
                        .text("acl-description", description, Phrase.verbatim(""))
                        .node();
        HBox.setHgrow(described, Priority.ALWAYS);
        form.add(new HBox(10, named, described))
                .choice(shown, List.of(ingress.choice(form.part()), egress.choice(form.part())))
                .note(
                        () ->
                                fault().map(text -> new Note(Tone.DANGER, text))
                                        .orElseGet(() -> Note.neutral("acl.rules.note")),
                        name,
                        ingress.rules(),
                        egress.rules());
    }

    private Optional<Phrase> fault() {
        var id = edited().id();
        if (!id.equals(present.id())) {
            if (!NetworkAcl.isName(id.name())) {
                return Optional.of(Phrase.of("acl.bad.name"));
            }
            if (NetworkAclKind.INSTANCE.find(id, image).isPresent()) {
                return Optional.of(Phrase.of("definitions.name.taken", id.name()));
            }
        }
        return ingress.fault().or(egress::fault);
    }

    private NetworkAcl edited() {
        return new NetworkAcl(
                name.get().strip(),
                present.project(),
                description.get(),
                ingress.rules().getValue(),
                egress.rules().getValue(),
                present.config(),
                present.usedBy());
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank() && !edited().equals(present) && fault().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(edited());
    }
}
