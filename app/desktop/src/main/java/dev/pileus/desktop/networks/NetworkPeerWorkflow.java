package dev.pileus.desktop.networks;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.networks.NetworkPeerKind;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;

/// The form for a peer. Its target can be chosen only at its creation.
final class NetworkPeerWorkflow
        extends NetworkItemWorkflow<NetworkPeerKind.Id, NetworkPeerKind.Update> {
    private final NetworkPeerKind.Update present;
    private final StringProperty target = new SimpleStringProperty("");

    NetworkPeerWorkflow(
            Tasks tasks,
            Start<NetworkPeerKind.Id, NetworkPeerKind.Update> start,
            Consumer<PlanRequest> finished) {
        super(tasks, start, finished);
        present = start.content();

        watch(inputs());
    }

    @Override
    List<ObservableValue<?>> inputs() {
        return List.of(target);
    }

    @Override
    void fillContent(Form form) {
        form.section(Phrase.of("networks.field.peer"));
        if (isNew()) {
            var others =
                    OvnStates.networks(survey.image()).stream()
                            .filter(one -> !one.equals(survey.network()))
                            .map(one -> one.project() + "/" + one.name())
                            .toList();
            form.suggesting("peer-target", target, FXCollections.observableList(others));
        } else {
            form.note(Phrase.verbatim(present.target()));
        }
    }

    @Override
    NetworkPeerKind.Update content() {
        var typed = target.get().strip();
        int slash = typed.indexOf('/');
        var peer =
                isNew()
                        ? NetworkPeerKind.Update.to(
                                slash <= 0 ? survey.network().project() : typed.substring(0, slash),
                                typed.substring(slash + 1))
                        : present;
        return peer.described(description.get().strip());
    }
}
