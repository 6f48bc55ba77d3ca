package dev.pileus.tooling;

import dev.pileus.desktop.ConsoleDriver;
import dev.pileus.desktop.ConsoleMain;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.animation.AnimationTimer;
import javafx.beans.value.ObservableValue;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.ScrollEvent;

/// Prints performance figures for `./pileus bench console`: the time to the first map, the CPU time
/// per frame during interaction, memory use, the drop of a member, and the steps of the time
/// slider.
public final class Measurement {
    static final String LISTING = "--listing=";

    private static final int FRAMES = 120;

    /// The number of warm-up frames, which are not measured since they include class loading and
    /// JIT compilation.
    private static final int WARM_UP = 60;

    private static final double MILLION = 1e6;

    private static final int GOAL_OF_A_FRAME = 16;
    private static final int GOAL_OF_THE_FIRST_MAP = 2_000;
    private static final int GOAL_OF_MEMORY = 350;
    private static final String INSTANCES = "#table-instances";

    private final Shell shell;
    private final ObservableValue<ClusterImage> image;
    private final Runnable refresh;
    private final Scene scene;
    private final boolean standIn;
    private final Runnable lastStep;
    private final Consumer<String> failed;
    private final Deque<Phase> phases = new ArrayDeque<>();

    private Measurement(ConsoleDriver.Session session, boolean standIn, OptionalDouble listing) {
        this.shell = session.shell();
        this.image = session.image();
        this.refresh = session.refresh();
        this.scene = session.scene();
        this.standIn = standIn;
        this.lastStep =
                standIn
                        ? new DropTime(session, listing, new SliderSteps(session)::run)::start
                        : session.finished();
        this.failed = session.failed();
    }

    /// Starts the console and runs the benchmark.
    ///
    /// Usage: `Measurement [--any-cluster | --listing=MILLISECONDS] CONSOLE_OPTION...`. The second
    /// option is the stock client's time for [DropTime]. The first leaves out what needs the
    /// benchmark's stand-in server: the drop; the slider, which needs a gapless history; the
    /// reload, which shows only by a changed number of instances; and phases for which the cluster
    /// is too small.
    public static void main(String[] arguments) {
        boolean standIn = arguments.length == 0 || !arguments[0].equals("--any-cluster");
        var listing =
                Stream.of(arguments)
                        .limit(1)
                        .filter(first -> first.startsWith(LISTING))
                        .mapToDouble(first -> Double.parseDouble(first.substring(LISTING.length())))
                        .findFirst();
        int own = standIn && listing.isEmpty() ? 0 : 1;
        var driver =
                new ConsoleDriver() {
                    @Override
                    public void opened(Session session) {
                        ofFirstMap(session.image(), session.scene());
                    }

                    @Override
                    public void loaded(Session session) {
                        new Measurement(session, standIn, listing).start();
                    }
                };
        ConsoleMain.drive(driver, Arrays.copyOfRange(arguments, own, arguments.length));
    }

    /// A simulated user interaction that lasts many frames.
    ///
    /// @param begin runs once, before the first frame
    /// @param move runs before each frame and receives its number
    /// @param effect reads what the moves change in the window; without a change no figure counts
    private record Phase(String name, Runnable begin, IntConsumer move, Supplier<?> effect) {}

    private void start() {
        phases.add(
                new Phase(
                        "map, zooming",
                        () -> show(View.Place.MAP),
                        this::zoom,
                        () -> ((Labeled) node("#zoom")).getText()));
        phases.add(scrolling("storage", View.Place.STORAGE, "#pool-usage"));
        phases.add(scrolling("instances", View.Place.INSTANCES, INSTANCES));
        phases.add(
                new Phase(
                        "instances, filtering",
                        () -> {},
                        frame -> type("#filter", "web-12345", frame),
                        () -> table(INSTANCES).getItems().size()));
        phases.add(
                new Phase(
                        "search",
                        () -> node("#search").requestFocus(),
                        frame -> type("#search", "restart web-12345", frame),
                        () -> ((ListView<?>) node("#search-hits")).getItems().size()));
        next();
    }

    /// Prints how long after the start of the JVM the first frames with all members, and with all
    /// instances, were laid out.
    private static void ofFirstMap(ObservableValue<ClusterImage> cluster, Scene scene) {
        afterLayout(
                scene,
                () -> !cluster.getValue().members().isEmpty(),
                () -> say("time to the first map", uptime(), "ms", GOAL_OF_THE_FIRST_MAP));
        afterLayout(
                scene,
                () -> !cluster.getValue().instances().isEmpty(),
                () -> say("  with all instances", uptime(), "ms"));
    }

    private static double uptime() {
        return (double) ManagementFactory.getRuntimeMXBean().getUptime();
    }

    /// Runs a task once, after the layout of the first frame in which a condition holds.
    private static void afterLayout(Scene scene, BooleanSupplier condition, Runnable task) {
        scene.addPostLayoutPulseListener(
                new Runnable() {
                    @Override
                    public void run() {
                        if (condition.getAsBoolean()) {
                            scene.removePostLayoutPulseListener(this);
                            task.run();
                        }
                    }
                });
    }

    static void say(String what, double value, String unit) {
        System.out.printf(Locale.ROOT, "%-24s %8.1f %s%n", what, value, unit);
    }

    static void say(String what, double value, String unit, int goal) {
        System.out.printf(
                Locale.ROOT,
                "%-24s %8.1f %-10s goal: %5d%s%n",
                what,
                value,
                unit,
                goal,
                value > goal ? ", missed" : "");
    }

    private void show(View.Place place) {
        shell.views().show(place);
        scene.getRoot().applyCss();
    }

    private Node node(String selector) {
        return Objects.requireNonNull(scene.lookup(selector), selector);
    }

    private TableView<?> table(String selector) {
        return (TableView<?>) node(selector);
    }

    /// Zooms from the whole cluster to full cards and back, one mouse wheel notch per frame.
    private void zoom(int frame) {
        var place = node(".map-stage");
        double x = scene.getWidth() / 2;
        double y = scene.getHeight() / 3;
        double way = frame % WARM_UP < WARM_UP / 2 ? 40 : -40;
        Event.fireEvent(
                place,
                new ScrollEvent(
                        ScrollEvent.SCROLL,
                        x,
                        y,
                        x,
                        y,
                        false,
                        true,
                        false,
                        false,
                        false,
                        false,
                        0,
                        way,
                        0,
                        way,
                        ScrollEvent.HorizontalTextScrollUnits.NONE,
                        0,
                        ScrollEvent.VerticalTextScrollUnits.NONE,
                        0,
                        0,
                        null));
    }

    /// Creates a phase that scrolls a table from its first row to its last.
    private Phase scrolling(String name, View.Place place, String selector) {
        return new Phase(
                name + ", scrolling",
                () -> show(place),
                frame -> {
                    var table = table(selector);
                    table.scrollTo(frame * table.getItems().size() / (WARM_UP + FRAMES));
                },
                () -> ((VirtualFlow<?>) node(selector).lookup(".virtual-flow")).getPosition());
    }

    /// Types one more letter into a text field in every frame, since idle frames would lower the
    /// measured median CPU time per frame.
    private void type(String field, String text, int frame) {
        ((TextInputControl) node(field)).setText(text.substring(0, frame % text.length() + 1));
    }

    private void next() {
        if (phases.isEmpty()) {
            if (standIn) {
                poll();
            } else {
                finish();
            }
            return;
        }
        var phase = phases.remove();
        phase.begin().run();
        new Frames(phase).start();
    }

    /// Measures a reload of all instances, then memory: the console reloads once a minute, so the
    /// memory figure must include that.
    private void poll() {
        int before = image.getValue().instances().size();
        double began = uptime();
        afterLayout(
                scene,
                () -> image.getValue().instances().size() != before,
                () -> {
                    say("reading all again", uptime() - began, "ms");
                    finish();
                });
        refresh.run();
    }

    private void finish() {
        memory();
        FxThread.later(lastStep);
    }

    private void withoutEffect(Phase phase) {
        if (standIn) {
            failed.accept("'" + phase.name() + "' has changed nothing in the window");
        } else {
            System.out.printf(
                    "%-24s not measured: it changes nothing in this cluster's window%n",
                    phase.name());
            next();
        }
    }

    /// Prints the resident memory before forcing a garbage collection, as in normal use, then the
    /// live heap.
    private static void memory() {
        status("VmRSS:").ifPresent(now -> say("memory of the process", now, "MB", GOAL_OF_MEMORY));
        status("VmHWM:").ifPresent(peak -> say("  at its peak", peak, "MB", GOAL_OF_MEMORY));
        System.gc();
        var used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        say("  live objects", used / MILLION, "MB");
    }

    /// Reads a memory field of `/proc/self/status` in MB; empty if unavailable.
    private static OptionalDouble status(String field) {
        try (var lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.filter(line -> line.startsWith(field))
                    .mapToDouble(
                            line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024 / MILLION)
                    .findFirst();
        } catch (IOException elsewhere) {
            return OptionalDouble.empty();
        }
    }

    /// Measures the CPU time of the FX thread for each frame of a phase.
    private final class Frames extends AnimationTimer {
        private final Phase phase;
        private final double[] costs = new double[FRAMES];
        private final Set<Object> effects = new HashSet<>();
        private int frame = -WARM_UP;
        private long before;

        Frames(Phase phase) {
            this.phase = phase;
        }

        @Override
        public void handle(long now) {
            long spent = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            if (frame > 0) {
                costs[frame - 1] = (spent - before) / MILLION;
            }
            before = spent;
            if (frame == FRAMES) {
                stop();
                if (effects.size() < 2) {
                    withoutEffect(phase);
                    return;
                }
                Arrays.sort(costs);
                say(phase.name(), costs[FRAMES / 2], "ms a frame", GOAL_OF_A_FRAME);
                say("  slowest in twenty", costs[FRAMES * 19 / 20], "ms");
                next();
                return;
            }
            effects.add(phase.effect().get());
            phase.move().accept(WARM_UP + frame);
            frame++;
        }
    }
}
