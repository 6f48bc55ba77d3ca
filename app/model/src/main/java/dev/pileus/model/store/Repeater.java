package dev.pileus.model.store;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does a job at once, then at every interval and when asked, on a virtual thread of its own: never
/// twice at the same time, and with a gap between two starts. However often it is asked during a
/// run or a gap, that makes one more run, which begins after the last asking.
final class Repeater implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Repeater.class);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wakened = lock.newCondition();
    private final Supplier<Duration> interval;
    private final long gap;
    private final Runnable job;
    private final Thread thread;
    private volatile boolean begun;
    private boolean asked;
    private long first;

    Repeater(String name, Duration interval, Duration gap, Runnable job) {
        this(name, () -> interval, gap, job);
    }

    /// @param interval is asked after each run
    Repeater(String name, Supplier<Duration> interval, Duration gap, Runnable job) {
        this.interval = interval;
        this.gap = gap.toNanos();
        this.job = job;
        this.thread = Thread.ofVirtual().name("live-" + name).unstarted(this::repeat);
    }

    void start() {
        start(Duration.ZERO);
    }

    /// @param delay before the first run, unless it is asked for
    void start(Duration delay) {
        first = delay.toNanos();
        thread.start();
    }

    /// Soon. Returns at once.
    void ask() {
        lock.lock();
        try {
            asked = true;
            wakened.signal();
        } finally {
            lock.unlock();
        }
    }

    /// The same, unless the first run is still to come.
    void askAgain() {
        if (begun) {
            ask();
        }
    }

    /// Interrupts a run that is under way.
    @Override
    public void close() {
        thread.interrupt();
    }

    private void repeat() {
        try {
            var due = System.nanoTime() + first;
            while (true) {
                awaitTurn(due);
                begun = true;
                var began = System.nanoTime();
                runOnce();
                due = began + interval.get().toNanos();
                TimeUnit.NANOSECONDS.sleep(began + gap - System.nanoTime());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitTurn(long due) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            var left = due - System.nanoTime();
            while (!asked && left > 0) {
                left = wakened.awaitNanos(left);
            }
            asked = false;
        } finally {
            lock.unlock();
        }
    }

    private void runOnce() {
        try {
            job.run();
        } catch (RuntimeException broken) {
            LOG.error("{} failed", thread.getName(), broken);
        }
    }
}
