package dev.pileus.database.raft.ratis;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread that writes the log of a Ratis server. In Ratis 3.3.0 it looks only once a second
/// whether it shall end, and whoever closes the server waits for it: at every stop, every join and
/// every new role of a member. There is no other way to it than by reflection.
public final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final RaftLog log;

    public LogWriter(RaftLog log) {
        this.log = log;
    }

    /// Waits until the server is being closed, and ends the thread as soon as it has nothing to
    /// write.
    public void endWithServer() {
        var begin = System.nanoTime();
        try {
            var worker = get(log, "fileLogWorker");
            while ((boolean) get(worker, "running") || !endIdle(worker)) {
                if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                    return;
                }
                Thread.sleep(1);
            }
        } catch (ReflectiveOperationException e) {
            LOG.debug("Another Ratis: its log ends by itself, if later", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// The lock keeps the thread where it waits, if it does.
    private static boolean endIdle(Object worker) throws ReflectiveOperationException {
        var threads = (ExecutorService) get(worker, "workerThreadExecutor");
        var queue = get(worker, "queue");
        var lock = (ReentrantLock) get(queue, "lock");
        lock.lock();
        try {
            boolean idle = lock.hasWaiters((Condition) get(queue, "notEmpty"));
            if (idle) {
                threads.shutdownNow();
                LOG.debug("Interrupted the idle log writer");
            }
            return idle || threads.isTerminated();
        } finally {
            lock.unlock();
        }
    }

    private static Object get(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
