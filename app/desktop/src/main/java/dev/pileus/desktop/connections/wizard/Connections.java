package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.util.Optional;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The clusters that can be opened: fills the cluster picker from the saved connections and the
/// stock clients' remotes, opens what is picked, and offers to add and edit connections. For the FX
/// thread.
public final class Connections {
    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    private final Shell shell;
    private final Tasks tasks;
    private final ConnectServices services;
    private final Lifetime lifetime;
    private final Receiver receiver;
    private final StockRemotes remotes;
    private final ClusterPicker picker;
    private final ConnectWizard wizard;

    /// Creates the manager of the cluster picker's connections; nothing is shown until [#start()].
    ///
    /// @param receiver gets each cluster that was opened
    public Connections(
            Shell shell,
            Tasks tasks,
            ConnectServices services,
            Lifetime lifetime,
            Receiver receiver) {
        this.shell = shell;
        this.tasks = tasks;
        this.services = services;
        this.lifetime = lifetime;
        this.receiver = receiver;
        this.remotes = new StockRemotes(services.remotes(), tasks, lifetime);
        this.picker = new ClusterPicker(services.book(), remotes);
        this.wizard = new ConnectWizard(shell, tasks, services, remotes, this::opened);
    }

    /// Receives a newly opened cluster and shows it in place of the previous one.
    @FunctionalInterface
    public interface Receiver {
        /// Takes ownership of an opened cluster connection.
        ///
        /// @param cluster to be closed by the receiver
        /// @param entry as the picker shows it
        /// @param remote its remote name in a stock client; empty if it has none
        void open(ClusterConnection cluster, ClusterEntry entry, String remote);
    }

    /// Fills the picker, keeps it up to date, and registers the actions for connections and tokens.
    public void start() {
        shell.clusters().openWith(this::pick);
        shell.clusters().connectWith(this::connect);
        lifetime.follow(remotes.found(), _ -> refresh());
        lifetime.atEnd(wizard::leave);
        remotes.refresh();
        services.book()
                .notices()
                .forEach(text -> shell.notices().add(WindowNotice.of(Tone.CAUTION, text)));
        var actions = shell.actions();
        actions.add(
                Action.of(
                        "connect.add",
                        Phrase.of("connect.add"),
                        MaterialDesignP.PLUS,
                        Entity.Console.class::isInstance,
                        _ -> add()),
                lifetime);
        actions.add(
                Action.of(
                        "connect.edit",
                        Phrase.of("connect.edit"),
                        MaterialDesignP.PENCIL,
                        entity -> entity instanceof Entity.Console && hasSaved(),
                        _ -> edit()),
                lifetime);
        actions.add(
                Action.of(
                        "token.check",
                        Phrase.of("connect.check"),
                        MaterialDesignK.KEY_OUTLINE,
                        Entity.Console.class::isInstance,
                        _ ->
                                WizardDialog.open(
                                        shell,
                                        lifetime,
                                        _ ->
                                                new TokenCheck(
                                                        tasks,
                                                        services.connector(),
                                                        this::connect))),
                lifetime);
    }

    /// Opens the wizard that connects to another cluster, after a confirmation if unfinished work
    /// would be lost.
    public void add() {
        connect("");
    }

    private void connect(String typed) {
        shell.unfinished().beforeSwitching(() -> wizard.ask(typed));
    }

    /// Opens a cluster along its saved route.
    public void open(Target target) {
        open(target, Optional.empty());
    }

    /// Opens the cluster that the user named on the command line.
    public void open(Target target, Optional<Route> route) {
        tasks.start(
                "resolve target",
                lifetime,
                () -> services.connector(route).find(target),
                resolution -> resolved(resolution, route),
                failed -> say(WizardError.unexpected(failed)));
    }

    /// Returns the picker entry of an opened cluster. One that is known only by its socket path
    /// gets its default name.
    public ClusterEntry entryOf(ClusterConnection cluster) {
        var entry = picker.entry(cluster.connection());
        return ConnectionNames.isPath(entry.name())
                ? new ClusterEntry(
                        entry.id(),
                        ConnectionNames.obvious(cluster),
                        ClusterEntry.Origin.FOUND,
                        entry.detail(),
                        entry.tone())
                : entry;
    }

    /// Offers to name the open cluster. The name belongs to its connection, which is saved first.
    public void offerNaming(ClusterConnection cluster, Lifetime shown) {
        var open = shell.clusters().open();
        shown.follow(
                open,
                now ->
                        now.filter(entry -> entry.origin() == ClusterEntry.Origin.SAVED)
                                .map(ClusterEntry::name)
                                .ifPresent(cluster::rename));
        Runnable name =
                () -> {
                    var before = shell.clusters().openName().orElse("");
                    tasks.start(
                            "save connection",
                            shown,
                            () -> saved(cluster, before),
                            saved -> {
                                open.set(open.get().map(entry -> renamed(entry, saved)));
                                refresh();
                                edit();
                            },
                            failed -> say(WizardError.unexpected(failed)));
                };
        shell.actions()
                .add(
                        Action.of(
                                "connect.rename",
                                Phrase.of("connect.rename"),
                                MaterialDesignP.PENCIL,
                                Entity.Console.class::isInstance,
                                _ -> name.run()),
                        shown);
    }

    private SavedConnection saved(ClusterConnection cluster, String shownName) throws IOException {
        var book = services.book();
        var name = new ConnectionNames(book).current(cluster, shownName);
        var known = book.named(name);
        return known.isPresent() ? known.get() : book.remember(cluster, name);
    }

    /// Saves, in the background, the addresses of a saved connection's present members.
    public void remember(ClusterConnection cluster, ClusterEntry entry) {
        if (entry.origin() != ClusterEntry.Origin.SAVED) {
            return;
        }
        tasks.start(
                "save addresses",
                lifetime,
                () -> {
                    services.book().update(entry.name(), cluster);
                    return entry;
                },
                _ -> refresh(),
                failed -> LOG.warn("Addresses of {} were not saved", entry.name(), failed));
    }

    /// Returns whether the window shows the cluster of this connection.
    public boolean isOpen(SavedConnection connection) {
        var entry = picker.entry(connection);
        return picker.connection(entry).equals(Optional.of(connection))
                && shell.clusters()
                        .open()
                        .get()
                        .filter(open -> open.id().equals(entry.id()))
                        .isPresent();
    }

    boolean isAsking() {
        return wizard.isRunning();
    }

    /// Removes the given window notice, such as one about a failed attempt to connect, as soon as a
    /// cluster is opened.
    void untilOpened(WindowNotice notice) {
        var opening = shell.clusters().open().subscribe((_, _) -> shell.notices().remove(notice));
        lifetime.atEnd(opening::unsubscribe);
    }

    private void edit() {
        shell.dialog().set(Optional.of(this::openSaved));
    }

    private void editRoute(SavedConnection connection) {
        WizardDialog.open(
                shell,
                lifetime,
                close ->
                        new RouteWorkflow(
                                tasks,
                                services.book(),
                                connection,
                                () -> {
                                    close.run();
                                    edit();
                                }));
    }

    private Node openSaved(Messages messages, Lifetime shown) {
        return Screens.CONNECT_SAVED.open(
                messages,
                new SavedConnectionsController(
                        services.book(),
                        tasks,
                        lifetime,
                        this::changed,
                        this::editRoute,
                        messages,
                        shell::closeDialog));
    }

    /// Refreshes the picker, and the open cluster's entry if its connection was renamed.
    private void changed(SavedConnection before, Optional<SavedConnection> now) {
        var open = shell.clusters().open();
        var id = ClusterPicker.id(before);
        now.flatMap(renamed ->
                        open.get()
                                .filter(entry -> entry.id().equals(id))
                                .map(entry -> renamed(entry, renamed)))
                .ifPresent(entry -> open.set(Optional.of(entry)));
        refresh();
    }

    private static ClusterEntry renamed(ClusterEntry entry, SavedConnection renamed) {
        return new ClusterEntry(
                ClusterPicker.id(renamed),
                renamed.name(),
                ClusterEntry.Origin.SAVED,
                entry.detail(),
                entry.tone());
    }

    private boolean hasSaved() {
        return !services.book().connections().isEmpty();
    }

    private void resolved(Resolution resolution, Optional<Route> route) {
        switch (resolution) {
            case Resolution.Found(var connection, var origin) ->
                    switchVia(connection, services.connector(route).route(connection));
            case Resolution.UnknownName(var name, var _, var _) ->
                    say(ConnectErrors.unknownName(name));
            case Resolution.Unusable(var fault) -> say(ConnectErrors.unusable(fault));
        }
    }

    void pick(ClusterEntry entry) {
        picker.connection(entry).ifPresent(this::switchTo);
    }

    /// Opens a connection, and asks for what it lacks, such as a login or a passphrase.
    public void switchTo(SavedConnection connection) {
        switchVia(connection, services.connector().route(connection));
    }

    private void switchVia(SavedConnection connection, Route route) {
        shell.unfinished().beforeSwitching(() -> wizard.open(connection, route));
    }

    private void say(WizardError error) {
        shell.notices().add(WindowNotice.of(Tone.DANGER, error.headline()));
    }

    void opened(ConnectWorkflow.Result result) {
        refresh();
        receiver.open(
                result.cluster(),
                picker.entry(result.connection()),
                picker.stockName(result.connection()));
    }

    void refresh() {
        shell.clusters().offered().removeIf(entry -> entry.origin() != ClusterEntry.Origin.SANDBOX);
        shell.clusters().offered().addAll(picker.all());
    }
}
