package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.wizard.StockRemotes.Offer;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// Remembers which saved connection or remote is open, and opens it again at the next start. The
/// welcome page stays usable meanwhile, and whatever the user begins there takes precedence. For
/// the FX thread.
public final class LastCluster {
    private static final String SECTION = "cluster";

    private final Shell shell;
    private final Tasks tasks;
    private final ConnectServices services;
    private final Settings settings;
    private final Connections connections;

    /// Creates the object without reading or writing the settings; [#keep] and [#reopen] do that.
    public LastCluster(
            Shell shell,
            Tasks tasks,
            ConnectServices services,
            Settings settings,
            Connections connections) {
        this.shell = shell;
        this.tasks = tasks;
        this.services = services;
        this.settings = settings;
        this.connections = connections;
    }

    /// The settings section that records which cluster was opened last.
    ///
    /// @param last the id of the cluster's entry in the picker; empty if none was opened yet
    record Remembered(String last) {}

    /// Remembers each cluster that is opened from now on, if it can be found again by its name.
    public void keep(Lifetime lifetime) {
        lifetime.follow(
                shell.clusters().open(),
                open ->
                        open.map(ClusterEntry::id)
                                .filter(id -> !ClusterPicker.isSaved(id) || saved(id).isPresent())
                                .filter(id -> !id.equals(remembered()))
                                .ifPresent(this::remember));
    }

    /// Opens the remembered cluster in the background, if it still exists.
    public void reopen(Lifetime lifetime) {
        var id = remembered();
        if (id.isEmpty()) {
            return;
        }
        var attempt = lifetime.child();
        tasks.start(
                "find the last cluster",
                attempt,
                () -> ClusterPicker.isSaved(id) ? saved(id) : remote(id),
                found -> found.ifPresent(connection -> open(connection, attempt)),
                this::failed);
    }

    private void open(SavedConnection connection, Lifetime attempt) {
        var wait = shell.await(Phrase.of("connect.wait.open", connection.name()));
        attempt.atEnd(wait::close);
        var opened = shell.clusters().open().subscribe((_, _) -> wait.close());
        attempt.atEnd(opened::unsubscribe);
        tasks.start(
                "reopen the last cluster",
                attempt,
                () ->
                        ClusterOutage.openAnyway(
                                services.connector().open(connection),
                                services.connector(),
                                services.book().directory()),
                opening -> {
                    attempt.close();
                    arrived(opening);
                },
                failure -> {
                    attempt.close();
                    failed(failure);
                });
    }

    private void arrived(Opening opening) {
        if (shell.clusters().open().get().isPresent()
                || connections.isAsking()
                || shell.dialog().get().isPresent()) {
            if (opening instanceof Opening.Opened(var cluster)) {
                cluster.close();
            }
            return;
        }
        var connection = opening.connection();
        switch (opening) {
            case Opening.Opened(var cluster) ->
                    connections.opened(new ConnectWorkflow.Result(cluster, connection));
            case Opening.CertificateChanged _, Opening.CertificateUnknown _ ->
                    connections.switchTo(connection);
            case Opening.IdentityUnusable unusable when unusable.needsPassphrase() ->
                    connections.switchTo(connection);
            case Opening.Failed failed
                    when Logins.hasEnded(failed.trouble()) || Logins.isRejected(failed.trouble()) ->
                    connections.switchTo(connection);
            case Opening.Failed failed when Troubles.ofSsh(failed.trouble()).isEmpty() ->
                    tell(connection, ConnectErrors.of(failed).headline());
            default ->
                    tell(
                            connection,
                            Phrase.verbatim(
                                    new OpeningTexts(shell.messages().getValue()).of(opening)));
        }
    }

    /// Shows a notice with the reason why the last cluster could not be reopened; it stays until a
    /// cluster is opened.
    private void tell(SavedConnection connection, Phrase reason) {
        var notice =
                WindowNotice.of(
                        Tone.CAUTION,
                        Phrase.of("connect.reopen.failed", connection.name(), reason));
        shell.notices().add(notice);
        connections.untilOpened(notice);
    }

    private void failed(Throwable failure) {
        shell.notices()
                .add(WindowNotice.of(Tone.DANGER, WizardError.unexpected(failure).headline()));
    }

    private Optional<SavedConnection> saved(String id) {
        return services.book().connections().stream()
                .filter(connection -> ClusterPicker.id(connection).equals(id))
                .findFirst();
    }

    private Optional<SavedConnection> remote(String id) {
        return services.remotes().get().remotes().stream()
                .map(Offer::of)
                .filter(offer -> offer.id().equals(id))
                .map(Offer::connection)
                .findFirst();
    }

    private String remembered() {
        var last = settings.read(SECTION, Remembered.class, new Remembered("")).last();
        return last == null ? "" : last;
    }

    private void remember(String id) {
        settings.write(SECTION, new Remembered(id));
        settings.save();
    }
}
