package dev.pileus.cloud.session;

import dev.pileus.api.Certificate;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.Ports;
import dev.pileus.cloud.os.ServiceIdentity;
import dev.pileus.cloud.session.ServiceHandshake.Answer;
import dev.pileus.cloud.session.ServiceHandshake.Request;
import dev.pileus.cloud.session.ServiceHandshake.Target;
import dev.pileus.cloud.wire.CallDispatcher;
import dev.pileus.cloud.wire.CallDispatcher.Call;
import dev.pileus.cloud.wire.FrameChannel;
import dev.pileus.cloud.wire.TlsAcceptor;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements `cloud serve`: offers a member's Ceph set-up and administration calls to the clients
/// that have full access to its daemon. Thread-safe.
public final class MemberService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberService.class);
    private static final Set<Class<?>> PARTS = Set.of(CephSetup.class, CephAdmin.class);

    /// The folder of the daemon's socket in some Incus packages, which keep the daemon's
    /// certificate in `/var/lib/incus` instead of beside the socket.
    private static final Path INCUS_RUN = Path.of("/run/incus");

    private static final Path INCUS_STATE = Path.of("/var/lib/incus");

    private final Settings settings;
    private final ServerApi daemon;
    private final CloudHost local;
    private final ClientIdentity identity;
    private final TlsAcceptor acceptor;
    private final ServiceSocket socket;
    private final CountDownLatch ended = new CountDownLatch(1);

    /// Where the service listens.
    ///
    /// @param name of this server, for messages
    /// @param identityFolder as in [ServiceIdentity#loadOrCreate]
    /// @param daemonSocket beside which `cloud.socket` is created
    /// @param address empty for all
    /// @param port 0 for any free one
    public record Settings(
            String name, Path identityFolder, Path daemonSocket, String address, int port) {
        /// Returns the default settings: port 9445 on all addresses.
        public static Settings of(String name, Path identityFolder, Path daemonSocket) {
            return new Settings(name, identityFolder, daemonSocket, "", Ports.SERVICE);
        }

        public Settings listeningOn(String ip, int tcpPort) {
            return new Settings(name, identityFolder, daemonSocket, ip, tcpPort);
        }
    }

    private MemberService(Settings settings, ServerApi daemon, CloudHost local) {
        this.settings = settings;
        this.daemon = daemon;
        this.local = local;
        identity = ServiceIdentity.loadOrCreate(settings.identityFolder());
        // Binds the TCP port first, so that a second service fails before it replaces the unix
        // socket.
        acceptor = TlsAcceptor.bind(settings.address(), settings.port(), identity);
        try {
            socket = ServiceSocket.bind(settings.daemonSocket());
        } catch (CloudException e) {
            acceptor.close();
            throw e;
        }
    }

    /// Starts serving on the TLS port and the unix socket, and returns at once. The daemon need not
    /// be up yet.
    ///
    /// @param daemon over its unix socket; it is asked about the certificate of each connection and
    ///   call
    /// @param local this server; it is not closed
    /// @throws CloudException if the identity, the port or the socket cannot be used
    public static MemberService start(Settings settings, ServerApi daemon, CloudHost local) {
        var service = new MemberService(settings, daemon, local);
        service.acceptor.start(service::admit);
        service.socket.start(service::serveLocalUser);
        return service;
    }

    public int port() {
        return acceptor.port();
    }

    /// Waits until [CephSetup#remove] has been answered, or the service is closed.
    public void await() throws InterruptedException {
        ended.await();
    }

    @Override
    public void close() {
        socket.close();
        acceptor.close();
        ended.countDown();
    }

    private Optional<Runnable> admit(TlsConnection connection) throws IOException {
        var channel = connection.channel();
        try {
            greet(channel);
            requireFullAccess(connection.peer());
        } catch (CloudException refusal) {
            channel.write(Answer.refusing(refusal));
            return Optional.empty();
        }
        channel.write(Answer.ADMITTED);
        return Optional.of(
                () -> serveThisMember(channel, () -> requireFullAccess(connection.peer())));
    }

    private Request greet(FrameChannel channel) throws IOException {
        channel.write(Greeting.of(Greeting.SERVE, settings.name()));
        var request = channel.read(Request.class);
        if (request.protocol() != Greeting.PROTOCOL) {
            throw CloudException.of("session.refused.protocol", settings.name());
        }
        return request;
    }

    private void requireFullAccess(Fingerprint client) {
        try {
            var entry = daemon.certificates().get(client.hex()).value();
            if (entry.fingerprint().equals(client.hex()) && hasFullAccess(entry)) {
                return;
            }
        } catch (ClientException e) {
            if (!e.isNotFound()) {
                LOG.warn("Cannot check the client {}: {}", client.shortForm(), e.getMessage());
                throw new CloudException(
                        Notice.error("session.service.noDaemon", settings.name()), e);
            }
        }
        throw CloudException.of("session.service.untrusted", settings.name(), client.shortForm());
    }

    private static boolean hasFullAccess(Certificate entry) {
        return entry.type().equals("server")
                || (entry.type().equals("client") && !entry.restricted());
    }

    /// Serves a connection until it ends, or Ceph has been removed.
    ///
    /// @param accessCheck runs before each call, since a certificate can be revoked meanwhile
    private void serveThisMember(FrameChannel channel, Runnable accessCheck) {
        var observer =
                new CallDispatcher.Observer() {
                    @Override
                    public void started(Call call) {
                        accessCheck.run();
                    }

                    @Override
                    public boolean isLast(Call call) {
                        return call.name().equals("CephSetup.remove");
                    }
                };
        if (new CallDispatcher(channel, local, PARTS, observer).serve()) {
            close();
        }
    }

    private void serveLocalUser(FrameChannel channel) {
        try {
            try {
                var other =
                        greet(channel)
                                .target()
                                .filter(one ->
                                        !one.address()
                                                .fingerprint()
                                                .equals(identity.fingerprint().hex()));
                if (other.isPresent()) {
                    forward(channel, other.get());
                } else {
                    channel.write(Answer.ADMITTED);
                    serveThisMember(channel, () -> {});
                }
            } catch (CloudException refusal) {
                channel.write(Answer.refusing(refusal));
            }
        } catch (IOException e) {
            LOG.debug("No handshake on the unix socket: {}", e.toString());
        }
    }

    /// Passes a local user's calls to another member, with the certificate of this member's daemon.
    private void forward(FrameChannel channel, Target target) throws IOException {
        try (var other = new TlsCephServices(daemonIdentity()).open(target)) {
            channel.write(Answer.ADMITTED);
            new CallDispatcher(channel, other, PARTS, _ -> false).serve();
        }
    }

    private ClientIdentity daemonIdentity() {
        var folder = settings.daemonSocket().toAbsolutePath().resolve("..").normalize();
        try {
            return IdentityFiles.named(folder.equals(INCUS_RUN) ? INCUS_STATE : folder, "server")
                    .load();
        } catch (IdentityException e) {
            throw new CloudException(
                    Notice.error(
                            "session.service.noForwarding",
                            settings.name(),
                            String.valueOf(e.getMessage())),
                    e);
        }
    }
}
