package dev.pileus.desktop;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.actions.Actions.Selection;
import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.alerts.DesktopNotifier;
import dev.pileus.desktop.alerts.DesktopNotifier.Notification;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.connections.sandbox.SandboxStart;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.connections.wizard.Connections;
import dev.pileus.desktop.connections.wizard.LastCluster;
import dev.pileus.desktop.fleet.FleetWorkflow;
import dev.pileus.desktop.fleet.search.OtherClusters;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.instances.ConsoleActions;
import dev.pileus.desktop.join.cloud.CloudActions;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.repair.report.LogDialog;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.ShellWindow;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.desktop.views.ClusterViews;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.SandboxProgram;
import dev.pileus.model.forecast.placement.ScriptletGuard;
import dev.pileus.model.join.cloud.LookupSource;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.animation.PauseTransition;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import javafx.util.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires the console's features together by hand; the composition root.
final class Console {
    /// The longest time for which the window shows nothing but the map, while its members are read.
    private static final Duration MAP_ALONE = Duration.seconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private final CommandLineOptions options;
    private final Settings settings;
    private final Lifetime lifetime = new Lifetime();
    private final Tasks tasks = new Tasks();
    private final ShownCluster cluster = new ShownCluster();
    private final Shell shell;
    private final Activity activity;
    private final Inspector inspector;
    private final ConnectServices services;
    private final Connections connections;
    private final LastCluster last;
    private final CloudActions nearby;
    private Optional<OpenCluster> current = Optional.empty();

    /// Creates the console's shell and features, without opening a window.
    ///
    /// @param lookups searches for servers on the local network
    Console(
            CommandLineOptions options,
            Settings settings,
            ConnectServices services,
            LookupSource lookups,
            Clock clock) {
        this(options, settings, services, lookups, clock, Workstation.current());
    }

    /// Creates a console that follows the conventions of a given system.
    Console(
            CommandLineOptions options,
            Settings settings,
            ConnectServices services,
            LookupSource lookups,
            Clock clock,
            Workstation workstation) {
        ScriptletGuard.excludeCurrent();
        this.options = options;
        this.settings = settings;
        var remembered = RememberedLook.in(settings);
        var language =
                options.language()
                        .or(remembered::spoken)
                        .orElse(Language.closestTo(Locale.getDefault()));
        var theme =
                options.theme()
                        .or(remembered::shown)
                        .orElse(Theme.following(Platform.getPreferences().getColorScheme()));
        var look = new Look(theme, language, workstation);
        shell = new Shell(clock, language, look, new Actions(), new Selection());
        shell.actions().checkRightsIn(cluster.image()::get);
        activity = new Activity(shell);
        inspector = new Inspector(shell, cluster, tasks);
        shell.views().providePages(inspector::page);
        RememberedLook.keep(shell, settings, lifetime);
        this.services = services;
        connections = new Connections(shell, tasks, services, lifetime, this::show);
        last = new LastCluster(shell, tasks, services, settings, connections);
        nearby = new CloudActions(shell, tasks, services, lookups);
        furnish(clock);
    }

    Shell shell() {
        return shell;
    }

    ShownCluster cluster() {
        return cluster;
    }

    Activity activity() {
        return activity;
    }

    /// Shows a connected cluster in the window, replacing the current one.
    ///
    /// @param remote the cluster's remote name in the `incus` or `lxc` client; may be empty
    OpenCluster show(ClusterConnection connection, ClusterEntry entry, String remote) {
        leave();
        shell.clusters().open().set(Optional.of(entry));
        var opened =
                new OpenCluster(
                        shell, cluster, activity, inspector, tasks, services, connection, remote);
        current = Optional.of(opened);
        nearby.offerAdd(opened.context());
        connections.offerNaming(connection, opened.context().lifetime());
        new ConsoleActions(opened.context(), settings).addTo(inspector);
        if (options.shot().isEmpty() && options.dump().isEmpty()) {
            opened.record();
            opened.watchOutages();
        }
        // Saves changed member addresses at once, so that a console that is killed can find a live
        // member on its next start.
        opened.onAddresses(() -> connections.remember(connection, entry));
        return opened;
    }

    Optional<OpenCluster> current() {
        return current;
    }

    /// Closes the connection; the window then shows the welcome page.
    void leave() {
        current.ifPresent(OpenCluster::close);
        current = Optional.empty();
        shell.leaveCluster();
    }

    ShellWindow createWindow(Stage stage) {
        return new ShellWindow(shell, settings, stage);
    }

    /// Shows the alerts on the desktop until the window is closed. A failure is only logged.
    void notifyThrough(DesktopNotifier notifier, Stage stage) {
        stage.addEventHandler(WindowEvent.WINDOW_HIDDEN, _ -> notifier.close());
        shell.alerts()
                .deliverTo(remark -> {
                    var name = shell.clusters().openName().orElse("");
                    var notification = Notification.of(name, remark, shell.messages().get());
                    tasks.start(
                            "show a notification",
                            lifetime,
                            () -> notifier.show(notification),
                            failure ->
                                    LOG.warn(
                                            "Cannot show a desktop notification: {}",
                                            failure.toString()));
                });
    }

    /// Opens the cluster that was open last, in the background.
    void reopen() {
        last.reopen(lifetime);
    }

    /// Opens the window with the cluster named on the command line, if any, and starts the
    /// requested capture.
    void open(ShellWindow window, Optional<Startup.Start> first) {
        // Attaches the cluster before the window opens, so that it loads while the window is drawn.
        first.ifPresent(start -> {
            if (start instanceof Startup.Start.Connected(var connection, var remote)) {
                show(connection, connections.entryOf(connection), remote);
                drawMapFirst();
            }
        });
        if (options.captures()) {
            // Switches to the map for the capture: the last session may have ended on another view.
            shell.views().show(View.Place.MAP);
        }
        if (!FxThread.drawsInMemory()) {
            notifyThrough(DesktopNotifier.of(shell.look().workstation()), window.stage());
        }
        options.size().ifPresentOrElse(window::open, window::open);
        connections.start();
        new FleetWorkflow(shell, tasks, services, connections).offer(lifetime);
        nearby.offerBuild(lifetime, connections::open);
        new LogDialog(shell, tasks, services.book().directory()).offer(lifetime);
        settings.setAside()
                .map(copy -> Phrase.of("connect.damagedSettings", copy.toString()))
                .ifPresent(text -> shell.notices().add(WindowNotice.of(Tone.CAUTION, text)));
        if (!options.captures()) {
            last.keep(lifetime);
        }
        first.ifPresent(start -> {
            if (start instanceof Startup.Start.Ask(var target)) {
                connections.open(target, options.route());
            }
        });
        current.filter(_ -> options.captures())
                .ifPresent(shown -> new CaptureRun(options, this, shown, window.stage()).start());
    }

    /// Leaves out what surrounds the map until its members are drawn, which shortens the start.
    private void drawMapFirst() {
        var surrounded = shell.views().surrounded();
        surrounded.set(false);
        cluster.afterFirstMap(() -> surrounded.set(true), lifetime);
        var limit = new PauseTransition(MAP_ALONE);
        limit.setOnFinished(_ -> surrounded.set(true));
        FxThread.afterFrame(limit::play);
    }

    private void furnish(Clock clock) {
        shell.inspector().set(Optional.of(inspector));
        shell.activity().set(Optional.of(activity));
        new ClusterViews(shell, cluster, settings, tasks).add(lifetime);
        shell.search().add(EntitySource.of(shell, cluster), lifetime);
        lifetime.follow(cluster.image(), _ -> shell.search().tellNews());
        shell.search()
                .add(
                        new OtherClusters(
                                shell,
                                cluster,
                                services.book(),
                                services.connector(),
                                clock,
                                tasks,
                                lifetime,
                                connections::open),
                        lifetime);
        new ClusterStatus(shell, clock).follow(cluster, lifetime);
        SandboxProgram.ofThisConsole()
                .map(program ->
                        new SandboxStart(shell, tasks, lifetime, program, connections::open))
                .ifPresent(SandboxStart::offer);
    }

    /// The theme and language that the user chose. An empty value means that none was chosen, so
    /// the system's setting applies.
    record RememberedLook(String theme, String language) {
        private static final String SECTION = "look";
        private static final RememberedLook NONE = new RememberedLook("", "");

        static RememberedLook in(Settings settings) {
            return settings.read(SECTION, RememberedLook.class, NONE);
        }

        Optional<Theme> shown() {
            return Theme.of(theme);
        }

        Optional<Language> spoken() {
            return Language.of(language);
        }

        /// Saves each later change of the theme or language. Initial values from the system or the
        /// command line are not saved.
        static void keep(Shell shell, Settings settings, Lifetime lifetime) {
            var look = shell.look();
            var theme =
                    look.theme()
                            .subscribe((_, now) -> remember(settings, saved -> saved.with(now)));
            var language =
                    shell.messages()
                            .subscribe((_, now) ->
                                    remember(settings, saved -> saved.with(now.language())));
            lifetime.atEnd(theme::unsubscribe);
            lifetime.atEnd(language::unsubscribe);
        }

        private RememberedLook with(Theme chosen) {
            return new RememberedLook(chosen.code(), language);
        }

        private RememberedLook with(Language chosen) {
            return new RememberedLook(theme, chosen.code());
        }

        private static void remember(Settings settings, UnaryOperator<RememberedLook> edit) {
            settings.update(SECTION, RememberedLook.class, NONE, edit);
            settings.save();
        }
    }
}
