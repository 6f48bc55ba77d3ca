package dev.pileus.server.peers;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a task on its own thread whenever it is requested. Requests do not block, and any number of
/// them during a run cause one more run.
public final class CoalescingTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoalescingTask.class);

    private final String name;
    private final Runnable work;
    private final Semaphore wanted = new Semaphore(0);
    private final AtomicBoolean isDue = new AtomicBoolean();
    private final Thread thread;
    private volatile boolean closed;

    private CoalescingTask(String name, Runnable work) {
        this.name = name;
        this.work = work;
        this.thread = Thread.ofVirtual().name(name).unstarted(this::run);
    }

    /// Starts the thread with the given name; the task first runs when requested.
    public static CoalescingTask start(String name, Runnable work) {
        var task = new CoalescingTask(name, work);
        task.thread.start();
        return task;
    }

    /// Requests a run and returns immediately.
    public void ask() {
        wanted.release();
    }

    /// Requests a run after a delay; does nothing if a delayed request is already pending.
    public void askAfter(Duration pause) {
        if (isDue.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        isDue.set(false);
                        ask();
                    });
        }
    }

    private void run() {
        while (!closed) {
            try {
                wanted.acquire();
                wanted.drainPermits();
                work.run();
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.warn("{} failed: {}", name, e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
