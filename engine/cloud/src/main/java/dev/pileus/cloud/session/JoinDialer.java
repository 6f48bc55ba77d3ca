package dev.pileus.cloud.session;

import dev.pileus.base.IpLiterals;
import dev.pileus.client.HostAddress;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.session.JoinMessages.Refusal;
import dev.pileus.cloud.wire.RemoteCloudHost;
import dev.pileus.cloud.wire.TlsConnection;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/// Connects an initiator to waiting servers. Thread-safe.
///
/// A `cloud join` process is identified by the fingerprint of its certificate, which is also the id
/// of its announcement. Each process gets one connection, even if it is reached at several
/// addresses. One with a different passphrase is not retried, so it uses up only one of each side's
/// limited passphrase attempts.
final class JoinDialer {
    private static final int HANDSHAKES = 16;

    private final InitiatorHandshake handshake;
    private final Semaphore handshakes = new Semaphore(HANDSHAKES, true);
    private final Set<String> connected = ConcurrentHashMap.newKeySet();
    private final Map<String, Notice> refusals = new ConcurrentHashMap<>();

    /// Identifies one `cloud join` process on a waiting server.
    ///
    /// @param address the IP address at which it was reached or announced; else as it was typed
    record Joiner(String id, String name, String address, String version) {}

    /// The result of connecting to a waiting server.
    sealed interface Contact {}

    /// An open connection on which both sides have proved the passphrase. Call [#release] after it
    /// ends.
    record Admitted(Joiner joiner, RemoteCloudHost host) implements Contact {}

    /// The server is connected, or being connected, at another of its addresses.
    record Duplicate(Joiner joiner) implements Contact {}

    /// A connection attempt that one side refused, with the reason.
    ///
    /// @param isFinal whether only a new run of `cloud join` can change that
    record Refused(Joiner joiner, Notice problem, boolean isFinal) implements Contact {}

    JoinDialer(InitiatorHandshake handshake) {
        this.handshake = handshake;
    }

    boolean isExhausted() {
        return handshake.budget().isExhausted();
    }

    boolean isConnected(String id) {
        return connected.contains(id);
    }

    void release(String id) {
        connected.remove(id);
    }

    Contact dial(HostAddress address) throws IOException, InterruptedException {
        handshakes.acquire();
        try {
            var connection = TlsConnection.connect(address, handshake.identity());
            boolean admitted = false;
            try {
                var contact = greet(connection);
                admitted = contact instanceof Admitted;
                return contact;
            } finally {
                if (!admitted) {
                    connection.channel().close();
                }
            }
        } finally {
            handshakes.release();
        }
    }

    private Contact greet(TlsConnection connection) throws IOException {
        var greeting = connection.channel().read(Greeting.class);
        var address = IpLiterals.text(connection.address());
        var name = greeting.name().isEmpty() ? address : greeting.name();
        var joiner = new Joiner(connection.peer().hex(), name, address, greeting.version());
        if (!greeting.service().equals(Greeting.JOIN)) {
            return new Refused(joiner, Notice.error("session.lookup.otherService", address), true);
        }
        if (greeting.protocol() != Greeting.PROTOCOL) {
            return new Refused(joiner, Refusal.OTHER_PROTOCOL.forInitiator(name), true);
        }
        if (!connected.add(joiner.id())) {
            return new Duplicate(joiner);
        }
        boolean admitted = false;
        try {
            var refused = exchange(connection, joiner);
            if (refused.isPresent()) {
                return refused.get();
            }
            admitted = true;
            return new Admitted(joiner, RemoteCloudHost.over(connection.channel(), name));
        } finally {
            if (!admitted) {
                release(joiner.id());
            }
        }
    }

    private Optional<Refused> exchange(TlsConnection connection, Joiner joiner) throws IOException {
        var earlier = refusals.get(joiner.id());
        if (earlier != null) {
            return Optional.of(new Refused(joiner, earlier, true));
        }
        var refused =
                handshake
                        .prove(connection)
                        .map(why ->
                                new Refused(
                                        joiner, why.forInitiator(joiner.name()), why.isFinal()));
        refused.filter(Refused::isFinal).ifPresent(one -> refusals.put(joiner.id(), one.problem()));
        return refused;
    }
}
