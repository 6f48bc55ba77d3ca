package dev.pileus.desktop.fleet;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.connections.wizard.Connections;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.fleet.ClusterSummary;
import dev.pileus.model.fleet.FleetEntry;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Offers the list of all clusters, and carries out what is chosen there. FX thread only.
public final class FleetWorkflow {
    private final Shell shell;
    private final Tasks tasks;
    private final ConnectServices services;
    private final Connections connections;

    public FleetWorkflow(
            Shell shell, Tasks tasks, ConnectServices services, Connections connections) {
        this.shell = shell;
        this.tasks = tasks;
        this.services = services;
        this.connections = connections;
    }

    /// Registers the action for the cluster picker, the search and the welcome page.
    public void offer(Lifetime lifetime) {
        shell.actions()
                .add(
                        Action.of(
                                "fleet.show",
                                Phrase.of("fleet.show"),
                                MaterialDesignF.FORMAT_LIST_BULLETED,
                                Entity.Console.class::isInstance,
                                _ -> shell.dialog().set(Optional.of(this::list))),
                        lifetime);
    }

    private Node list(Messages messages, Lifetime shown) {
        var poll = new FleetPoll(tasks, services, shown, this::failed);
        poll.start();
        return Screens.FLEET_LIST.open(messages, new FleetController(this, poll, messages, shown));
    }

    private void failed(Throwable fault) {
        close();
        shell.notices().add(WindowNotice.of(Tone.DANGER, ErrorTexts.of(fault)));
    }

    /// Stays on a cluster that is open and can be read, since reopening would end its terminals.
    void open(FleetEntry.Usable entry, ClusterSummary.Condition condition) {
        close();
        if (condition == ClusterSummary.Condition.UNKNOWN
                || !connections.isOpen(entry.connection())) {
            connections.switchTo(entry.connection());
        }
    }

    void add() {
        close();
        connections.add();
    }

    void close() {
        shell.closeDialog();
    }
}
