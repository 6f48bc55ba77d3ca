package dev.pileus.desktop.instances;

import dev.pileus.api.Instance;
import dev.pileus.base.ProcessVariables;
import dev.pileus.client.TerminalSession;
import dev.pileus.client.VgaSession;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.instances.screen.ScreenPane;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.console.InstanceConsole;
import dev.pileus.model.instances.console.InstanceConsole.IfInUse;
import dev.pileus.model.instances.console.RemoteViewer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.image.Image;
import javafx.scene.layout.Region;

/// Connects to the text or graphical console of an instance, one at a time. Connects again when the
/// instance has started anew, but forces a takeover only when asked.
final class ConsoleTab {
    private final ClusterContext context;
    private final InstanceConsole console;
    private final Settings settings;
    private final Lifetime shown;
    private final ConsoleFrame frame;
    private final BooleanProperty graphical = new SimpleBooleanProperty();

    /// The current attempt and what it shows; its end disconnects.
    private Lifetime attempt;

    /// The conditions under which the current attempt began.
    private Conditions conditions;

    private boolean connected;

    private record Conditions(
            Optional<Phrase> obstacle, boolean readOnly, Optional<Instant> startedAt) {
        boolean allowInput() {
            return obstacle.isEmpty() && !readOnly;
        }
    }

    ConsoleTab(ClusterContext context, InstanceKey instance, Settings settings, Lifetime shown) {
        this.context = context;
        this.settings = settings;
        this.shown = shown;
        console = new InstanceConsole(context.server(), instance);
        frame = new ConsoleFrame(context.shell().messages().get());
        attempt = shown.child();
        conditions = presentConditions();
    }

    /// Connects, and returns the content of the tab.
    Region open() {
        if (instance().filter(Instance::isVirtualMachine).isPresent()) {
            graphical.set(true);
            frame.addSwitch(graphical);
            graphical.subscribe((_, _) -> connect(IfInUse.WAIT));
            // The viewer for Windows cannot use a unix socket.
            if (context.shell().look().workstation() != Workstation.WINDOWS) {
                var button = frame.addViewerButton(() -> openViewer(IfInUse.WAIT));
                follow(() -> button.setDisable(!presentConditions().allowInput()));
            }
        }
        connect(IfInUse.WAIT);
        follow(this::reconcile);
        return frame.node();
    }

    private void follow(Runnable listener) {
        shown.follow(context.cluster().image(), _ -> listener.run());
        shown.follow(context.shell().mark(), _ -> listener.run());
    }

    private Optional<Instance> instance() {
        return context.image().instance(console.instance());
    }

    private Conditions presentConditions() {
        return new Conditions(
                InstanceConsole.obstacle(console.instance(), context.image()),
                context.connection().mark().readOnly(),
                instance().map(Instance::lastUsedAt));
    }

    /// Leaves a working session alone, whatever the cluster reports, unless it is now forbidden.
    private void reconcile() {
        var now = presentConditions();
        if (!now.equals(conditions) && (!connected || now.readOnly())) {
            connect(IfInUse.WAIT);
        }
    }

    private void connect(IfInUse policy) {
        if (graphical.get()) {
            begin(() -> console.vga(policy), VgaSession::close, this::showScreen, this::connect);
        } else {
            begin(
                    () -> console.text(policy),
                    TerminalSession::close,
                    this::showText,
                    this::connect);
        }
    }

    /// Replaces the current attempt. The request is never interrupted, since an operation whose
    /// websockets stay unopened occupies the console; a session that comes too late is closed.
    private <T> void begin(
            Callable<T> open, Consumer<T> discard, Consumer<T> show, Consumer<IfInUse> again) {
        attempt.close();
        var mine = shown.child();
        attempt = mine;
        conditions = presentConditions();
        connected = conditions.allowInput();
        if (graphical.get() || conditions.obstacle().isEmpty()) {
            // Only the last text of an instance that has stopped stays readable.
            frame.show();
        }
        if (!connected) {
            frame.say(conditions.obstacle().orElse(Phrase.of("machines.console.readOnly")));
            showScreenshot();
            return;
        }
        frame.say(Phrase.of("machines.console.connecting"));
        context.start(
                "open a console",
                open,
                session -> (mine.hasEnded() ? discard : show).accept(session),
                failure -> {
                    if (!mine.hasEnded()) {
                        fail(failure, again);
                    }
                });
    }

    private void showText(TerminalSession session) {
        attempt.atEnd(session::close);
        var ended = onEnd(Phrase.of("machines.console.ended"));
        frame.say(Phrase.of("machines.console.hint"));
        frame.show(
                new TerminalPane(
                                session,
                                context.shell().look(),
                                attempt,
                                () -> {
                                    session.close();
                                    ended.run();
                                })
                        .node());
    }

    private void showScreen(VgaSession session) {
        var shell = context.shell();
        var screen = new ScreenPane(shell.messages().get(), shell.look().workstation(), settings);
        var ended = onEnd(Phrase.verbatim(""));
        attempt.atEnd(screen::disconnect);
        frame.say(Phrase.verbatim(""));
        frame.show(screen);
        screen.connect(
                InstanceConsole.transport(session),
                () -> {
                    session.close();
                    ended.run();
                });
    }

    private void openViewer(IfInUse policy) {
        var viewer = RemoteViewer.find(ProcessVariables.ofThisProcess());
        if (viewer.isEmpty()) {
            context.shell().tell(Tone.CAUTION, Phrase.of("machines.viewer.missing"));
            return;
        }
        begin(
                () -> console.vga(policy),
                VgaSession::close,
                session -> runViewer(viewer.get(), session),
                this::openViewer);
    }

    /// Runs the viewer beyond the life of this tab, until the connection ends or becomes read-only.
    private void runViewer(RemoteViewer viewer, VgaSession session) {
        var running = context.lifetime().child();
        var title = console.instance().title() + " · " + context.clusterName();
        running.atEnd(session::close);
        running.atEnd(onEnd(Phrase.verbatim("")));
        running.follow(
                context.shell().mark(),
                _ -> {
                    if (context.connection().mark().readOnly()) {
                        running.close();
                    }
                });
        frame.say(Phrase.of("machines.viewer.open"));
        context.tasks()
                .start(
                        "run remote-viewer",
                        running,
                        () -> {
                            viewer.show(InstanceConsole.transport(session), title);
                            return running;
                        },
                        Lifetime::close,
                        failure -> {
                            running.close();
                            context.report(failure);
                        });
    }

    /// Returns what to run when the current attempt's session ends; it ignores a replaced attempt.
    private Runnable onEnd(Phrase message) {
        var mine = attempt;
        return () ->
                FxThread.later(() -> {
                    if (!mine.hasEnded()) {
                        connected = false;
                        frame.offer(message, "connect", () -> connect(IfInUse.WAIT));
                        reconcile();
                    }
                });
    }

    private void fail(Throwable failure, Consumer<IfInUse> again) {
        connected = false;
        if (InstanceConsole.isInUse(failure)
                && context.image().capabilities().instances().takesOverConsoles()) {
            frame.offer(
                    Phrase.of("machines.console.inUse"),
                    "takeOver",
                    () -> again.accept(IfInUse.TAKE_OVER));
            showScreenshot();
        } else {
            frame.offer(ErrorTexts.of(failure), "connect", () -> again.accept(IfInUse.WAIT));
        }
        reconcile();
    }

    private void showScreenshot() {
        if (graphical.get()
                && conditions.obstacle().isEmpty()
                && context.image().capabilities().instances().takesScreenshots()) {
            context.tasks()
                    .start(
                            "take a screenshot",
                            attempt,
                            () -> new Image(new ByteArrayInputStream(console.screenshot())),
                            picture -> frame.showScreenshot(picture, this::showScreenshot),
                            failure ->
                                    frame.show(
                                            Widgets.wrapped(
                                                    context.shell()
                                                            .messages()
                                                            .get()
                                                            .text(ErrorTexts.of(failure)))));
        }
    }
}
