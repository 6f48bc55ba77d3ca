package dev.pileus.desktop.networks;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.networks.LoadBalancerKind;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/// The form for a load balancer: its backends, ports and health check.
final class LoadBalancerWorkflow
        extends NetworkItemWorkflow<LoadBalancerKind.Id, LoadBalancerKind.Update> {
    private final LoadBalancerKind.Update present;
    private final EntryRowsEditor backends;
    private final EntryRowsEditor ports;
    private final BooleanProperty checks;

    LoadBalancerWorkflow(
            Tasks tasks,
            Start<LoadBalancerKind.Id, LoadBalancerKind.Update> start,
            Consumer<PlanRequest> finished) {
        super(tasks, start, finished);
        present = start.content();
        backends =
                new EntryRowsEditor(
                        "backends",
                        List.of("name", "target_address", "target_port", "description"),
                        present.backends(),
                        targets());
        ports =
                new EntryRowsEditor(
                        "ports",
                        List.of("protocol", "listen_port", "target_backend", "description"),
                        present.ports(),
                        List.of());
        checks = new SimpleBooleanProperty(present.checksHealth());
        watch(inputs());
    }

    @Override
    List<ObservableValue<?>> inputs() {
        return List.of(backends.entries(), ports.entries(), checks);
    }

    @Override
    void fillContent(Form form) {
        backends.fill(form);
        ports.fill(form);
        if (survey.image().capabilities().networks().checksBackendHealth()) {
            form.tick("balancer-checks", Phrase.of("networks.field.checks"), checks);
        }
    }

    @Override
    LoadBalancerKind.Update content() {
        var config =
                checks.get() == present.checksHealth()
                        ? present.config()
                        : with(present.config(), "healthcheck", checks.get() ? "true" : "");
        return new LoadBalancerKind.Update(
                description.get().strip(),
                config,
                backends.entries().getValue(),
                ports.entries().getValue());
    }
}
