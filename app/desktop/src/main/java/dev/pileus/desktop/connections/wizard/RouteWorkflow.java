package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;

/// Changes the route of a saved connection without contacting its cluster.
final class RouteWorkflow extends FormWorkflow {
    private final RouteInputs inputs = new RouteInputs();
    private final ConnectionBook book;
    private final String name;
    private final Runnable saved;

    RouteWorkflow(Tasks tasks, ConnectionBook book, SavedConnection connection, Runnable saved) {
        super(
                tasks,
                Phrase.of("connect.route.title", connection.name()),
                Phrase.of("connect.route.save"));
        this.book = book;
        this.name = connection.name();
        this.saved = saved;
        inputs.show(book.route(connection));
        watch(inputs.all());
    }

    @Override
    protected void fill(Form form) {
        inputs.addTo(form.explanation(Phrase.of("connect.route.later")));
    }

    @Override
    protected boolean isComplete() {
        return inputs.isComplete();
    }

    @Override
    protected void finish() {
        var route = inputs.chosen().orElseThrow();
        await(
                Phrase.of("connect.wait.save"),
                () -> book.route(name, route),
                found -> {
                    if (found) {
                        saved.run();
                    } else {
                        fail(ConnectErrors.unknownName(name));
                    }
                });
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return ConnectErrors.unsaved(failure);
    }
}
