package dev.pileus.database.raft.ratis;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.AwaitForSignal;

/// Wakes the Ratis thread that sends the log to one follower, and makes it report a commit for
/// which the follower waits. Ratis 3.3.1 loses a signal that comes just before the thread waits,
/// and a request for a heartbeat that comes just before it sends; each delays a request by up to
/// 650 ms. It also sends a requested heartbeat ahead of entries that would report the commit too.
public final class AppenderSignal extends AwaitForSignal {
    private final Semaphore signals = new Semaphore(0);
    private final AtomicLong awaited = new AtomicLong(-1);
    private final LongSupplier followerCommit;
    private final Runnable heartbeat;

    /// The awaited index that was last checked. Used only by the sending thread.
    private long checked = -1;

    AppenderSignal(LongSupplier followerCommit, Runnable heartbeat) {
        super("appends");
        this.followerCommit = followerCommit;
        this.heartbeat = heartbeat;
    }

    /// Replaces the signal of an appender that has not been started.
    public static AppenderSignal install(LogAppender appender) {
        var signal =
                new AppenderSignal(
                        appender.getFollower()::getCommitIndex, appender::triggerHeartbeat);
        try {
            PrivateFields.set(appender, "eventAwaitForSignal", signal);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis has another log appender", e);
        }
        return signal;
    }

    /// Has the follower told without delay that the log is committed up to an index.
    public void report(long committed) {
        awaited.accumulateAndGet(committed, Math::max);
        signal();
    }

    /// Waits for a signal. Called by the sending thread when the follower has all entries.
    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        var index = awaited.get();
        if (index > checked) {
            checked = index;
            if (followerCommit.getAsLong() < index) {
                heartbeat.run();
                return true;
            }
        }
        var signalled = signals.tryAcquire(time, unit);
        return signals.drainPermits() > 0 || signalled;
    }

    @Override
    public void signal() {
        signals.release();
    }
}
