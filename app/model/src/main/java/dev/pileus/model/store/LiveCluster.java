package dev.pileus.model.store;

import dev.pileus.api.Event;
import dev.pileus.api.Event.Lifecycle;
import dev.pileus.api.InstanceState;
import dev.pileus.api.Operation;
import dev.pileus.model.store.UnreadPart.Part;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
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

/// The live image of one cluster: reads all parts, then keeps them up to date by events, and by
/// polls for what no event tells. A part that cannot be read keeps its last known values. Goes on
/// until it is closed, whatever fails meanwhile; the source is not closed with it. Thread-safe.
public final class LiveCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveCluster.class);

    private final Board board;
    private final OperationBook operations;
    private final InstanceReader instances;
    private final LinkWatch link;
    private final Readers readers;
    private final List<Consumer<Event>> eventSubscribers = new CopyOnWriteArrayList<>();
    private final Subscription events;
    private final Function<InstanceKey, Optional<InstanceState>> stateReader;

    private LiveCluster(ClusterSource source, Intervals intervals, InstantSource time) {
        board = new Board(time);
        operations = new OperationBook(intervals.finished());
        instances = new InstanceReader(source, board, intervals.instances());
        link = new LinkWatch(source, board, intervals.members().multipliedBy(2));
        readers = new Readers(source, board, intervals, link, operations, instances);
        stateReader = key -> source.instanceState(key, intervals.loadTimeout());
        readers.start();
        events = source.listen(new EventListener());
    }

    /// Begins to read and returns at once.
    public static LiveCluster open(ClusterSource source, Intervals intervals, InstantSource time) {
        return new LiveCluster(source, intervals, time);
    }

    /// The newest image.
    public ClusterImage image() {
        return board.image();
    }

    /// Tells the image as it is, then every change, in order and on one thread. Subscribers hand
    /// over and return; a slow one delays the others.
    public Subscription subscribe(Consumer<ClusterUpdate> subscriber) {
        return board.subscribe(subscriber);
    }

    /// Tells every event from now on. What happened while no events arrived is missing here; it is
    /// in the images.
    public Subscription onEvent(Consumer<Event> subscriber) {
        eventSubscribers.add(subscriber);
        return () -> eventSubscribers.remove(subscriber);
    }

    /// Starts a watch, which the caller closes.
    ///
    /// @param subscriber gets all states that are known, after each poll
    public InstanceStateWatch watchStates(Consumer<Map<InstanceKey, InstanceState>> subscriber) {
        var watch = new InstanceStateWatch(stateReader, board.time(), subscriber);
        watch.start();
        return watch;
    }

    /// Reads everything again soon, e.g. after a change by this console.
    public void refresh() {
        readers.askAll();
    }

    /// Ends the head start of the members ([Intervals#headStart]): they are shown.
    public void readRest() {
        readers.readRest();
    }

    /// Waits until every part was read, or was refused, once.
    ///
    /// @return false if that takes longer
    public boolean awaitFirst(Duration limit) throws InterruptedException {
        return readers.awaitFirst(limit);
    }

    /// Waits until an image is as wanted.
    ///
    /// @return false if that takes longer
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

    /// Subscribers are told nothing more. Requests under way are given up.
    @Override
    public void close() {
        board.close();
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

        /// Called for each attempt to connect that fails, too.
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
                        var now = board.time().instant();
                        operations.heard(operation, now);
                        board.change(draft -> draft.operations(operations.operations(now)));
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

    /// Which instances an event makes old.
    static final class InstanceEvents {
        /// They tell of looking at an instance, not of changing it.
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

        /// The lifecycle event of a start comes before the operation ends; the status may be
        /// half-way.
        private static Stream<InstanceKey> byOperation(Event event, Operation operation) {
            if (!operation.isFinished() || !operation.operationClass().equals("task")) {
                return Stream.empty();
            }
            return operation.resources().values().stream()
                    .flatMap(Collection::stream)
                    .flatMap(url -> key(url, event).stream());
        }

        private static Optional<InstanceKey> key(String url, Event event) {
            var project = event.project();
            return InstanceKey.ofUrl(
                    url, project.isEmpty() ? InstanceKey.DEFAULT_PROJECT : project);
        }
    }

    /// Decides how the console is connected: by whether the members can be read, which needs a
    /// server that answers and a database with a leader. A database that starts again or elects a
    /// leader is back in a moment, which is no interruption. Thread-safe.
    static final class LinkWatch {
        private final ClusterSource source;
        private final Board board;
        private final Duration patience;
        private volatile boolean live;
        private volatile Instant lastRead = Instant.EPOCH;

        /// @param patience how long a connected cluster may be unreadable
        LinkWatch(ClusterSource source, Board board, Duration patience) {
            this.source = source;
            this.board = board;
            this.patience = patience;
        }

        /// Notes whether events arrive.
        ///
        /// @return whether they did before
        boolean live(boolean now) {
            boolean before = live;
            live = now;
            board.change(draft -> {
                if (draft.link() instanceof Link.Connected) {
                    connected(draft);
                }
            });
            return before;
        }

        void readable(ClusterImageDraft draft) {
            lastRead = board.time().instant();
            connected(draft);
        }

        /// Notes a failed read.
        ///
        /// @return false if it is too early to tell, so that the members should be read again soon
        boolean unreadable(ClusterImageDraft draft, Trouble trouble) {
            var patient = board.time().instant().isBefore(lastRead.plus(patience));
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
                    : board.time().instant();
        }
    }
}
