package dev.pileus.desktop.networks;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.networks.ListenerKind;
import dev.pileus.model.networks.NetworkItem;
import dev.pileus.model.networks.NetworkItemKind;
import dev.pileus.model.networks.NetworkSurvey;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The form for a new or existing forward, load balancer or peer: its name and description, and the
/// fields of a subclass.
abstract class NetworkItemWorkflow<S extends NetworkItem.Id, U extends Record>
        extends FormWorkflow {
    final NetworkSurvey survey;
    final StringProperty description;
    private final Start<S, U> start;
    private final StringProperty name;
    private final StringProperty member;
    private final Consumer<PlanRequest> finished;

    /// What the form begins with.
    ///
    /// @param id has no name if the item is new
    record Start<S extends NetworkItem.Id, U extends Record>(
            NetworkItemKind<S, U> kind, S id, U content, String etag, NetworkSurvey survey) {}

    NetworkItemWorkflow(Tasks tasks, Start<S, U> start, Consumer<PlanRequest> finished) {
        super(
                tasks,
                start.id().name().isEmpty()
                        ? Phrase.of(
                                "networks.title." + start.kind().descriptor().id(),
                                start.id().network())
                        : Phrase.of("networks.title.edit", start.id().title()),
                Phrase.of("acl.review"));
        this.start = start;
        this.finished = finished;
        survey = start.survey();
        name = new SimpleStringProperty(start.id().name());
        member = new SimpleStringProperty(start.id().member());
        description =
                new SimpleStringProperty(
                        start.kind().toFields(start.content()).asConfigUpdate().description());
        watch(List.of(name, member, description));
    }

    abstract void fillContent(Form form);

    /// Returns the values on which the [#content] depends, besides the description.
    abstract List<ObservableValue<?>> inputs();

    abstract U content();

    final boolean isNew() {
        return start.id().name().isEmpty();
    }

    /// Returns the addresses of the network's instances, to choose a target from.
    final List<String> targets() {
        return survey.book().holdings().stream()
                .filter(one -> one.nic().isPresent())
                .map(EntryRowsEditor::suggestion)
                .toList();
    }

    /// Returns a copy of some keys in which one is set, or removed if its value is empty.
    static Map<String, String> with(Map<String, String> config, String key, String value) {
        var changed = new HashMap<>(config);
        changed.put(key, value);
        changed.remove(key, "");
        return changed;
    }

    @Override
    protected boolean isWide() {
        return start.kind() instanceof ListenerKind;
    }

    @Override
    protected final void fill(Form form) {
        var identity =
                new HBox(
                        10,
                        form.part()
                                .section(Phrase.of("networks.field." + start.kind().nameField()))
                                .code("item-name", name, Phrase.verbatim(""))
                                .node());
        if (!member.get().isEmpty()) {
            identity.getChildren()
                    .add(
                            form.part()
                                    .section(Phrase.of("networks.column.member"))
                                    .select("item-member", member, survey.image().memberNames())
                                    .node());
        }
        ((Region) identity.getChildren().getFirst()).setMinWidth(220);
        identity.setDisable(!isNew());
        var described =
                form.part()
                        .section(Phrase.of("networks.field.description"))
                        .text("item-description", description, Phrase.verbatim(""))
                        .node();
        HBox.setHgrow(described, Priority.ALWAYS);
        form.add(new HBox(10, identity, described));
        if (isNew() && start.kind() instanceof ListenerKind) {
            form.note(PublishPortWorkflow.listenHint(survey));
        }
        fillContent(form);
        form.fault(
                this::fault,
                Stream.concat(Stream.of(name, member), inputs().stream())
                        .toArray(ObservableValue<?>[]::new));
    }

    private S id() {
        return isNew() ? start.kind().id(survey.network(), name.get(), member.get()) : start.id();
    }

    private Optional<Phrase> fault() {
        if (isNew() && start.kind().find(id(), survey.image()).isPresent()) {
            return Optional.of(Phrase.of("definitions.resource.exists", id().title()));
        }
        return name.get().isBlank()
                ? Optional.empty()
                : start.kind().fault(id(), content(), survey.network());
    }

    @Override
    protected final boolean isComplete() {
        return !name.get().isBlank()
                && (isNew() || !content().equals(start.content()))
                && fault().isEmpty();
    }

    @Override
    protected final void finish() {
        finished.accept(
                isNew()
                        ? new ResourceRequest.Create(id(), content())
                        : new ResourceRequest.Edit(id(), content(), start.etag()));
    }
}
