package dev.pileus.desktop;

import dev.pileus.base.EngineLauncher;
import dev.pileus.base.Subprocess;
import dev.pileus.desktop.Startup.StartException;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.StandardError;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.repair.report.LogFileAppender;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.ShellWindow;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.theme.Look;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ConfigDirectory;
import dev.pileus.model.connections.Target;
import dev.pileus.model.join.cloud.LookupSource;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.time.Clock;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javafx.stage.Stage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the console. Not a JavaFX application class: those cannot be started from the class path.
public final class ConsoleMain {
    static final int EXIT_OK = 0;
    static final int EXIT_FAILURE = 1;
    private static final int EXIT_USAGE = 2;

    private ConsoleMain() {}

    /// Runs the console; exits with status 2 on invalid arguments and 1 if it cannot start.
    public static void main(String[] arguments) {
        run(arguments, Optional.empty());
    }

    /// Runs the console without a display and lets a driver operate it; exits like [#main].
    ///
    /// @param arguments the console's options, which must include `--connect`
    public static void drive(ConsoleDriver driver, String... arguments) {
        run(arguments, Optional.of(driver));
    }

    private static void run(String[] arguments, Optional<ConsoleDriver> driver) {
        // Initializes Jackson on a background thread while JavaFX starts.
        Thread.ofPlatform().name("preload").daemon().start(ClusterImage::nothing);
        CommandLineOptions options;
        try {
            options = CommandLineOptions.parse(driver, arguments);
        } catch (IllegalArgumentException wrong) {
            exit(EXIT_USAGE, String.valueOf(wrong.getMessage()));
            return;
        }
        if (options.information().isPresent()) {
            System.out.println(options.information().get());
            return;
        }
        try {
            start(options);
        } catch (StartException refused) {
            LoggerFactory.getLogger(ConsoleMain.class)
                    .warn("Cannot start: {}", refused.getMessage());
            exit(EXIT_FAILURE, String.valueOf(refused.getMessage()));
        }
    }

    private static void exit(int status, String reason) {
        StandardError.print(reason);
        System.exit(status);
    }

    private static void start(CommandLineOptions options) throws StartException {
        var directory =
                options.driver()
                        .map(ConsoleDriver::configuration)
                        .orElseGet(ConfigDirectory::ofThisUser);
        var clock =
                options.driver()
                        .map(ConsoleDriver::clock)
                        .orElse(Clock.system(ZoneId.systemDefault()));
        if (!options.captures()) {
            LogFileAppender.install(directory, clock);
        }
        startScreen(options, clock, ConsoleMain::prepareToolkit);
        ConnectServices services;
        try {
            services = ConnectServices.in(directory, clock);
        } catch (IOException unreadable) {
            throw new StartException(
                    "the connections in " + directory + " cannot be read: " + unreadable);
        }
        for (var notice : services.book().notices()) {
            StandardError.print(new Messages(options.spoken(), clock).text(notice));
        }
        var settings = Settings.in(directory);
        // Builds the window on the FX thread while this thread connects: both take about equally
        // long.
        var console =
                new FutureTask<>(() ->
                        new Console(options, settings, services, LookupSource.onLan(), clock));
        FxThread.run(console);
        var window = new FutureTask<>(() -> result(console).createWindow(new Stage()));
        FxThread.run(window);
        if (options.socketFromStdin()) {
            FxThread.run(() -> result(window).prepare());
        }
        var first = connect(options, services, clock);
        FxThread.run(() -> open(result(console), result(window), first));
    }

    private static void prepareToolkit() {
        // Replaces "java" in the application menu of macOS, and in the window class by which a
        // Linux
        // desktop finds the icon. JavaFX ignores -Xdock:name, and has no public API for the name.
        com.sun.glass.ui.Application.GetApplication().setName("Pileus");
        Look.loadFonts();
    }

    private static void startScreen(CommandLineOptions options, Clock clock, Runnable task)
            throws StartException {
        if (options.captures()) {
            FxThread.drawInMemory();
        }
        try {
            FxThread.start(task);
        } catch (UnsupportedOperationException noDisplay) {
            throw new StartException(
                    new Messages(options.spoken(), clock)
                            .text("opening.noDisplay", String.valueOf(noDisplay.getMessage())));
        }
    }

    /// Connects to the cluster named on the command line, or to the sandbox socket read from
    /// standard input; empty if there is neither.
    private static Optional<Startup.Start> connect(
            CommandLineOptions options, ConnectServices services, Clock clock)
            throws StartException {
        var target = options.socketFromStdin() ? Optional.of(readSocket()) : options.target();
        if (options.startsSandbox()) {
            target = Optional.of(startSandbox(options.sandboxOptions()));
        }
        if (target.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Startup(services, clock).open(target.get(), options));
    }

    /// Reads the sandbox's socket path from standard input, which lets the console and the sandbox
    /// start in parallel.
    private static Target readSocket() throws StartException {
        var socket = IO.readln();
        if (socket == null) {
            throw new StartException("the sandbox did not start.");
        }
        return Target.parse("unix:" + socket);
    }

    /// Runs `sandbox up`, whose progress and errors go to standard error.
    private static Target startSandbox(List<String> options) throws StartException {
        var words = new ArrayList<>(EngineLauncher.ofThisProcess().orElseThrow().admin());
        words.addAll(List.of("sandbox", "up", "--print-socket"));
        words.addAll(options);
        try {
            var ended =
                    Subprocess.start(new ProcessBuilder(words))
                            .onErrorLine(
                                    step -> StandardError.print(step.replaceFirst("^pileus: ", "")))
                            .leavingDaemons()
                            .await();
            if (!ended.succeeded()) {
                throw new StartException("the sandbox did not start.");
            }
            return Target.parse("unix:" + ended.output().strip());
        } catch (IOException | InterruptedException failed) {
            throw new StartException("the sandbox did not start: " + failed);
        }
    }

    private static <T> T result(FutureTask<T> done) {
        try {
            return done.get();
        } catch (InterruptedException | ExecutionException failed) {
            throw new IllegalStateException("The console cannot start", failed);
        }
    }

    private static void open(Console console, ShellWindow window, Optional<Startup.Start> first) {
        Thread.setDefaultUncaughtExceptionHandler(new UncaughtExceptions(console.shell()));
        console.open(window, first);
        if (first.isEmpty()) {
            console.reopen();
        }
    }

    /// Logs uncaught exceptions with their stack trace and shows a generic notice; the console
    /// keeps running.
    static final class UncaughtExceptions implements Thread.UncaughtExceptionHandler {
        private static final Logger LOG = LoggerFactory.getLogger(UncaughtExceptions.class);

        private final Shell shell;
        private final WindowNotice notice;

        UncaughtExceptions(Shell shell) {
            this.shell = shell;
            var log =
                    new WindowNotice.Choice(
                            Phrase.of("report.log.open"),
                            () -> shell.actions().run(Shell.OPEN_LOG));
            notice = new WindowNotice(Tone.DANGER, Phrase.of("shell.mishap"), List.of(log));
        }

        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            LOG.error("Unforeseen, in thread {}", thread.getName(), failure);
            FxThread.run(this::tell);
        }

        /// Shows the notice about an unexpected error, unless it is already shown.
        private void tell() {
            if (!shell.notices().contains(notice)) {
                shell.notices().add(notice);
            }
        }
    }
}
