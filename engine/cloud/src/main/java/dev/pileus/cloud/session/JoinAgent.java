package dev.pileus.cloud.session;

import dev.pileus.base.IpLiterals;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.discovery.LanInterface;
import dev.pileus.cloud.discovery.MulticastDns;
import dev.pileus.cloud.session.JoinMessages.Decision;
import dev.pileus.cloud.session.JoinMessages.Refusal;
import dev.pileus.cloud.wire.CallDispatcher;
import dev.pileus.cloud.wire.TlsAcceptor;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements `cloud join`: announces this server by mDNS, and gives control of it to one initiator
/// at a time that proves the passphrase. The limits of time and tries end the waiting, but never an
/// admitted initiator's connection. Thread-safe.
public final class JoinAgent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JoinAgent.class);
    private static final Set<Class<?>> PARTS =
            Set.of(HostSetup.class, DaemonSetup.class, CephSetup.class, CephAdmin.class);
    private static final Duration WITHDRAWAL_TIME = Duration.ofSeconds(2);
    private static final int MOST_REFUSALS_REPORTED = 100;

    private final JoinerHandshake handshake;
    private final TlsAcceptor acceptor;
    private final MulticastDns multicast;
    private final CloudHost local;
    private final Consumer<Notice> listener;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Set<Notice> reported = new HashSet<>();
    private boolean occupied;
    private @Nullable Outcome outcome;

    /// The settings with which a server waits for an initiator.
    ///
    /// @param name the host name that unauthenticated peers see
    /// @param address on which to listen, and the only one to announce; empty for all
    /// @param port 0 for any free one
    /// @param subnet in which to announce, in CIDR notation; empty for every interface
    /// @param initiatorAddress the only host that may connect; empty for any
    public record Settings(
            Passphrase passphrase,
            String name,
            String address,
            int port,
            Duration timeout,
            boolean multicast,
            String subnet,
            String initiatorAddress) {

        /// Returns the default settings: port 9443, a timeout of one hour, announced on every
        /// interface.
        public static Settings of(Passphrase passphrase, String name) {
            return new Settings(
                    passphrase, name, "", Ports.JOIN, LanLookup.DEFAULT_TIMEOUT, true, "", "");
        }

        public Settings listeningOn(String ip, int tcpPort) {
            return new Settings(
                    passphrase, name, ip, tcpPort, timeout, multicast, subnet, initiatorAddress);
        }

        public Settings withTimeout(Duration limit) {
            return new Settings(
                    passphrase, name, address, port, limit, multicast, subnet, initiatorAddress);
        }

        public Settings withMulticast(boolean on) {
            return new Settings(
                    passphrase, name, address, port, timeout, on, subnet, initiatorAddress);
        }

        public Settings withSubnet(String cidr) {
            return new Settings(
                    passphrase, name, address, port, timeout, multicast, cidr, initiatorAddress);
        }

        public Settings withInitiatorAddress(String host) {
            return new Settings(passphrase, name, address, port, timeout, multicast, subnet, host);
        }
    }

    /// Why the agent has ended.
    public enum Outcome {
        JOINED,
        TIMED_OUT,
        TOO_MANY_TRIES,
        CLOSED;

        public Notice notice() {
            return switch (this) {
                case JOINED -> Notice.info("session.end.joined");
                case TIMED_OUT -> Notice.error("session.end.time");
                case TOO_MANY_TRIES -> Notice.error("session.end.tries");
                case CLOSED -> Notice.error("session.end.closed");
            };
        }
    }

    private JoinAgent(
            Settings settings, CloudHost local, Consumer<Notice> listener, GuessBudget budget) {
        this.local = local;
        this.listener = listener;
        var random = new SecureRandom();
        var identity =
                new ServerCertificates(InstantSource.system(), random)
                        .create(List.of("pileus-cloud"), Set.of());
        handshake =
                new JoinerHandshake(
                        Greeting.of(Greeting.JOIN, settings.name()),
                        settings.passphrase(),
                        identity.fingerprint(),
                        resolve(settings.initiatorAddress()),
                        budget,
                        random);
        var interfaces = interfaces(settings);
        acceptor = TlsAcceptor.bind(settings.address(), settings.port(), identity);
        multicast = MulticastDns.open(interfaces);
    }

    /// Starts announcing this server and listening for an initiator, and returns at once.
    ///
    /// @param local this server; it is not closed
    /// @param listener is told, on various threads, where the agent listens, of connections and
    ///   refusals, and of each changing call and its failure; not of the [Outcome]
    /// @throws CloudException if the port is taken or a setting is malformed
    public static JoinAgent start(Settings settings, CloudHost local, Consumer<Notice> listener) {
        return start(settings, local, listener, GuessBudget.ofJoiner());
    }

    static JoinAgent start(
            Settings settings, CloudHost local, Consumer<Notice> listener, GuessBudget budget) {
        var agent = new JoinAgent(settings, local, listener, budget);
        agent.announce();
        agent.acceptor.start(agent::admit);
        Thread.ofVirtual().name("cloud-join-timer").start(() -> agent.expire(settings.timeout()));
        return agent;
    }

    public int port() {
        return acceptor.port();
    }

    /// Waits until the agent has ended and no call of an initiator is running, and returns why it
    /// ended.
    public Outcome await() throws InterruptedException {
        ended.await();
        multicast.awaitClosed(WITHDRAWAL_TIME);
        synchronized (this) {
            return Objects.requireNonNull(outcome);
        }
    }

    /// Ends the agent, and interrupts the initiator's calls.
    @Override
    public void close() {
        stopWaiting(Outcome.CLOSED);
        acceptor.close();
    }

    /// Stops admitting initiators, and ends as soon as no initiator is connected.
    synchronized void stopWaiting(Outcome reason) {
        if (outcome == null || reason == Outcome.JOINED) {
            outcome = reason;
        }
        acceptor.stopListening();
        multicast.close();
        if (!occupied) {
            acceptor.close();
            ended.countDown();
        }
    }

    private void announce() {
        var greeting = handshake.greeting();
        var interfaces =
                multicast.announce(
                        handshake.own().hex(), greeting.name(), greeting.version(), port());
        var port = String.valueOf(port());
        listener.accept(
                interfaces.isEmpty()
                        ? Notice.info("session.agent.unannounced", port)
                        : Notice.info(
                                "session.agent.announced", port, String.join(", ", interfaces)));
    }

    private void expire(Duration timeout) {
        try {
            if (!ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                stopWaiting(Outcome.TIMED_OUT);
            }
        } catch (InterruptedException e) {
            close();
        }
    }

    private Optional<Runnable> admit(TlsConnection connection) throws IOException {
        var peer = IpLiterals.text(connection.address());
        try {
            var confirmation = handshake.verify(connection, refusal -> report(refusal, peer));
            if (confirmation.isEmpty()) {
                return Optional.empty();
            }
            if (occupy()) {
                return Optional.of(() -> serve(connection, confirmation.get(), peer));
            }
            report(Refusal.BUSY, peer);
            connection.channel().write(new Decision(Optional.of(Refusal.BUSY), confirmation.get()));
            return Optional.empty();
        } finally {
            if (handshake.budget().isExhausted()) {
                stopWaiting(Outcome.TOO_MANY_TRIES);
            }
        }
    }

    private void serve(TlsConnection connection, String confirmation, String peer) {
        boolean joined = false;
        try {
            listener.accept(Notice.info("session.agent.connected", peer));
            connection.channel().write(new Decision(Optional.empty(), confirmation));
            joined =
                    new CallDispatcher(
                                    connection.channel(), local, PARTS, new CallReporter(listener))
                            .serve();
        } catch (IOException e) {
            LOG.debug("The initiator at {} has left at once: {}", peer, e.toString());
        } finally {
            if (release(joined)) {
                listener.accept(Notice.warning("session.agent.disconnected", peer));
            }
        }
    }

    private synchronized boolean occupy() {
        if (occupied || outcome != null) {
            return false;
        }
        occupied = true;
        reported.clear();
        return true;
    }

    /// Records that the initiator has disconnected, and returns whether the agent waits for another
    /// one.
    private synchronized boolean release(boolean joined) {
        occupied = false;
        if (joined) {
            stopWaiting(Outcome.JOINED);
        } else if (outcome != null) {
            stopWaiting(outcome);
        }
        return outcome == null;
    }

    /// Reports a refused initiator: every wrong passphrase, but other refusals only once per
    /// address.
    private void report(Refusal refusal, String peer) {
        var notice = refusal.forJoiner(peer);
        if (refusal == Refusal.WRONG_PASSPHRASE || isNew(notice)) {
            listener.accept(notice);
        }
    }

    private synchronized boolean isNew(Notice notice) {
        return reported.size() < MOST_REFUSALS_REPORTED && reported.add(notice);
    }

    private static List<LanInterface> interfaces(Settings settings) {
        if (!settings.multicast()) {
            return List.of();
        }
        var only =
                resolve(settings.address()).stream()
                        .filter(one -> !one.isAnyLocalAddress())
                        .findFirst();
        return LanInterface.usable(
                only.map(one -> IpLiterals.text(one) + "/" + one.getAddress().length * Byte.SIZE)
                        .orElse(settings.subnet()));
    }

    private static Set<InetAddress> resolve(String address) {
        if (address.isEmpty()) {
            return Set.of();
        }
        try {
            return Set.copyOf(List.of(InetAddress.getAllByName(HostAddress.parse(address).host())));
        } catch (IllegalArgumentException | UnknownHostException e) {
            throw new CloudException(Notice.error("session.address.invalid", address), e);
        }
    }
}
