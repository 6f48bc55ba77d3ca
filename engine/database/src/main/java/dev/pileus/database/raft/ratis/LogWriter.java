package dev.pileus.database.raft.ratis;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops the log writer thread of a Ratis server promptly. In Ratis 3.3.0 that thread checks for
/// shutdown only once a second, and closing the server waits for it, which delays every stop, join
/// and role change. The thread is accessible only by reflection.
public final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RaftLog log;

    public LogWriter(RaftLog log) {
        this.log = log;
    }

    /// Waits until the Raft server is closing, then interrupts its log writer thread as soon as
    /// that is idle. Gives up after 5 seconds.
    public void endWithServer() {
        var deadline = Deadline.in(TIMEOUT);
        try {
            var worker = PrivateFields.get(log, "fileLogWorker");
            while ((boolean) PrivateFields.get(worker, "running") || !endIdle(worker)) {
                if (deadline.passed() || !Retry.pause(Duration.ofMillis(1))) {
                    return;
                }
            }
        } catch (ReflectiveOperationException e) {
            LOG.debug("Another Ratis: its log ends by itself, if later", e);
        }
    }

    /// Interrupts the thread if it waits on its empty queue, and returns whether it is ending.
    /// Holding the queue's lock keeps it from starting a write meanwhile.
    private static boolean endIdle(Object worker) throws ReflectiveOperationException {
        var threads = (ExecutorService) PrivateFields.get(worker, "workerThreadExecutor");
        var queue = PrivateFields.get(worker, "queue");
        var lock = (ReentrantLock) PrivateFields.get(queue, "lock");
        lock.lock();
        try {
            boolean idle = lock.hasWaiters((Condition) PrivateFields.get(queue, "notEmpty"));
            if (idle) {
                threads.shutdownNow();
                LOG.debug("Interrupted the idle log writer");
            }
            return idle || threads.isTerminated();
        } finally {
            lock.unlock();
        }
    }
}
