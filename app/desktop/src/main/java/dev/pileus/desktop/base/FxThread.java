package dev.pileus.desktop.base;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;

/// The only access to the JavaFX application thread (the FX thread). All work for that thread is
/// submitted here, so that thread confinement can be checked in one place.
public final class FxThread {
    /// The JavaFX logger, held strongly because `java.util.logging` holds its loggers weakly.
    private static final Logger JAVAFX = Logger.getLogger("javafx");

    private FxThread() {}

    /// Selects headless software rendering; call before [#start]. System properties that are
    /// already set are kept.
    public static void drawInMemory() {
        for (var setting : Map.of("glass.platform", "headless", "prism.order", "sw").entrySet()) {
            if (System.getProperty(setting.getKey()) == null) {
                System.setProperty(setting.getKey(), setting.getValue());
            }
        }
    }

    /// Returns whether windows are drawn without a display.
    public static boolean drawsInMemory() {
        return "headless".equalsIgnoreCase(System.getProperty("glass.platform"));
    }

    /// Starts JavaFX and runs `first` on its thread. JavaFX ends with the last window.
    ///
    /// @throws UnsupportedOperationException when there is no display
    public static void start(Runnable first) {
        JAVAFX.setFilter(record -> !isAboutTheClassPath(record));
        // hides INFO messages about sizes that JavaFX corrects itself, e.g. when a table shrinks
        JAVAFX.setLevel(Level.WARNING);
        Platform.startup(first);
    }

    /// Matches the warning that JavaFX logs when loaded from the class path, which is intended.
    private static boolean isAboutTheClassPath(LogRecord record) {
        return String.valueOf(record.getMessage()).startsWith("Unsupported JavaFX configuration");
    }

    public static boolean isCurrent() {
        return Platform.isFxApplicationThread();
    }

    /// Runs a task on the FX thread: immediately if called on it, otherwise queued.
    public static void run(Runnable task) {
        if (isCurrent()) {
            task.run();
        } else {
            Platform.runLater(task);
        }
    }

    /// Queues a task for the FX thread, even if called on it.
    public static void later(Runnable task) {
        Platform.runLater(task);
    }

    /// Runs a task once the next frame has been laid out and handed to the renderer. FX thread
    /// only.
    public static void afterFrame(Runnable task) {
        new AnimationTimer() {
            private boolean begun;

            @Override
            public void handle(long now) {
                if (begun) {
                    stop();
                    task.run();
                }
                begun = true;
            }
        }.start();
    }

    /// Computes a value on the FX thread and blocks for the result; rethrows its runtime exception.
    /// Deadlocks if the FX thread is waiting for the calling thread.
    public static <T> T ask(Supplier<T> question) {
        if (isCurrent()) {
            return question.get();
        }
        try {
            return CompletableFuture.supplyAsync(question, FxThread::later).join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw failed;
        }
    }
}
