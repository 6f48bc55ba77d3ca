package dev.pileus.model.rolling;

import dev.pileus.model.files.WriterLock;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread that executes a rolling maintenance, and holds the run's file lock until the run ends
/// or the driver is closed.
final class RunDriver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunDriver.class);
    private static final Duration LONGEST_REST = Duration.ofSeconds(30);

    private final RunContext context;
    private final RunMachine machine;
    private final ReentrantLock stepping = new ReentrantLock(true);
    private final Semaphore answers = new Semaphore(0);
    private final Thread thread;
    private volatile boolean driving = true;

    private RunDriver(RunContext context, WriterLock lock) {
        this.context = context;
        machine = new RunMachine(context);
        thread = Thread.ofVirtual().name("rolling").unstarted(() -> run(lock));
    }

    static RunDriver start(RunContext context, WriterLock lock) {
        var driver = new RunDriver(context, lock);
        driver.thread.start();
        return driver;
    }

    boolean isAlive() {
        return driving;
    }

    /// Applies the administrator's answer between two steps; returns false if the thread has ended.
    boolean betweenSteps(BooleanSupplier answer) {
        stepping.lock();
        try {
            return driving && answer.getAsBoolean();
        } finally {
            stepping.unlock();
            answers.release();
        }
    }

    private void run(WriterLock lock) {
        var why = List.<Remark>of();
        try {
            while (!context.run().hasEnded()) {
                long began = System.nanoTime();
                if (!step()) {
                    rest(Duration.ofNanos(System.nanoTime() - began));
                }
            }
        } catch (InterruptedException | CancellationException closed) {
            LOG.debug("The run is no longer driven");
        } catch (RefusedException unsaved) {
            LOG.warn("The run cannot go on: {}", unsaved.getMessage());
            why = unsaved.remarks();
        } catch (RuntimeException bug) {
            LOG.error("The run broke off", bug);
            why = List.of(Remark.danger("rollingrun.brokeOff", bug.toString()));
        } finally {
            leave(lock, why);
        }
    }

    /// Sleeps until the administrator answers or the next poll is due. Sleeps longer after a slow
    /// poll, so that a large cluster is not queried without a break.
    private void rest(Duration look) throws InterruptedException {
        long nanos =
                Math.max(
                        context.limits().poll().toNanos(),
                        Math.min(look.toNanos(), LONGEST_REST.toNanos()));
        if (answers.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
            answers.drainPermits();
        }
    }

    private void leave(WriterLock lock, List<Remark> why) {
        stepping.lock();
        try {
            try (lock) {
                machine.close();
            }
            context.interrupt(why);
        } finally {
            driving = false;
            stepping.unlock();
        }
    }

    private boolean step() throws InterruptedException {
        stepping.lockInterruptibly();
        try {
            return machine.step();
        } finally {
            stepping.unlock();
        }
    }

    /// Interrupts the run's thread and waits until it has ended.
    @Override
    public void close() {
        thread.interrupt();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
