package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.wizard.ConnectWorkflow.Result;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import java.util.function.Consumer;

/// Starts the connect wizard, one at a time. It ends with an open cluster, or when the user leaves.
final class ConnectWizard {
    private final Shell shell;
    private final Tasks tasks;
    private final ConnectServices services;
    private final StockRemotes remotes;
    private final Consumer<Result> finished;
    private Lifetime current = new Lifetime();
    private boolean running;

    ConnectWizard(
            Shell shell,
            Tasks tasks,
            ConnectServices services,
            StockRemotes remotes,
            Consumer<Result> finished) {
        this.shell = shell;
        this.tasks = tasks;
        this.services = services;
        this.remotes = remotes;
        this.finished = finished;
    }

    /// Opens the wizard on the page that asks for a server.
    ///
    /// @param typed a trust token or an address, which is tried at once; may be blank
    void ask(String typed) {
        var lifetime = begin();
        remotes.refresh();
        var workflow =
                new ConnectWorkflow(services, remotes, tasks, result -> end(lifetime, result));
        if (!typed.isBlank()) {
            workflow.inputs().enter(typed);
            workflow.next();
        } else if (remotes.foundNothing()) {
            workflow.inputs().way.set(ConnectInputs.Way.TOKEN);
        }
        new WizardDialog(shell, workflow, lifetime).show();
    }

    /// Opens a saved connection or client remote; shows the wizard only if that is slow or needs
    /// the user's input.
    void open(SavedConnection connection, Route route) {
        var lifetime = begin();
        var wait = shell.await(Phrase.of("connect.wait.open", connection.name()));
        lifetime.atEnd(wait::close);
        var workflow =
                ConnectWorkflow.opening(
                        connection,
                        route,
                        services,
                        remotes,
                        tasks,
                        result -> end(lifetime, result));
        lifetime.follow(
                workflow.state(),
                state -> {
                    if (state.waiting().isEmpty()) {
                        wait.close(); // from here on the console waits for the user
                    }
                });
        new WizardDialog(shell, workflow, lifetime).showWhenNeeded();
    }

    /// Returns whether a wizard is running, even one that is not shown yet.
    boolean isRunning() {
        return running;
    }

    /// Closes the running wizard, if any.
    void leave() {
        current.close();
    }

    private Lifetime begin() {
        leave();
        current = new Lifetime();
        running = true;
        current.atEnd(() -> running = false);
        return current;
    }

    private void end(Lifetime lifetime, Result result) {
        lifetime.close();
        finished.accept(result);
    }
}
