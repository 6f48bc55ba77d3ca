package dev.pileus.model.cluster.live;

import dev.pileus.api.Event;
import dev.pileus.api.Event.Lifecycle;
import dev.pileus.api.InstanceState;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Keeps a snapshot of one cluster's state current: reads all parts, then updates them on events,
/// and polls for changes that no event reports. A part that cannot be read keeps its last known
/// values. Runs until it is closed, despite failures; closing it does not close the source.
/// Thread-safe.
public final class LiveCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveCluster.class);

    private final ClusterImageHolder holder;
    private final OperationBook operations;
    private final InstanceReader instances;
    private final LinkWatch link;
    private final Readers readers;
    private final List<Consumer<Event>> eventSubscribers = new CopyOnWriteArrayList<>();
    private final Subscription events;
    private final Function<InstanceKey, Optional<InstanceState>> stateReader;

    private LiveCluster(ClusterSource source, Intervals intervals, InstantSource time) {
        holder = new ClusterImageHolder(time);
        operations = new OperationBook(intervals.finished());
        instances = new InstanceReader(source, holder, intervals.instances());
        link = new LinkWatch(source, holder, intervals.members().multipliedBy(2));
        readers = new Readers(source, holder, intervals, link, operations, instances);
        stateReader = key -> source.instanceState(key, intervals.loadTimeout());
        readers.start();
        events = source.listen(new EventListener());
    }

    /// Starts reading the cluster in the background, and returns at once.
    public static LiveCluster open(ClusterSource source, Intervals intervals, InstantSource time) {
        return new LiveCluster(source, intervals, time);
    }

    /// Returns the newest snapshot of the cluster's state.
    public ClusterImage image() {
        return holder.image();
    }

    /// Delivers the current cluster snapshot, then every change, in order and on one thread.
    /// Subscribers should return quickly, since a slow one delays the others.
    public Subscription subscribe(Consumer<ClusterUpdate> subscriber) {
        return holder.subscribe(subscriber);
    }

    /// Delivers every event received after this call. Events missed while the stream was
    /// disconnected are not replayed; their effects appear in the cluster snapshots.
    public Subscription onEvent(Consumer<Event> subscriber) {
        eventSubscribers.add(subscriber);
        return () -> eventSubscribers.remove(subscriber);
    }

    /// Starts a watch that polls the state of selected instances. The caller closes it.
    ///
    /// @param subscriber gets all states that are known, after each poll
    public InstanceStateWatch watchStates(Consumer<Map<InstanceKey, InstanceState>> subscriber) {
        var watch = new InstanceStateWatch(stateReader, holder.time(), subscriber);
        watch.start();
        return watch;
    }

    /// Adds what the console has found out by other means than the REST API, in place of the value
    /// of the same type. Thread-safe.
    public void observe(Record value) {
        holder.change(draft -> draft.observe(value));
    }

    /// Reads everything again soon, e.g. after a change by this console.
    public void refresh() {
        readers.askAll();
    }

    /// Starts reading the instances and all other collections, which are held back at first so that
    /// the members appear sooner. Call it once the members are displayed.
    public void readRest() {
        readers.readRest();
    }

    /// Waits until the first read of every part has succeeded or failed.
    ///
    /// @return false on timeout
    public boolean awaitFirst(Duration limit) throws InterruptedException {
        return readers.awaitFirst(limit);
    }

    /// Waits until a snapshot of the cluster's state satisfies the predicate.
    ///
    /// @return false on timeout
    public boolean awaitImage(Predicate<ClusterImage> wanted, Duration limit)
            throws InterruptedException {
        var seen = new CountDownLatch(1);
        try (var _ =
                subscribe(update -> {
                    if (wanted.test(update.image())) {
                        seen.countDown();
                    }
                })) {
            return seen.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /// Stops notifying subscribers and aborts the requests in progress.
    @Override
    public void close() {
        holder.close();
        events.close();
        readers.close();
    }

    private void tell(Event event) {
        for (var subscriber : eventSubscribers) {
            try {
                subscriber.accept(event);
            } catch (RuntimeException failure) {
                LOG.error("A subscriber of events failed", failure);
            }
        }
    }

    private final class EventListener implements ClusterSource.Listener {
        @Override
        public void connected() {
            link.live(true);
            readers.catchUp();
        }

        /// Rereads the members when the event stream is lost. Also called for each failed attempt
        /// to reconnect, which causes no further read.
        @Override
        public void lost() {
            if (link.live(false)) {
                readers.ask(Part.MEMBERS);
            }
        }

        @Override
        public void event(Event event) {
            event.operation()
                    .ifPresent(operation -> {
                        var now = holder.time().instant();
                        operations.heard(operation, now);
                        holder.change(draft -> draft.operations(operations.operations(now)));
                    });
            EventRouter.outdated(event).forEach(readers::ask);
            var named = InstanceEvents.outdated(event);
            if (!named.isEmpty()) {
                named.forEach(instances::name);
                readers.ask(Part.INSTANCES);
            }
            tell(event);
        }
    }

    /// Maps an event to the instances that it invalidates.
    static final class InstanceEvents {
        /// Prefixes of the actions that access an instance without changing its record.
        private static final List<String> LOOKS =
                List.of(
                        "instance-exec",
                        "instance-console",
                        "instance-file-",
                        "instance-log-",
                        "instance-metadata-");

        private InstanceEvents() {}

        static List<InstanceKey> outdated(Event event) {
            var byAction = event.lifecycle().stream().flatMap(one -> byAction(event, one));
            var byOperation = event.operation().stream().flatMap(one -> byOperation(event, one));
            return Stream.concat(byAction, byOperation).distinct().toList();
        }

        private static Stream<InstanceKey> byAction(Event event, Lifecycle lifecycle) {
            var action = lifecycle.action();
            if (!action.startsWith("instance-") || LOOKS.stream().anyMatch(action::startsWith)) {
                return Stream.empty();
            }
            var now = key(lifecycle.source(), event);
            var before =
                    Optional.ofNullable(lifecycle.context().get("old_name"))
                            .flatMap(JsonNode::stringValueOpt)
                            .flatMap(name -> now.map(key -> new InstanceKey(key.project(), name)));
            return Stream.concat(now.stream(), before.stream());
        }

        /// Returns the instances that a finished background operation has affected, so that they
        /// are read again: the lifecycle event of a start arrives before the operation ends, when
        /// the status may still be transitional.
        private static Stream<InstanceKey> byOperation(Event event, Operation operation) {
            if (!operation.isFinished() || !operation.operationClass().equals("task")) {
                return Stream.empty();
            }
            return operation.entityUrls().stream().flatMap(url -> key(url, event).stream());
        }

        private static Optional<InstanceKey> key(String url, Event event) {
            var project = event.project();
            return InstanceKey.ofUrl(
                    url, project.isEmpty() ? InstanceKey.DEFAULT_PROJECT : project);
        }
    }

    /// Derives the connection state from whether the member list can be read, which needs a
    /// reachable server and a database leader. Brief failures, such as a database restart or a
    /// leader election, do not count as an interruption. Thread-safe.
    static final class LinkWatch {
        private final ClusterSource source;
        private final ClusterImageHolder holder;
        private final Duration patience;
        private volatile boolean live;
        private volatile Instant lastRead = Instant.EPOCH;

        /// Creates a watch that writes the connection state into the cached cluster state.
        ///
        /// @param patience how long after the last successful read a failure is tolerated
        LinkWatch(ClusterSource source, ClusterImageHolder holder, Duration patience) {
            this.source = source;
            this.holder = holder;
            this.patience = patience;
        }

        /// Records whether the event stream is connected.
        ///
        /// @return the previous value
        boolean live(boolean now) {
            boolean before = live;
            live = now;
            holder.change(draft -> {
                if (draft.link() instanceof Link.Connected) {
                    connected(draft);
                }
            });
            return before;
        }

        void readable(ClusterImageDraft draft) {
            lastRead = holder.time().instant();
            connected(draft);
        }

        /// Records a failed read of the member list.
        ///
        /// @return false if the failure is still tolerated, so that the members should be read
        ///   again soon
        boolean unreadable(ClusterImageDraft draft, Trouble trouble) {
            var patient = holder.time().instant().isBefore(lastRead.plus(patience));
            if (patient && draft.link() instanceof Link.Connected) {
                return false;
            }
            draft.link(new Link.Interrupted(trouble, since(draft)));
            return true;
        }

        private void connected(ClusterImageDraft draft) {
            draft.link(new Link.Connected(source.endpoint(), live));
        }

        private Instant since(ClusterImageDraft draft) {
            return draft.link() instanceof Link.Interrupted earlier
                    ? earlier.since()
                    : holder.time().instant();
        }
    }
}
