package dev.pileus.tooling;

import dev.pileus.desktop.ConsoleDriver;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Random;
import javafx.animation.AnimationTimer;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.image.WritableImage;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// Measures jumps of the time slider to random moments: the time from the click until the whole
/// window is painted with that moment.
final class SliderSteps extends AnimationTimer {
    private static final int STEPS = 100;
    private static final int WARM_UP = 20;
    private static final int GOAL = 100;
    private static final double MILLION = 1e6;

    /// The number of idle frames between two slider clicks, in which the regular painting after the
    /// previous click finishes.
    private static final int REST = 6;

    /// The number of frames to wait for a reaction to a click. After that, the click is taken to
    /// have selected the moment that was already shown.
    private static final int PATIENCE = 120;

    private static final int MOST_MISSES = 10;

    private final ConsoleDriver.Session session;
    private final Random random = new Random(1);
    private final double[] times = new double[STEPS];
    private final double[] layouts = new double[STEPS];
    private final double[] costs = new double[STEPS];
    private @Nullable WritableImage picture;
    private int step = -WARM_UP;
    private int idle;
    private int misses;
    private boolean clicked;
    private long began;
    private long spent;

    SliderSteps(ConsoleDriver.Session session) {
        this.session = session;
    }

    /// Clicks the time slider repeatedly, prints the timings and ends the console session.
    void run() {
        session.shell().views().show(View.Place.MAP);
        session.scene().getRoot().applyCss();
        ((ButtonBase) session.scene().lookup("#map-slider")).fire();
        if (!(session.scene().lookup("#timeline-title") instanceof Labeled title)) {
            session.failed().accept("The map has no time slider");
            return;
        }
        title.textProperty().subscribe((_, _) -> FxThread.later(this::paint));
        start();
    }

    @Override
    public void handle(long now) {
        if (++idle < (clicked ? PATIENCE : REST)) {
            return;
        }
        idle = 0;
        if (clicked && ++misses > MOST_MISSES) {
            stop();
            session.failed().accept("The slider does not react to clicks");
            return;
        }
        clicked = true;
        var slider = session.scene().lookup("#timeline-slider");
        if (!slider.isVisible()) {
            stop();
            System.out.println("slider step: not measured, since nothing is recorded");
            session.finished().run();
            return;
        }
        double x = slider.getLayoutBounds().getWidth() * random.nextDouble(0.02, 0.9);
        began = System.nanoTime();
        spent = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        MouseInput.fire(slider, MouseEvent.MOUSE_PRESSED, x, 1);
        MouseInput.fire(slider, MouseEvent.MOUSE_RELEASED, x, 1);
    }

    private void paint() {
        if (!clicked) {
            return;
        }
        clicked = false;
        misses = 0;
        stop();
        session.scene().getRoot().applyCss();
        session.scene().getRoot().layout();
        long laidOut = System.nanoTime();
        picture = session.scene().snapshot(picture);
        if (session.scene().lookup("#map-absence").isVisible()) {
            session.failed().accept("The slider has met a moment that is not recorded");
            return;
        }
        if (step >= 0) {
            layouts[step] = (laidOut - began) / MILLION;
            times[step] = (System.nanoTime() - began) / MILLION;
            costs[step] =
                    (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - spent)
                            / MILLION;
        }
        if (++step < STEPS) {
            idle = 0;
            start();
            return;
        }
        Arrays.sort(times);
        Arrays.sort(costs);
        Measurement.say("slider step", times[STEPS / 2], "ms", GOAL);
        Measurement.say("  slowest in twenty", times[STEPS * 19 / 20], "ms", GOAL);
        Arrays.sort(layouts);
        Measurement.say("  without rasterizing", layouts[STEPS / 2], "ms");
        Measurement.say("  on the FX thread", costs[STEPS / 2], "ms");
        session.finished().run();
    }
}
