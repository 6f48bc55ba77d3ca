package dev.pileus.model.cluster;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a job on its own virtual thread: at start, at every interval and on request. Runs never
/// overlap and start at least a minimum gap apart. Any number of requests during a run or a gap
/// cause one more run, which begins after the last request.
public final class Repeater implements AutoCloseable {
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

    public Repeater(String name, Duration interval, Duration gap, Runnable job) {
        this(name, () -> interval, gap, job);
    }

    /// Creates a repeater whose interval can vary.
    ///
    /// @param interval evaluated after each run
    public Repeater(String name, Supplier<Duration> interval, Duration gap, Runnable job) {
        this.interval = interval;
        this.gap = gap.toNanos();
        this.job = job;
        this.thread = Thread.ofVirtual().name("live-" + name).unstarted(this::repeat);
    }

    public void start() {
        start(Duration.ZERO);
    }

    /// Starts the thread that runs the job.
    ///
    /// @param delay the wait before the first run, unless a run is requested earlier
    public void start(Duration delay) {
        first = delay.toNanos();
        thread.start();
    }

    /// Requests a run. Returns at once.
    public void ask() {
        lock.lock();
        try {
            asked = true;
            wakened.signal();
        } finally {
            lock.unlock();
        }
    }

    /// Requests another run of the job. Does nothing before the first run has begun, so that the
    /// start delay is kept.
    public void askAgain() {
        if (begun) {
            ask();
        }
    }

    /// Stops repeating the job, and interrupts a run that is under way.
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
