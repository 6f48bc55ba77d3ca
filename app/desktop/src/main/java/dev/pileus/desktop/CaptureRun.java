package dev.pileus.desktop;

import dev.pileus.api.Json;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.StandardError;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ClusterVerdicts;
import dev.pileus.desktop.map.MapDump;
import dev.pileus.desktop.map.MapView;
import dev.pileus.desktop.shell.Pill;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javafx.animation.AnimationTimer;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits until the cluster is loaded, then writes the requested screenshot or dump and exits, or
/// hands the window to a [ConsoleDriver].
final class CaptureRun {
    private static final Logger LOG = LoggerFactory.getLogger(CaptureRun.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// The longest wait for the members' load figures, which arrive shortly after the other data.
    private static final Duration LOADS = Duration.ofSeconds(4);

    /// The number of frames to wait before a capture, so that styles are applied and sizes are
    /// known.
    private static final int FRAMES = 6;

    private final CommandLineOptions options;
    private final Console console;
    private final OpenCluster cluster;
    private final Stage stage;
    private final Tasks tasks = new Tasks();
    private final Lifetime lifetime = new Lifetime();

    CaptureRun(CommandLineOptions options, Console console, OpenCluster cluster, Stage stage) {
        this.options = options;
        this.console = console;
        this.cluster = cluster;
        this.stage = stage;
    }

    void start() {
        if (options.driver().isPresent()) {
            // A driver whose step has thrown would never finish.
            Thread.currentThread()
                    .setUncaughtExceptionHandler((_, failure) -> {
                        LOG.error("Cannot operate the window", failure);
                        fail(failure.toString());
                    });
            options.driver().get().opened(session());
        } else {
            // Minimizes the window, so that JavaFX paints only the screenshot and not the frames
            // before it.
            stage.setIconified(true);
        }
        tasks.start(
                "wait for the cluster",
                lifetime,
                () -> cluster.awaitFirst(TIMEOUT) && cluster.awaitLoads(LOADS),
                this::afterFrames,
                interrupted -> fail(say("capture.incomplete", TIMEOUT.toSeconds())));
    }

    private void afterFrames(boolean complete) {
        if (!complete) {
            fail(say("capture.incomplete", TIMEOUT.toSeconds()));
            return;
        }
        if (console.cluster().image().get().link() instanceof Link.Interrupted(var trouble, _)) {
            var messages = console.shell().messages().get();
            fail(new OpeningTexts(messages).of(cluster.name(), trouble));
            return;
        }
        new AnimationTimer() {
            private int frames;

            @Override
            public void handle(long now) {
                frames++;
                if (frames == FRAMES) {
                    stop();
                    captureOrFail();
                }
            }
        }.start();
    }

    /// Captures the window, and exits on any exception, since the run is unattended.
    private void captureOrFail() {
        try {
            capture();
        } catch (RuntimeException unforeseen) {
            LOG.error("Cannot capture the window", unforeseen);
            fail(say("capture.unwritable", String.valueOf(unforeseen.getMessage())));
        }
    }

    private void capture() {
        if (options.driver().isPresent()) {
            options.driver().get().loaded(session());
            return;
        }
        var capture = new Capture(console.shell(), cluster.map(), stage.getScene());
        var picture = options.shot().map(_ -> capture.picture());
        var dump = options.dump().map(_ -> capture.dump(cluster.context().image()));
        tasks.start(
                "write what the window shows",
                lifetime,
                () -> {
                    if (picture.isPresent()) {
                        picture.get().write(options.shot().orElseThrow());
                    }
                    if (dump.isPresent()) {
                        Capture.write(options.dump().orElseThrow(), dump.get());
                    }
                    return ConsoleMain.EXIT_OK;
                },
                this::end,
                unwritable ->
                        fail(say("capture.unwritable", String.valueOf(unwritable.getMessage()))));
    }

    private ConsoleDriver.Session session() {
        return new ConsoleDriver.Session(
                console.shell(),
                stage.getScene(),
                console.cluster().image(),
                cluster::refresh,
                () -> end(ConsoleMain.EXIT_OK),
                this::fail);
    }

    private String say(String key, Object... arguments) {
        return console.shell().messages().get().text(key, arguments);
    }

    private void fail(String reason) {
        StandardError.print(reason);
        end(ConsoleMain.EXIT_FAILURE);
    }

    private void end(int status) {
        console.leave();
        System.exit(status);
    }

    /// Writes what the window shows into files, for `--shot` and `--dump`.
    private static final class Capture {
        private final Shell shell;
        private final MapView map;
        private final Scene scene;

        Capture(Shell shell, MapView map, Scene scene) {
            this.shell = shell;
            this.map = map;
            this.scene = scene;
        }

        /// Takes a screenshot of the window; call on the FX thread.
        Picture picture() {
            return Picture.of(scene);
        }

        /// Returns the map's content as JSON; call on the FX thread.
        String dump(ClusterImage image) {
            var now = shell.messages().get().moments().now();
            var pills =
                    new MapDump.Pills(
                            text(ClusterVerdicts.quorum(image).map(Pill::text)),
                            text(ClusterVerdicts.certificate(image, now)));
            var shown =
                    map.dump(pills)
                            .orElseThrow(() -> new IllegalStateException("No cluster on the map"));
            return Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(shown) + "\n";
        }

        static void write(Path file, String text) throws IOException {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, text);
        }

        private String text(Optional<Phrase> verdict) {
            return verdict.map(shell.messages().get()::text).orElse("");
        }
    }
}
