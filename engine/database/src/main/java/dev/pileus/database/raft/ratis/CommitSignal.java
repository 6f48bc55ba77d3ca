package dev.pileus.database.raft.ratis;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wakes the Ratis thread that applies committed entries. The signal of Ratis 3.3.1 is lost if it
/// comes just before the thread waits, so the thread also polls every 100 ms. That delays some
/// writes by as much, and causes most wake-ups of an idle member. This signal is kept until it is
/// awaited.
public final class CommitSignal extends AwaitForSignal {

    private static final Logger LOG = LoggerFactory.getLogger(CommitSignal.class);

    /// The factor by which the interval of the poll is stretched.
    private static final int STRETCH = 20;

    private final Semaphore signals = new Semaphore(0);

    CommitSignal() {
        super("commits");
    }

    /// Replaces the signal of a division. Must be called after its server has started; a wait on
    /// the old signal ends with its poll.
    public static void install(RaftServer.Division division) {
        try {
            var updater =
                    ((Supplier<?>)
                                    PrivateFields.get(
                                            PrivateFields.get(division, "state"),
                                            "stateMachineUpdater"))
                            .get();
            PrivateFields.set(updater, "awaitForSignal", new CommitSignal());
        } catch (ReflectiveOperationException e) {
            LOG.debug("Cannot replace the commit signal of this Ratis", e);
        }
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
        signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean signalled = signals.tryAcquire(time * STRETCH, unit);
        return signals.drainPermits() > 0 || signalled;
    }

    @Override
    public void signal() {
        signals.release();
    }
}
