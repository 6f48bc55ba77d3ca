package dev.pileus.desktop.networks;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;

/// The form for a forward: its ports and its default target.
final class ForwardWorkflow extends NetworkItemWorkflow<ForwardKind.Id, ForwardKind.Update> {
    private final ForwardKind.Update present;
    private final EntryRowsEditor ports;
    private final StringProperty rest;

    ForwardWorkflow(
            Tasks tasks,
            Start<ForwardKind.Id, ForwardKind.Update> start,
            Consumer<PlanRequest> finished) {
        super(tasks, start, finished);
        present = start.content();
        ports =
                new EntryRowsEditor(
                        "ports",
                        List.of(
                                "protocol",
                                "listen_port",
                                "target_address",
                                "target_port",
                                "description"),
                        present.ports(),
                        targets());
        rest = new SimpleStringProperty(present.config().getOrDefault("target_address", ""));
        watch(inputs());
    }

    @Override
    List<ObservableValue<?>> inputs() {
        return List.of(ports.entries(), rest);
    }

    @Override
    void fillContent(Form form) {
        ports.fill(form);
        form.section(Phrase.of("networks.field.rest"))
                .suggesting("forward-rest", rest, FXCollections.observableList(targets()));
    }

    @Override
    ForwardKind.Update content() {
        return new ForwardKind.Update(
                description.get().strip(),
                with(present.config(), "target_address", EntryRowsEditor.address(rest.get())),
                ports.entries().getValue());
    }
}
