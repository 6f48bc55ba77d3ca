package dev.pileus.cloud.session;

import static java.util.stream.Collectors.groupingBy;

import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Lookup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.discovery.Announcement;
import dev.pileus.cloud.discovery.LanInterface;
import dev.pileus.cloud.discovery.MulticastDns;
import dev.pileus.cloud.session.AddressWatch.Stage;
import dev.pileus.cloud.session.AddressWatch.State;
import dev.pileus.trust.ClientCertificates;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds servers that run `cloud join`, by mDNS and by address, and keeps those connected that know
/// the passphrase. A reconnected server is listed with a new connection object, which callers must
/// fetch again from [#candidates].
public final class LanLookup implements Lookup {
    /// How long the initiator and a joining server wait for each other by default.
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(60);

    private static final Logger LOG = LoggerFactory.getLogger(LanLookup.class);

    /// The maximum number of addresses followed from mDNS announcements; bounds the threads and
    /// connections that forged announcements can cause.
    static final int MOST_ANNOUNCED = 256;

    private final Passphrase passphrase;
    private final Instant expires;
    private final JoinDialer dialer;
    private final MulticastDns multicast;
    private final Runnable changed;
    private final Map<HostAddress, AddressWatch> watches = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Notice ended;

    /// The settings of the search for waiting servers.
    ///
    /// @param subnet in which to listen, in CIDR notation; empty for every interface
    public record Settings(
            Passphrase passphrase, Duration timeout, boolean multicast, String subnet) {
        /// Returns the default settings: search for one hour, by mDNS on every interface.
        public static Settings of(Passphrase passphrase) {
            return new Settings(passphrase, DEFAULT_TIMEOUT, true, "");
        }

        public Settings withTimeout(Duration limit) {
            return new Settings(passphrase, limit, multicast, subnet);
        }

        public Settings withMulticast(boolean on) {
            return new Settings(passphrase, timeout, on, subnet);
        }

        public Settings withSubnet(String cidr) {
            return new Settings(passphrase, timeout, multicast, cidr);
        }
    }

    private LanLookup(Settings settings, Runnable changed, GuessBudget budget) {
        this.changed = changed;
        var time = InstantSource.system();
        var random = new SecureRandom();
        passphrase = settings.passphrase();
        expires = time.instant().plus(settings.timeout());
        var identity = new ClientCertificates(time, random).create("pileus-cloud");
        dialer = new JoinDialer(new InitiatorHandshake(passphrase, identity, budget, random));
        multicast =
                MulticastDns.open(
                        settings.multicast() ? LanInterface.usable(settings.subnet()) : List.of());
    }

    /// Starts searching for waiting servers. Blocks for a moment, to make a key and open the
    /// sockets.
    ///
    /// @param changed runs, on various threads, when the candidates or [#ended] may have changed
    /// @throws CloudException if the subnet is malformed
    public static Lookup start(Settings settings, Runnable changed) {
        return start(settings, changed, GuessBudget.ofInitiator());
    }

    static LanLookup start(Settings settings, Runnable changed, GuessBudget budget) {
        var lookup = new LanLookup(settings, changed, budget);
        lookup.multicast.browse(lookup.receiver());
        Thread.ofVirtual()
                .name("cloud-lookup-timer")
                .start(() -> lookup.expire(settings.timeout()));
        return lookup;
    }

    @Override
    public String passphrase() {
        return passphrase.text();
    }

    @Override
    public Instant expires() {
        return expires;
    }

    @Override
    public List<String> interfaces() {
        return multicast.interfaces();
    }

    @Override
    public synchronized Optional<Notice> ended() {
        return Optional.ofNullable(ended);
    }

    @Override
    public synchronized List<Candidate> candidates() {
        return watches.values().stream()
                .map(watch -> new Sighting(watch.state(), watch.isAdded()))
                .collect(groupingBy(sighting -> sighting.state().joiner().id()))
                .values()
                .stream()
                .map(this::candidate)
                .sorted(Comparator.comparing(Candidate::name).thenComparing(Candidate::address))
                .toList();
    }

    /// Adds an address at which to look for a waiting server. Fails if it is malformed or, with the
    /// notice of [#ended], if the search has ended.
    @Override
    public void add(String address) {
        HostAddress parsed;
        try {
            parsed = HostAddress.parse(address, Ports.JOIN);
        } catch (IllegalArgumentException e) {
            throw new CloudException(Notice.error("session.address.invalid", address), e);
        }
        synchronized (this) {
            if (ended != null) {
                throw new CloudException(ended);
            }
            watch(parsed).add();
        }
        notifyChange();
    }

    @Override
    public synchronized void close() {
        closed.countDown();
        stopSearching(Notice.info("session.lookup.closed"));
        watches.values().forEach(AddressWatch::close);
    }

    MulticastDns.Receiver receiver() {
        return new MulticastDns.Receiver() {
            @Override
            public void announced(Announcement announcement) {
                if (follow(announcement)) {
                    notifyChange();
                }
            }

            @Override
            public void withdrawn(Announcement announcement) {
                if (drop(announcement)) {
                    notifyChange();
                }
            }
        };
    }

    /// Starts connecting to an announced address, and returns whether it was added to the list.
    private synchronized boolean follow(Announcement announcement) {
        boolean known = watches.containsKey(announcement.address());
        if (ended != null || (!known && watches.size() >= MOST_ANNOUNCED)) {
            return false;
        }
        watch(announcement.address()).announce(announcement);
        return !known;
    }

    private synchronized boolean drop(Announcement announcement) {
        var watch = watches.get(announcement.address());
        if (watch == null || !watch.dependsOn(announcement)) {
            return false;
        }
        watches.remove(announcement.address());
        watch.close();
        return true;
    }

    private AddressWatch watch(HostAddress address) {
        return watches.computeIfAbsent(
                address, _ -> new AddressWatch(address, dialer, this::notifyChange));
    }

    private void expire(Duration timeout) {
        try {
            if (!closed.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                stopSearching(Notice.warning("session.lookup.time"));
                notifyChange();
            }
        } catch (InterruptedException e) {
            close();
        }
    }

    synchronized void stopSearching(Notice reason) {
        if (ended == null) {
            ended = reason;
            multicast.close();
            watches.values().forEach(AddressWatch::stopSearching);
        }
    }

    private void notifyChange() {
        if (dialer.isExhausted()) {
            stopSearching(Notice.error("session.lookup.tries"));
        }
        try {
            if (closed.getCount() > 0) {
                changed.run();
            }
        } catch (RuntimeException e) {
            LOG.warn("The listener of a look-up has failed", e);
        }
    }

    /// Merges the states of one server's addresses into one candidate. Of the addresses that have
    /// answered it picks the typed one, else the first in text order, so that servers with several
    /// interfaces are listed in the same subnet.
    private Candidate candidate(List<Sighting> sightings) {
        var best =
                Collections.min(sightings, Comparator.comparing(one -> one.state().stage()))
                        .state();
        var address =
                sightings.stream()
                        .filter(one -> one.state().stage().compareTo(Stage.DUPLICATE) <= 0)
                        .min(
                                Comparator.comparing((Sighting one) -> !one.added())
                                        .thenComparing(one -> one.state().joiner().address()))
                        .map(Sighting::state)
                        .orElse(best)
                        .joiner()
                        .address();
        var problem = best.host().isPresent() ? best.problem() : best.problem().or(this::ended);
        return new Candidate(
                best.joiner().name(), address, best.joiner().version(), best.host(), problem);
    }

    private record Sighting(State state, boolean added) {}
}
