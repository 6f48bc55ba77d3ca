package dev.pileus.desktop;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Product;
import dev.pileus.base.Retry;
import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.map.MapDump;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Resolution;
import dev.pileus.model.connections.Target;
import dev.pileus.model.join.cloud.LookupSource;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.RealCluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import org.jspecify.annotations.Nullable;

/// A console with its window on a real cluster, and hands to use it.
final class LiveConsole extends TestWindow {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// Gives up on a plan that a test leaves waiting for a hung server.
    private static final Retry UNTIL_PLANS_END =
            Retry.every(Duration.ofMillis(50)).within(Duration.ofSeconds(30));

    /// The image remotes of the stock clients, which forms read when they open.
    final List<ImageRemote> imageRemotes = new CopyOnWriteArrayList<>();

    private final ConnectServices services;
    private final Console console;
    private @Nullable OpenCluster opened;

    /// A window on the first member of a cluster, with settings of its own.
    static LiveConsole on(RealCluster cluster, Path settings, Predicate<ClusterImage> ready)
            throws Exception {
        var window = new LiveConsole(Desktop.fresh(settings));
        window.connect(cluster.socket("m1"), ready);
        return window;
    }

    LiveConsole(Path settings) throws IOException {
        this(settings, () -> FoundRemotes.in(ClientEnvironment.real()));
    }

    /// @param remotes of the stock clients on this computer
    LiveConsole(Path settings, Supplier<FoundRemotes> remotes) throws IOException {
        this(settings, remotes, Desktop.NO_LOOKUP);
    }

    /// @param lookups searches for servers nearby
    LiveConsole(Path settings, Supplier<FoundRemotes> remotes, LookupSource lookups)
            throws IOException {
        services =
                ConnectServices.in(settings, Clock.systemUTC(), remotes)
                        .withImageRemotes(() -> imageRemotes);
        var options =
                CommandLineOptions.parse(
                        Optional.empty(), "--lang=en", "--theme=light", "--size=1440x900");
        console =
                FxThread.ask(() ->
                        new Console(
                                options,
                                Settings.in(settings),
                                services,
                                lookups,
                                Clock.systemUTC()));
        // a slow run must still find the buttons of a success
        Desktop.act(() -> console.shell().showSuccessesFor(Duration.ofHours(1)));
        Desktop.act(() -> console.open(console.createWindow(stage()), Optional.empty()));
        // tests cancel work there, and read several notices at once
        Desktop.act(() -> console.shell().activityOpen().set(true));
        // tests read the steps and reasons of plans too
        Desktop.act(() -> console.shell().detailsOpen().set(true));
    }

    /// Shows the cluster behind a unix socket and waits until all of it was read.
    void connect(Path socket) throws Exception {
        connect(socket, image -> !image.instances().isEmpty());
    }

    /// Connects and waits for an image of the cluster that has what the test needs.
    void connect(Path socket, Predicate<ClusterImage> ready) throws Exception {
        var connector = services.connector();
        if (!(connector.find(Target.parse("unix:" + socket))
                        instanceof Resolution.Found(var connection, var _)
                && connector.open(connection) instanceof Opening.Opened(var cluster))) {
            throw new AssertionError("Not connected to " + socket);
        }
        show(cluster);
        awaitImage(
                "the first image",
                Duration.ofSeconds(30),
                image -> image.isRead() && !image.members().isEmpty() && ready.test(image));
    }

    /// Connects over the network by a trust token, and saves the connection.
    void connect(String token, String name) throws IOException {
        var connection = Connector.connection(token).orElseThrow().renamed(name);
        if (!(services.connector().openWithToken(connection, token)
                instanceof Opening.Opened(var cluster))) {
            throw new AssertionError("Not connected to " + connection);
        }
        services.book().save(cluster.connection());
        show(cluster);
        awaitImage("the first image", Duration.ofSeconds(30), ClusterImage::isRead);
    }

    /// Names the new server in the wizard that adds a member, and stops at its settings.
    void typeNewcomer(String where, PeerMember server) {
        type("#join-server", where);
        click("#wizard-next");
        type("#join-address", server.hostAndPort());
    }

    /// Leads the wizard that adds a member from its settings to its plan.
    void reviewJoin() {
        click("#wizard-next");
        awaitClickable("#join-check-again");
        click("#wizard-next");
        awaitClickable("#plan-cancel");
    }

    /// What this console can connect to.
    ConnectServices services() {
        return services;
    }

    /// Shows a cluster that is connected already; waits for nothing.
    void show(ClusterConnection connection) {
        opened = FxThread.ask(() -> console.show(connection, entry(connection), ""));
    }

    private ClusterEntry entry(ClusterConnection connection) {
        var name = connection.connection().name();
        var saved = services.book().named(name).isPresent();
        return new ClusterEntry(
                name,
                saved ? name : connection.server().environment().serverName(),
                saved ? ClusterEntry.Origin.SAVED : ClusterEntry.Origin.FOUND,
                Phrase.verbatim(""),
                Tone.NEUTRAL);
    }

    /// What the map shows at the moment, read from the scene.
    MapDump map() {
        var shown = Objects.requireNonNull(opened).map();
        var none = new MapDump.Pills("", "");
        return FxThread.ask(() -> shown.dump(none).orElseThrow());
    }

    /// What the card of a member shows at the moment.
    MapDump.Card card(String member) {
        return map().cards().stream()
                .filter(card -> card.name().equals(member))
                .findFirst()
                .orElseThrow();
    }

    /// Reads the cluster again, for a server that sends no events.
    void refresh() {
        Desktop.act(() -> Objects.requireNonNull(opened).refresh());
    }

    Console console() {
        return console;
    }

    ClusterImage image() {
        return FxThread.ask(() -> console.cluster().image().get());
    }

    /// As if picked from the command palette.
    void run(String action) {
        act(action, new Entity.Console());
    }

    /// As if picked from the menu of something, as soon as it is offered there and the result of
    /// its last change has been read back. Until then, the window would show that change instead.
    void act(String action, Subject entity) {
        awaitShown(
                action,
                () -> FxThread.ask(() -> !isReadBack(entity) && runIfOffered(action, entity)));
        Desktop.settle();
    }

    private boolean isReadBack(Subject entity) {
        return console.activity().plans().stream()
                .filter(plan -> plan.subject().equals(Optional.of(entity)))
                .anyMatch(plan ->
                        plan.detail() instanceof Phrase.Keyed(var key, _)
                                && key.startsWith("readback."));
    }

    Optional<Action> offered(String id, Subject entity) {
        return console.shell().actions().offeredFor(entity).stream()
                .filter(each -> each.id().equals(id))
                .findFirst();
    }

    private boolean runIfOffered(String id, Subject entity) {
        var action = offered(id, entity);
        action.ifPresent(one -> one.run().accept(entity));
        return action.isPresent();
    }

    /// Clicks a member's card, and waits until the cards have made room for the inspector.
    void clickCard(String member) {
        click("#card-" + member + " .member-name");
        awaitClickable("#inspector");
        Desktop.settle();
    }

    /// On our own engine in the dark and in Japanese as well: pages are the same on all products.
    /// An engine that does not answer has no name.
    @Override
    public void photograph(String name) {
        Desktop.act(() -> console.shell().detailsOpen().set(false));
        var product = image().server().product();
        if (product == Product.PILEUS || product == Product.UNKNOWN) {
            photographInAllLooks(name);
        } else {
            Desktop.photograph(scene(), name);
        }
        Desktop.act(() -> console.shell().detailsOpen().set(true));
        Desktop.settle();
    }

    /// For pages that our own engine does not have.
    void photographInAllLooks(String name) {
        Desktop.photograph(scene(), name);
        var shell = console.shell();
        Desktop.act(() -> {
            shell.look().show(Theme.DARK);
            shell.speak(Language.JAPANESE);
        });
        Desktop.photograph(scene(), name + "-dark-ja");
        Desktop.act(() -> {
            shell.look().show(Theme.LIGHT);
            shell.speak(Language.ENGLISH);
        });
        Desktop.settle();
    }

    /// Returns the texts of the notices, except the one about a lost connection. A server can stall
    /// at any time, as Incus does while a member leaves, and that notice is then no outcome.
    List<String> notices() {
        return texts(notice -> !isAboutConnection(notice));
    }

    private static boolean isAboutConnection(WindowNotice notice) {
        return notice.text() instanceof Phrase.Keyed(var key, _)
                && key.startsWith("status.link.lost");
    }

    private List<String> texts(Predicate<WindowNotice> wanted) {
        return FxThread.ask(() ->
                console.shell().notices().stream()
                        .filter(wanted)
                        .map(notice -> console.shell().messages().get().text(notice.text()))
                        .toList());
    }

    /// Waits for a notice of any kind that contains a text.
    void awaitNotice(String text) {
        awaitShown(text, () -> texts(_ -> true).stream().anyMatch(said -> said.contains(text)));
    }

    /// Waits for one of the [#notices].
    void awaitNotice() {
        awaitShown("a notice", () -> !notices().isEmpty());
        Desktop.settle();
    }

    /// Waits until the plan dialog offers another attempt, of its only step or of the rest.
    void awaitRetry() {
        awaitShown(
                "a retry",
                () ->
                        shows("#plan-run")
                                && saidIn("#plan-run").getFirst().matches("Try (the rest )?again"));
    }

    /// Presses "Details" on the newest of the [#notices] that offers it. The notice of a lost
    /// connection has the same button and can appear at any time, so finding and pressing are one
    /// step.
    void openDetails() {
        awaitShown("a notice with details", () -> FxThread.ask(this::pressDetails));
        Desktop.settle();
    }

    private boolean pressDetails() {
        if (console.shell().dialog().get().isPresent()) {
            return false; // it covers the notices
        }
        var connection = texts(LiveConsole::isAboutConnection);
        var bars = ((Parent) node("#notices")).getChildrenUnmodifiable();
        var details =
                bars.stream()
                        .filter(Node::isVisible)
                        .filter(bar ->
                                bar.lookup(".label") instanceof Label text
                                        && !connection.contains(text.getText()))
                        .flatMap(bar -> bar.lookupAll(".button").stream())
                        .map(Button.class::cast)
                        .filter(button -> button.getText().equals("Details"))
                        .findFirst();
        details.ifPresent(Button::fire);
        return details.isPresent();
    }

    /// Has the rest done of what has failed, from the notice that tells so.
    void tryTheRestAgain() {
        openDetails();
        awaitRetry();
        dismissNotices();
        click("#plan-run");
    }

    /// Begins what a plan shows and stops it again, as it cannot go on.
    ///
    /// @param hung a member that does not answer until this is closed
    void stopWhileHung(Closeable hung) throws IOException {
        try (hung) {
            click("#plan-run");
            click("#cancel-work");
        }
        awaitNotice("You have stopped it.");
    }

    void dismissNotices() {
        Desktop.act(() -> console.shell().notices().clear());
        Desktop.settle();
        Desktop.settle();
    }

    /// Waits until the image of the cluster has a member in a condition.
    void awaitCondition(String member, MemberStatus wanted) {
        awaitImage(
                member + " is " + wanted,
                TIMEOUT,
                image -> image.member(member).filter(one -> one.condition() == wanted).isPresent());
    }

    /// Starts a daemon again, and waits until the cluster and this console get its answers. Both
    /// can take a moment longer than its status Online.
    void revive(RealCluster cluster, String member) {
        cluster.startDaemon(member);
        cluster.awaitOnline();
        await(member)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(CommandFailedException.class)
                .until(() ->
                        cluster.client("query", "/1.0/storage-pools/default?target=" + member)
                                .contains("Created"));
        awaitImage(
                member + " answers",
                TIMEOUT,
                image ->
                        image.member(member)
                                .filter(one ->
                                        one.condition() == MemberStatus.ONLINE && !one.isSilent())
                                .isPresent());
    }

    void awaitImage(String what, Duration limit, Predicate<ClusterImage> condition) {
        await(what).atMost(limit).until(() -> condition.test(image()));
        Desktop.settle();
    }

    @Override
    public void close() {
        var open = FxThread.ask(console::current);
        Desktop.act(() -> {
            console.leave();
            stage().close();
        });
        open.ifPresent(LiveConsole::finishWriting);
        Optional.ofNullable(opened).ifPresent(LiveConsole::finishWriting);
    }

    /// Nothing may write into the settings while they are deleted. A plan goes on without its
    /// window, and writes to the history if the test's clean-up makes it fail.
    private static void finishWriting(OpenCluster cluster) {
        var _ = UNTIL_PLANS_END.until(() -> FxThread.ask(cluster.context().plans()::isIdle));
        cluster.recording().close();
    }
}
