package dev.pileus.model.history;

import dev.pileus.api.Event;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.live.LiveCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records a cluster's changes in its history file. Callers only queue cluster states and events;
/// one background thread compares and writes them, in one transaction per batch. Of several
/// consoles on one cluster only one records, and another takes over when it ends. Thread-safe.
public final class HistoryRecorder implements AutoCloseable {
    /// The default limit of a history file's size, in bytes.
    public static final long SIZE_LIMIT = 128L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(HistoryRecorder.class);
    private static final Duration BATCH = Duration.ofMillis(250);

    /// The maximum number of events that wait to be written; an overflow ends the recording period
    /// and leaves a gap.
    static final int QUEUED = 30_000;

    private final HistoryStore store;
    private final InstantSource time;
    private final HistoryWriter writer;
    private final BlockingQueue<Heard> events = new ArrayBlockingQueue<>(QUEUED);
    private final AtomicBoolean overflowed = new AtomicBoolean();
    private final List<Runnable> subscribers = new CopyOnWriteArrayList<>();
    private final List<Subscription> sources = new CopyOnWriteArrayList<>();
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile ClusterImage image = ClusterImage.nothing();
    private volatile State state = new State(Status.WAITING, Optional.empty(), Optional.empty());
    private boolean closed;

    /// What the recorder is doing.
    public enum Status {
        /// The cluster has not been read yet, or cannot be read.
        WAITING,
        RECORDING,
        /// Another console records into the same file.
        ELSEWHERE,
        OFF,
        /// The history file cannot be written; the recorder retries automatically.
        FAILING
    }

    /// The state of the recorder.
    ///
    /// @param fault present while it is [Status#FAILING]
    /// @param setAside where it last moved a damaged file
    public record State(Status status, Optional<HistoryFault> fault, Optional<Path> setAside) {}

    /// A lifecycle event with the time of its arrival.
    record Heard(Instant at, Event event) {}

    /// Creates a recorder that writes only in [#flush] until it is started.
    ///
    /// @param sizeLimit in bytes; beyond it the oldest records are deleted
    public HistoryRecorder(
            HistoryStore store, List<HistoryTrack> tracks, InstantSource time, long sizeLimit) {
        this.store = store;
        this.time = time;
        writer = new HistoryWriter(store.file(), tracks, sizeLimit);
    }

    /// Follows a cluster and starts the background thread. Returns at once.
    public void start(LiveCluster cluster) {
        sources.add(cluster.onEvent(this::hear));
        sources.add(cluster.subscribe(update -> see(update.image())));
        // Uses a platform thread, since SQLite's native calls would pin the carrier of a virtual
        // thread.
        Thread.ofPlatform().daemon().name("history-writer").start(this::writeUntilClosed);
    }

    public HistoryStore store() {
        return store;
    }

    public State state() {
        return state;
    }

    /// Registers a subscriber that runs, on the writing thread, after the file or the state has
    /// changed. That includes heartbeats and the writes of another console.
    public Subscription subscribe(Runnable subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    /// Passes the newest cluster state to the writing thread. Never blocks.
    public void see(ClusterImage newest) {
        image = newest;
    }

    /// Queues a lifecycle event for recording, and ignores other events. Never blocks.
    public void hear(Event event) {
        if (event.type().equals(Event.LIFECYCLE)
                && !events.offer(new Heard(time.instant(), event))) {
            overflowed.set(true);
        }
    }

    /// Writes the queued events and the newest cluster state to the history file; blocks. A failure
    /// is reported by [#state].
    public synchronized void flush() {
        if (closed) {
            return;
        }
        // Reads the cluster state before draining the events, so that the batch includes the events
        // that explain its changes.
        var newest = image;
        var batch = new ArrayList<Heard>();
        events.drainTo(batch);
        boolean written = writer.write(time.instant(), newest, batch, overflowed.getAndSet(false));
        var before = state;
        state = writer.state();
        if (written || !state.equals(before)) {
            subscribers.forEach(Runnable::run);
        }
    }

    /// Turns recording on or off for this cluster, in all consoles of this user; blocks.
    public synchronized void turn(boolean on) throws HistoryFault {
        flush();
        store.file().turn(on);
        flush();
    }

    /// Deletes all that was recorded, and damaged copies too; blocks. Recording goes on unless it
    /// is turned off.
    public synchronized void delete() throws HistoryFault {
        flush();
        store.file().delete();
        writer.forget();
        flush();
        subscribers.forEach(Runnable::run);
    }

    /// Writes the queued events and ends the recording period; blocks.
    @Override
    public synchronized void close() {
        sources.forEach(Subscription::close);
        closing.countDown();
        subscribers.clear();
        if (!closed && state.status() == Status.RECORDING) {
            flush();
        }
        closed = true;
        writer.close(time.instant());
    }

    private void writeUntilClosed() {
        try {
            do {
                try {
                    flush();
                } catch (RuntimeException failure) {
                    LOG.error("A subscriber of the history failed", failure);
                }
            } while (!closing.await(BATCH.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }
}
