package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Comparison;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Introduction;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.connections.CertificateAcceptance;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.IdentityException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/// The connect wizard: choose a server, verify its certificate, gain its trust, and name the
/// connection.
final class ConnectWorkflow extends WizardWorkflow<ConnectPage> {

    private final ConnectServices services;
    private final StockRemotes remotes;
    private final Tasks tasks;
    private final Consumer<Result> finished;
    private final ConnectInputs inputs;
    private final ConnectErrors errors = new ConnectErrors(this::useOwnCertificate);
    private volatile @Nullable ClusterConnection handedOver;

    /// Creates the connect wizard, starting on the page that asks for a server.
    ///
    /// @param finished gets the open cluster
    ConnectWorkflow(
            ConnectServices services,
            StockRemotes remotes,
            Tasks tasks,
            Consumer<Result> finished) {
        this(services, remotes, tasks, finished, new ConnectPage.Choose());
    }

    private ConnectWorkflow(
            ConnectServices services,
            StockRemotes remotes,
            Tasks tasks,
            Consumer<Result> finished,
            ConnectPage first) {
        super(tasks, first);
        this.services = services;
        this.remotes = remotes;
        this.tasks = tasks;
        this.finished = finished;
        this.inputs = new ConnectInputs(services.time());
        watch(inputs.all());
    }

    /// The wizard's result. The receiver must close the cluster connection.
    ///
    /// @param connection as it was saved, or as it was picked
    record Result(ClusterConnection cluster, SavedConnection connection) {}

    /// Creates the wizard and immediately starts opening a connection that was chosen outside it,
    /// e.g. in the cluster picker.
    static ConnectWorkflow opening(
            SavedConnection connection,
            Route route,
            ConnectServices services,
            StockRemotes remotes,
            Tasks tasks,
            Consumer<Result> finished) {
        var first = new ConnectPage.Reach(connection);
        var workflow = new ConnectWorkflow(services, remotes, tasks, finished, first);
        workflow.inputs.route.show(route);
        workflow.open(connection);
        return workflow;
    }

    ConnectInputs inputs() {
        return inputs;
    }

    @Override
    public Phrase title() {
        return Phrase.of("connect.title");
    }

    @Override
    protected List<Phrase> steps() {
        return ConnectPage.STEPS;
    }

    @Override
    protected Phrase step(ConnectPage page) {
        return page.step();
    }

    @Override
    protected Node open(ConnectPage page, Messages messages, Lifetime shown) {
        return new ConnectPages(this, remotes, messages, shown).open(page);
    }

    @Override
    protected Optional<Phrase> nextTitle(ConnectPage page) {
        return page.nextTitle(inputs);
    }

    @Override
    protected boolean isComplete(ConnectPage page) {
        return switch (page) {
            case ConnectPage.Choose _ -> inputs.nameServer();
            case ConnectPage.Reach _ -> inputs.route.isComplete();
            case ConnectPage.Unlock _ -> !inputs.passphrase.get().isEmpty();
            case ConnectPage.Compare compare -> comparison(compare).allowsToGoOn();
            case ConnectPage.Mismatch mismatch ->
                    mismatch.canBeAccepted()
                            && Comparison.of(inputs.expected.get(), mismatch.presented())
                                    == Comparison.SAME;
            case ConnectPage.Login _ -> false;
            case ConnectPage.Trust _ -> inputs.hasTrustInput();
            case ConnectPage.Name name -> !inputs.name.get().isBlank() && nameFault(name).isEmpty();
        };
    }

    @Override
    protected void advance(ConnectPage page) {
        switch (page) {
            case ConnectPage.Choose _ -> reachChosen();
            case ConnectPage.Reach(var connection) -> open(connection);
            case ConnectPage.Unlock unlock -> unlock(unlock.connection());
            case ConnectPage.Compare compare ->
                    open(compare.connection().pinned(compare.fingerprint()));
            case ConnectPage.Mismatch mismatch -> accept(mismatch);
            case ConnectPage.Login _ -> back();
            case ConnectPage.Trust trust -> hasTrustInput(trust.connection());
            case ConnectPage.Name(var cluster) -> save(cluster);
        }
    }

    @Override
    protected boolean settlesPagesBefore(ConnectPage page) {
        return page instanceof ConnectPage.Name || page instanceof ConnectPage.Login;
    }

    @Override
    protected WizardError explain(ConnectPage page, Throwable failure) {
        return page instanceof ConnectPage.Name || failure instanceof IOException
                ? ConnectErrors.unsaved(failure)
                : super.explain(page, failure);
    }

    /// Cancels pending work, except on the last page, where saving cannot be cancelled.
    @Override
    public void stop() {
        if (!(page() instanceof ConnectPage.Name)) {
            super.stop();
        }
    }

    /// Cancels background work, clears the entered secrets, and closes the cluster connection
    /// unless it was delivered as the wizard's result.
    @Override
    public void close() {
        inputs.forgetSecrets();
        super.close();
    }

    Comparison comparison(ConnectPage.Compare page) {
        return Comparison.of(inputs.expected.get(), page.fingerprint());
    }

    /// Returns an error message if another cluster's connection has the entered name.
    Optional<Phrase> nameFault(ConnectPage.Name page) {
        return new ConnectionNames(services.book())
                .takenBy(inputs.name.get(), page.cluster().connection())
                .map(other -> Phrase.of("connect.name.taken", ConnectionNames.addressOf(other)));
    }

    /// Opens the connection with the console's own certificate instead of that of the `incus` or
    /// `lxc` client.
    void useOwnCertificate(SavedConnection connection) {
        open(connection.presenting(new IdentityChoice.Own()));
    }

    private void reachChosen() {
        switch (inputs.way.get()) {
            case FOUND -> inputs.offer.get().ifPresent(offer -> open(offer.connection()));
            case ADDRESS -> resolve(inputs.address.get());
            case SOCKET, SSH -> resolve(inputs.socketAddress());
            case TOKEN -> {
                var token = inputs.token.get();
                Connector.connection(token)
                        .ifPresentOrElse(
                                connection -> hasTrustInput(connection, token),
                                () -> fail(ConnectErrors.tokenWithoutAddress()));
            }
        }
    }

    /// Opens an address. If it is known, its pinned fingerprint and client certificate are reused.
    private void resolve(String address) {
        var target = new Target.Address(Endpoint.parse(address));
        var connector = services.connector(inputs.chosenRoute());
        newAttempt();
        await(
                Phrase.of("connect.wait.reach", ConnectionNames.addressOf(target.endpoint())),
                () -> connector.find(target),
                resolution -> {
                    switch (resolution) {
                        case Resolution.Found(var connection, var _) -> open(connection);
                        case Resolution.UnknownName(var name, var _, var _) ->
                                fail(ConnectErrors.unknownName(name));
                        case Resolution.Unusable(var fault) -> fail(ConnectErrors.unusable(fault));
                    }
                });
    }

    private void open(SavedConnection connection) {
        reach(connection, connector -> connector.open(connection));
    }

    private void accept(ConnectPage.Mismatch page) {
        var acceptance =
                new CertificateAcceptance(
                        services.book(), services.connector(inputs.chosenRoute()));
        newAttempt();
        await(
                Phrase.of("connect.wait.save"),
                () -> acceptance.accept(page.connection(), page.presented()),
                this::open);
    }

    /// Decrypts the client's private key with the entered passphrase, then tries to connect again.
    private void unlock(SavedConnection connection) {
        var passphrase = inputs.passphrase.get().toCharArray();
        var token = inputs.way.get() == ConnectInputs.Way.TOKEN ? inputs.token.get() : "";
        inputs.passphrase.set("");
        reach(
                connection,
                connector -> {
                    try {
                        connector.unlock(connection, passphrase);
                    } catch (IdentityException unusable) {
                        return new Opening.IdentityUnusable(connection, unusable);
                    }
                    return token.isEmpty()
                            ? connector.open(connection)
                            : connector.openWithToken(connection, token);
                });
    }

    private void hasTrustInput(SavedConnection connection) {
        switch (inputs.introduction.get()) {
            case TOKEN -> hasTrustInput(connection, inputs.trustToken.get());
            case PASSWORD -> {
                var password = inputs.password.get();
                reach(
                        introducing(connection),
                        via -> via.openWithPassword(connection, services.self(), password));
            }
            case BY_HAND -> open(connection);
            case SIGN_ON -> open(Logins.using(connection));
        }
    }

    private void hasTrustInput(SavedConnection connection, String token) {
        reach(introducing(connection), connector -> connector.openWithToken(connection, token));
    }

    private static Phrase reaching(SavedConnection connection) {
        return Phrase.of("connect.wait.reach", ConnectionNames.addressOf(connection));
    }

    private static Phrase introducing(SavedConnection connection) {
        return Phrase.of("connect.wait.trust", ConnectionNames.addressOf(connection));
    }

    /// Opens a connection in the background. Unless it is delivered as the wizard's result, it is
    /// closed when the next attempt begins or the wizard ends, even if it is established only after
    /// that.
    private void reach(Phrase what, Function<Connector, Opening> work) {
        var connector = services.connector(inputs.chosenRoute());
        var attempt = newAttempt();
        await(
                what,
                () -> {
                    var opening = work.apply(connector);
                    if (opening instanceof Opening.Opened(var cluster)) {
                        attempt.atEnd(() -> {
                            if (!cluster.equals(handedOver)) {
                                cluster.close();
                            }
                        });
                    }
                    return opening;
                },
                this::arrived);
    }

    private void arrived(Opening opening) {
        if (page() instanceof ConnectPage.Unlock
                && !(opening instanceof Opening.IdentityUnusable)) {
            // Drops the passphrase page: the key is unlocked or replaced, so neither "Back" nor a
            // new attempt needs it.
            dropPage();
        }
        switch (opening) {
            case Opening.Opened(var cluster) -> opened(cluster);
            case Opening.CertificateUnknown(var connection, var presented) ->
                    show(new ConnectPage.Compare(connection, presented));
            case Opening.CertificateChanged changed -> show(ConnectPage.Mismatch.of(changed));
            case Opening.TokenOfAnotherServer other -> show(ConnectPage.Mismatch.of(other));
            case Opening.NotTrusted refusal -> notTrusted(refusal);
            case Opening.IdentityUnusable locked when locked.needsPassphrase() ->
                    show(
                            new ConnectPage.Unlock(
                                    locked.connection(),
                                    services.files(locked.connection()).key()));
            case Opening.IdentityUnusable unusable -> fail(errors.of(unusable));
            case Opening.Failed failed
                    when Logins.hasEnded(failed.trouble())
                            && !(page() instanceof ConnectPage.Login) ->
                    logIn(failed.connection());
            case Opening.Failed failed -> fail(explained(failed));
            case Opening.TokenUnreadable unreadable -> fail(ConnectErrors.of(unreadable));
            case Opening.TokenExpired expired -> fail(ConnectErrors.of(expired));
            case Opening.SecretRefused refused ->
                    fail(ConnectErrors.of(refused, presentedSecret()));
        }
    }

    private void logIn(SavedConnection connection) {
        var logins = services.connector(inputs.chosenRoute()).logins();
        var signOn = new SignOn(logins, connection, tasks, newAttempt(), this::open);
        Runnable begin = () -> show(new ConnectPage.Login(signOn.start()));
        // Without a login no request was sent, so the certificate is still unchecked.
        await(
                reaching(connection),
                () -> logins.obstacle(connection),
                obstacle -> obstacle.ifPresentOrElse(this::arrived, begin));
    }

    private WizardError explained(Opening.Failed failed) {
        var connection = failed.connection();
        if (Logins.hasEnded(failed.trouble()) || Logins.isRejected(failed.trouble())) {
            return ConnectErrors.ofLogin(failed, () -> logIn(connection));
        }
        boolean known =
                firstPage().equals(new ConnectPage.Reach(connection))
                        || services.book().connections().contains(connection)
                        || inputs.offer
                                .get()
                                .filter(offer -> offer.connection().equals(connection))
                                .isPresent();
        return known
                ? ConnectErrors.ofKnown(
                        failed, () -> reach(connection, via -> via.openUnanswered(connection)))
                : ConnectErrors.of(failed);
    }

    private void reach(SavedConnection connection, Function<Connector, Opening> work) {
        reach(reaching(connection), work);
    }

    private Introduction presentedSecret() {
        return page() instanceof ConnectPage.Trust ? inputs.introduction.get() : Introduction.TOKEN;
    }

    private void notTrusted(Opening.NotTrusted refusal) {
        if (page() instanceof ConnectPage.Trust) {
            fail(ConnectErrors.stillNotTrusted(refusal.connection()));
            return;
        }
        inputs.fitIntroduction(refusal);
        show(new ConnectPage.Trust(refusal, services.files(refusal.connection()).certificate()));
    }

    /// Asks for a name for the opened connection. Finishes at once instead if the connection was
    /// chosen outside the wizard and opened as it is saved, or if its cluster is down.
    private void opened(ClusterConnection cluster) {
        var connection = cluster.connection();
        boolean known =
                firstPage().equals(new ConnectPage.Reach(connection))
                        || (firstPage() instanceof ConnectPage.Reach
                                && services.book().connections().contains(connection));
        if (!cluster.isAnswered()
                || (known && cluster.route().equals(services.connector().route(connection)))) {
            handOver(new Result(cluster, connection));
            return;
        }
        inputs.name.set(new ConnectionNames(services.book()).proposed(cluster));
        show(new ConnectPage.Name(cluster));
    }

    private void save(ClusterConnection cluster) {
        var name = inputs.name.get().strip();
        await(
                Phrase.of("connect.wait.save"),
                () -> services.book().remember(cluster, name),
                saved -> handOver(new Result(cluster, saved)));
    }

    private void handOver(Result result) {
        result.cluster().rename(result.connection().name());
        handedOver = result.cluster();
        finished.accept(result);
    }
}
