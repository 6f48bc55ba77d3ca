package dev.pileus.server.peers;

import dev.pileus.api.Event;
import dev.pileus.api.Json;
import dev.pileus.api.MemberRole;
import dev.pileus.base.Sha256;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.EventStream.EventReceiver;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersService;
import dev.pileus.trust.ServerTrust;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Subscribes to the events of other members and relays them locally. Without event hubs every
/// member subscribes to all others. With hubs, each hub subscribes to all members, and every other
/// member to one hub, which forwards what it receives. When the roles change, old streams stay open
/// until the new ones are connected, so that no event is lost.
public final class EventMesh implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final Duration OVERLAP = Duration.ofSeconds(5);
    private static final Duration LONGEST_OVERLAP = Duration.ofMinutes(1);

    /// The minimum number of members with the `event-hub` role for hubs to be used. With a single
    /// hub, all events would be lost while it is down.
    private static final int FEWEST_HUBS = 2;

    /// The timeouts of an event stream from another member; a stream that stays idle for longer
    /// counts as broken.
    private static final Timeouts TIMEOUTS =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofSeconds(30));

    private final ThisMember here;
    private final MembersService members;
    private final MemberTls tls;
    private final EventHub events;
    private final EventSources eventSources;
    private final CoalescingTask task;
    private final Map<Source, Followed> streams = new HashMap<>();
    private final RecentEvents recent = new RecentEvents();

    /// The addresses of members whose streams are to be reconnected without backoff.
    private final Set<String> urgent = ConcurrentHashMap.newKeySet();

    private volatile String mode = "full-mesh";

    private EventMesh(
            ClusterPeers peers,
            MembersService members,
            EventHub events,
            EventSources eventSources) {
        this.here = peers.here();
        this.members = members;
        this.tls = peers.tls();
        this.events = events;
        this.eventSources = eventSources;
        this.task = CoalescingTask.start("event-mesh", this::update);
    }

    /// Starts subscribing to the other members.
    ///
    /// @param eventSources is updated as streams connect and disconnect
    public static EventMesh start(
            ClusterPeers peers,
            MembersService members,
            EventHub events,
            EventSources eventSources) {
        var mesh = new EventMesh(peers, members, events, eventSources);
        eventSources.onMissing(mesh::hurry);
        peers.onMembers(mesh.task::ask);
        mesh.task.ask();
        return mesh;
    }

    /// Returns the value of `server_event_mode`: `full-mesh`, `hub-server` or `hub-client`.
    public String mode() {
        return mode;
    }

    private void hurry(String address) {
        urgent.add(address);
        task.ask();
    }

    private void update() {
        Wanted wanted;
        try {
            wanted = wanted();
        } catch (DatabaseException e) {
            // Keeps the current event streams while the database is unreachable, and reads the
            // member list again after a delay.
            task.askAfter(TIMEOUT);
            return;
        }
        for (var old : Set.copyOf(streams.keySet())) {
            if (takeOverdue(old) || !wanted.allows(old)) {
                close(old);
            }
        }
        wanted.sources().forEach(source -> streams.computeIfAbsent(source, this::follow));
        closeRelieved(wanted.sources());
    }

    /// Clears a pending request to reconnect to a member at once, and returns whether its event
    /// stream must be reopened to skip the backoff.
    private boolean takeOverdue(Source source) {
        return urgent.remove(source.address()) && !eventSources.isHeard(source.address());
    }

    /// Closes the event streams that are no longer needed, but only after a delay, so that no event
    /// is lost while their replacements connect and new event hubs subscribe to the members.
    private void closeRelieved(Set<Source> wanted) {
        var connected = wanted.stream().map(streams::get).allMatch(EventMesh::isConnected);
        var waiting = false;
        for (var source : Set.copyOf(streams.keySet())) {
            var followed = streams.get(source);
            if (followed == null) {
                continue;
            }
            if (wanted.contains(source)) {
                followed.relieved = null;
                continue;
            }
            if (followed.relieved == null) {
                followed.relieved = Instant.now();
            }
            var age = Duration.between(followed.relieved, Instant.now());
            if (age.compareTo(connected ? OVERLAP : LONGEST_OVERLAP) >= 0) {
                close(source);
            } else {
                waiting = true;
            }
        }
        if (waiting) {
            task.askAfter(OVERLAP);
        }
    }

    private Wanted wanted() {
        if (!here.isClustered()) {
            return new Wanted(Set.of(), Set.of());
        }
        var own = here.id();
        var all = members.members();
        var named = all.stream().filter(EventMesh::isHub).toList();
        var hubs = named.size() < FEWEST_HUBS ? List.<Member>of() : named;
        var others = all.stream().filter(member -> member.id() != own).toList();
        var follower = !hubs.isEmpty() && hubs.stream().noneMatch(hub -> hub.id() == own);
        mode = hubs.isEmpty() ? "full-mesh" : follower ? "hub-client" : "hub-server";
        eventSources.setDirect(!follower);
        var there = new HashSet<>(sources(others, true));
        there.addAll(sources(others, false));
        return new Wanted(
                follower ? sources(List.of(nearest(hubs)), true) : sources(others, false), there);
    }

    /// Returns the first online hub, or the first hub if none is online.
    private Member nearest(List<Member> hubs) {
        return hubs.stream().filter(members::isOnline).findFirst().orElse(hubs.getFirst());
    }

    private Set<Source> sources(List<Member> followed, boolean relayed) {
        return followed.stream()
                .map(member -> new Source(member.id(), member.address(), relayed, tls.trust()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Followed follow(Source source) {
        var settings =
                new ClientSettings(
                        List.of(Endpoint.parse(source.address())),
                        source.trust(),
                        tls.own(),
                        TIMEOUTS);
        var followed = new Followed(source, ServerClient.open(settings));
        var ignored = followed.client.internal().events(source.relayed(), followed);
        return followed;
    }

    private void close(Source source) {
        var followed = streams.remove(source);
        if (followed != null) {
            followed.close();
        }
    }

    private static boolean isConnected(@Nullable Followed followed) {
        return followed != null && followed.connected;
    }

    private static boolean isHub(Member member) {
        return member.roles().contains(MemberRole.EVENT_HUB);
    }

    @Override
    public void close() {
        task.close();
        Set.copyOf(streams.keySet()).forEach(this::close);
    }

    /// Identifies an event stream from a member.
    ///
    /// @param relayed whether it includes the events that this member received from others
    /// @param trust the accepted certificates; a change replaces the stream
    private record Source(long member, String address, boolean relayed, ServerTrust trust) {}

    /// The event streams that this member needs, given which members are event hubs.
    ///
    /// @param sources the streams that must be open
    /// @param there the streams that may stay open during an overlap, as their member, address and
    ///   trust are still current
    private record Wanted(Set<Source> sources, Set<Source> there) {
        boolean allows(Source source) {
            return there.contains(source);
        }
    }

    private final class Followed implements EventReceiver {
        private final Source source;
        private final ServerClient client;
        private volatile boolean connected;

        /// When this stream became obsolete; null while it is required.
        private @Nullable Instant relieved;

        private Followed(Source source, ServerClient client) {
            this.source = source;
            this.client = client;
        }

        private void close() {
            client.close();
            notHeard();
        }

        private void notHeard() {
            connected = false;
            if (!source.relayed()) {
                eventSources.lost(source.address());
            }
        }

        @Override
        public void connected(Endpoint endpoint) {
            connected = true;
            members.heard(source.member());
            if (!source.relayed()) {
                eventSources.heard(source.address());
            }
        }

        @Override
        public void resyncNeeded() {}

        @Override
        public void event(Event event) {
            if (recent.add(event)) {
                events.relay(event);
            }
        }

        /// Marks only the stream as disconnected; heartbeats determine whether the member is
        /// offline.
        @Override
        public void lost(ClientException cause) {
            notHeard();
        }
    }

    /// Detects duplicates among the latest events from other members, which arrive twice while
    /// streams overlap. Keeps only hashes, since events can be large.
    static final class RecentEvents {
        private static final int MOST = 1000;

        private final LinkedHashSet<String> hashes = new LinkedHashSet<>();

        /// Records an event.
        ///
        /// @return false if it is a duplicate
        boolean add(Event event) {
            var hash = hash(event);
            synchronized (this) {
                if (!hashes.add(hash)) {
                    return false;
                }
                if (hashes.size() > MOST) {
                    hashes.removeFirst();
                }
                return true;
            }
        }

        private static String hash(Event event) {
            return Sha256.hex(Json.mapper().writeValueAsBytes(event));
        }
    }
}
