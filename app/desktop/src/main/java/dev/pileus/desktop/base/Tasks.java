package dev.pileus.desktop.base;

import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The only place that starts background work. Each task runs on its own virtual thread and belongs
/// to a [Lifetime]. Exactly one of its success and failure callbacks runs, on the FX thread;
/// neither runs if the task is cancelled or its owner ends first.
public final class Tasks {
    private final Executor screen;

    public Tasks() {
        this(FxThread::run);
    }

    /// Creates an instance that runs callbacks on another executor than the FX thread.
    ///
    /// @param screen runs the success and failure callbacks
    public Tasks(Executor screen) {
        this.screen = screen;
    }

    /// Starts work that has a result.
    ///
    /// @param name for thread dumps: what is done, e.g. `read remotes`
    /// @param work is interrupted when cancelled
    public <T> TaskHandle start(
            String name,
            Lifetime owner,
            Callable<T> work,
            Consumer<? super T> succeeded,
            Consumer<? super Throwable> failed) {
        var running = new TaskHandle();
        Runnable cancel = running::cancel;
        owner.atEnd(cancel);
        Runnable worker =
                () -> {
                    var outcome = outcome(work, succeeded, failed);
                    screen.execute(() -> {
                        owner.forget(cancel);
                        running.finish(outcome);
                    });
                };
        running.begin(Thread.ofVirtual().name(name).unstarted(worker));
        return running;
    }

    /// Starts work that has no result.
    public TaskHandle start(
            String name, Lifetime owner, Work work, Consumer<? super Throwable> failed) {
        Callable<Boolean> call =
                () -> {
                    work.run();
                    return true;
                };
        return start(name, owner, call, _ -> {}, failed);
    }

    private static <T> Runnable outcome(
            Callable<T> work, Consumer<? super T> succeeded, Consumer<? super Throwable> failed) {
        try {
            T result = work.call();
            return () -> succeeded.accept(result);
        } catch (Throwable failure) {
            return () -> failed.accept(failure);
        }
    }

    /// Work without a result.
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    /// A handle to a background task, through which it can be cancelled. Thread-safe.
    public static final class TaskHandle {
        private enum Stage {
            UNDER_WAY,
            CANCELLED,
            FINISHED
        }

        private Stage stage = Stage.UNDER_WAY;
        private @Nullable Thread thread;

        TaskHandle() {}

        /// Interrupts the work and suppresses its callbacks. Has no effect once the task has
        /// finished.
        public synchronized void cancel() {
            if (stage == Stage.UNDER_WAY) {
                stage = Stage.CANCELLED;
                if (thread != null) {
                    thread.interrupt();
                }
            }
        }

        public synchronized boolean isUnderWay() {
            return stage == Stage.UNDER_WAY;
        }

        /// Starts the thread that does the work, unless cancelled already.
        synchronized void begin(Thread worker) {
            if (stage == Stage.UNDER_WAY) {
                thread = worker;
                worker.start();
            }
        }

        /// Runs the task's success or failure callback, unless the task was cancelled meanwhile.
        void finish(Runnable outcome) {
            synchronized (this) {
                if (stage != Stage.UNDER_WAY) {
                    return;
                }
                stage = Stage.FINISHED;
            }
            outcome.run();
        }
    }
}
