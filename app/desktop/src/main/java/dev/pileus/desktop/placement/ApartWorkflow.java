package dev.pileus.desktop.placement;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.internal.apart.ApartBreaks;
import dev.pileus.model.internal.apart.edit.ApartRequest;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;

/// Asks for the name of the rule that keeps instances apart.
final class ApartWorkflow extends FormWorkflow {
    private final StringProperty name = new SimpleStringProperty("");
    private final ClusterImage image;
    private final List<InstanceKey> instances;
    private final Consumer<ApartRequest> finished;

    ApartWorkflow(
            Tasks tasks,
            ClusterImage image,
            List<InstanceKey> instances,
            Consumer<ApartRequest> finished) {
        super(
                tasks,
                Phrase.of("apart.ask", ApartBreaks.names(instances)),
                Phrase.of("wizard.plan"));
        this.image = image;
        this.instances = instances;
        this.finished = finished;
        watch(List.of(name));
    }

    @Override
    protected void fill(Form form) {
        var existing = FXCollections.observableArrayList(ApartRequest.existing(image, instances));
        form.explanation(Phrase.of("apart.ask.meaning"))
                .section(Phrase.of("apart.name"))
                .suggesting("apart-name", name, existing)
                .fault(this::problem, name)
                .note(ApartBreaks.serverIgnoresKey(image));
    }

    private ApartRequest request() {
        return new ApartRequest(instances, name.get().strip());
    }

    private Optional<Phrase> problem() {
        return name.get().isBlank() ? Optional.empty() : request().nameProblem(image);
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank() && problem().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(request());
    }
}
