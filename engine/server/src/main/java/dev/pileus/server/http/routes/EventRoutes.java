package dev.pileus.server.http.routes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Event;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.EventHub.EventInterest;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.ClientPlaces;
import dev.pileus.server.http.JsonCodec;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.Socket;
import dev.pileus.server.http.Socket.SocketHandler;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// `/1.0/events`: streams the events of the whole cluster over a websocket.
public final class EventRoutes implements Routes {
    /// The maximum number of event listeners per restricted client, since every event is tested
    /// against every listener.
    static final int MOST = 64;

    private final EventHub events;
    private final Predicate<Caller> trusted;
    private final ClientPlaces places = new ClientPlaces(MOST);

    /// Creates the route of the event stream.
    ///
    /// @param trusted tests whether a caller still has the trust that it had when it connected
    public EventRoutes(EventHub events, Predicate<Caller> trusted) {
        this.events = events;
        this.trusted = trusted;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/1.0/events", Access.PROJECT, this::listen);
    }

    private ApiResponse listen(Request request) {
        var trust = request.caller().trust();
        var unrestricted = request.caller().isUnrestricted();
        var types = EventInterest.types(request.query("type"), unrestricted);
        var interest = new EventInterest(types, projects(request, trust), unrestricted);
        var audience = audience(request, trust);
        var place = places.of(request.caller());
        if (place.availablePermits() == 0) {
            throw new ApiException(429, "Too many listen for events with this certificate");
        }
        var caller = request.caller();
        return new ApiResponse.Socket(
                new EventSocket(
                        events,
                        () -> trusted.test(caller),
                        (event, local) -> audience.test(event, local) && interest.covers(event),
                        place));
    }

    /// Returns the filter that selects events by the member on which they originated. Clients get
    /// all events. A listening member gets only this member's events or, if this member is its
    /// event hub, all except its own.
    private static BiPredicate<Event, Boolean> audience(Request request, Trust trust) {
        if (!(trust instanceof Trust.Member(var name))) {
            return (event, local) -> true;
        }
        return request.query("relayed").equals("true")
                ? (event, local) -> !event.location().equals(name)
                : (event, local) -> local;
    }

    private static Set<String> projects(Request request, Trust trust) {
        if (request.allProjects()) {
            return trust instanceof Trust.Restricted restricted ? restricted.projects() : Set.of();
        }
        return Set.of(request.project());
    }

    /// Sends events through a websocket until the client closes it. A client that reads too slowly
    /// is disconnected rather than served with gaps; it then reconnects and reloads its state.
    static final class EventSocket implements SocketHandler {
        private static final int BACKLOG = 4096;

        /// The maximum total length of the strings in queued events, in characters.
        private static final long LARGEST_BACKLOG = 4L << 20;

        private static final int SECONDS_BETWEEN_PINGS = 10;

        private final BlockingQueue<Event> backlog = new ArrayBlockingQueue<>(BACKLOG);
        private final AtomicLong size = new AtomicLong();
        private final AtomicReference<@Nullable Thread> reader = new AtomicReference<>();
        private final ChangeSubscription subscription;
        private final BooleanSupplier trusted;
        private final Semaphore places;

        /// Subscribes to events before the websocket handshake completes, so that the client misses
        /// no event caused by its next request. If the socket never opens, the subscription ends
        /// when the backlog is full.
        ///
        /// @param trusted whether the client's certificate is still trusted. Checked before each
        ///   send, not during publishing: it may query the database, which publishes events itself.
        /// @param wanted selects the events to send, given whether each originated on this member
        /// @param places limits the client's open event sockets; this socket closes at once if no
        ///   permit is free
        EventSocket(
                EventHub events,
                BooleanSupplier trusted,
                BiPredicate<Event, Boolean> wanted,
                Semaphore places) {
            this.trusted = trusted;
            this.places = places;
            subscription =
                    events.subscribe((event, local) -> {
                        if (wanted.test(event, local)
                                && (size.addAndGet(size(event.metadata())) > LARGEST_BACKLOG
                                        || !backlog.offer(event))) {
                            giveUp();
                        }
                    });
        }

        private static long size(@Nullable JsonNode node) {
            if (node == null) {
                return 0;
            }
            return node.isString()
                    ? node.stringValue().length()
                    : node.values().stream().mapToLong(EventSocket::size).sum();
        }

        private void giveUp() {
            var thread = reader.get();
            if (thread == null) {
                subscription.close();
            } else {
                thread.interrupt();
            }
        }

        @Override
        public void talk(Socket socket) throws InterruptedException {
            reader.set(Thread.currentThread());
            var hasPlace = places.tryAcquire();
            try {
                if (hasPlace) {
                    send(socket);
                }
            } finally {
                subscription.close();
                if (hasPlace) {
                    places.release();
                }
            }
        }

        @Override
        public void cancel() {
            subscription.close();
        }

        private void send(Socket socket) throws InterruptedException {
            while (socket.isOpen()) {
                var event = backlog.poll(SECONDS_BETWEEN_PINGS, TimeUnit.SECONDS);
                if (!trusted.getAsBoolean()) {
                    return;
                }
                if (event == null) {
                    socket.ping();
                } else {
                    socket.sendText(JsonCodec.text(event));
                    size.addAndGet(-size(event.metadata()));
                }
            }
        }
    }
}
