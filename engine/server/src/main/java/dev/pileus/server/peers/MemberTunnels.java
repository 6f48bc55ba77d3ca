package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.raft.ReplicatedDatabase;
import dev.pileus.database.raft.wire.ChannelClients.PeerChannel;
import dev.pileus.database.raft.wire.ChannelClients.PeerTransport;
import dev.pileus.domain.caller.Caller;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Opens the database's streams to other members: TLS to the port that clients use, then an upgrade
/// from HTTP to `ratis/1`.
public final class MemberTunnels implements PeerTransport {
    static final String PROTOCOL = "ratis/1";
    static final String PATH = "/internal/database";

    /// The HTTP header that carries the id of the connecting member.
    static final String MEMBER_HEADER = "X-Pileus-Member";

    private final long own;
    private final MemberAddresses book;
    private final MemberTls tls;

    MemberTunnels(long own, MemberAddresses book, MemberTls tls) {
        this.own = own;
        this.book = book;
        this.tls = tls;
    }

    @Override
    public PeerChannel connect(long member) throws IOException {
        var address =
                book.address(member)
                        .orElseThrow(() ->
                                new IOException("nobody knows where member " + member + " is"));
        try {
            var headers = Map.of(MEMBER_HEADER, Long.toString(own));
            return new OutgoingChannel(
                    MemberStream.open(tls, address, PATH, PROTOCOL, headers, MemberStream.TIMEOUT));
        } catch (InterruptedIOException slow) {
            // Rethrows the timeout as a plain IOException: an InterruptedIOException would stop
            // replication to that member permanently.
            throw new IOException("no answer in time from " + address, slow);
        }
    }

    private record OutgoingChannel(MemberStream stream) implements PeerChannel {
        @Override
        public InputStream in() {
            return stream.in();
        }

        @Override
        public OutputStream out() {
            return stream.out();
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }

    /// Serves `/internal/database`, which accepts the database connections of other members.
    public static final class TunnelRoutes implements Routes {
        private final Supplier<ReplicatedDatabase> database;
        private final Predicate<Caller> trusted;
        private final Set<IncomingChannel> open = ConcurrentHashMap.newKeySet();

        /// Creates the routes, which close a connection once its caller is no longer trusted.
        ///
        /// @param certificates the database whose certificate changes trigger that check
        /// @param trusted tests whether a caller is still the member that it was when it connected
        public TunnelRoutes(
                Supplier<ReplicatedDatabase> database,
                Database certificates,
                Predicate<Caller> trusted) {
            this.database = database;
            this.trusted = trusted;
            certificates.watch(
                    TableListener.of(
                            Set.of("certificates"),
                            // Checks the connections' trust on another thread, since the check may
                            // query the database that is calling this listener.
                            () -> Thread.ofVirtual().start(this::closeUntrustedConnections)));
        }

        /// Closes the connections of callers that are no longer members, so that they cannot keep
        /// writing.
        private void closeUntrustedConnections() {
            open.stream()
                    .filter(channel -> !trusted.test(channel.caller))
                    .forEach(IncomingChannel::close);
        }

        @Override
        public void addTo(RouteTable.Builder table) {
            table.get(PATH, Access.MEMBER, this::open);
        }

        private ApiResponse open(Request request) {
            if (!request.header("Upgrade").equals(PROTOCOL)) {
                throw new ApiException(400, "This path speaks " + PROTOCOL + " only");
            }
            var from = member(request.header(MEMBER_HEADER));
            var caller = request.caller();
            return new ApiResponse.Upgrade(
                    PROTOCOL,
                    tunnel -> {
                        var channel = new IncomingChannel(caller, tunnel);
                        open.add(channel);
                        database.get().accept(from, channel);
                    });
        }

        private static long member(String header) {
            try {
                return Long.parseLong(header);
            } catch (NumberFormatException e) {
                throw new ApiException(400, "The member that asks does not say who it is");
            }
        }

        /// An accepted connection, tracked in [#open] until it is closed.
        private final class IncomingChannel implements PeerChannel {
            private final Caller caller;
            private final Tunnel tunnel;

            private IncomingChannel(Caller caller, Tunnel tunnel) {
                this.caller = caller;
                this.tunnel = tunnel;
            }

            @Override
            public InputStream in() {
                return tunnel.in();
            }

            @Override
            public OutputStream out() {
                return tunnel.out();
            }

            @Override
            public void close() {
                open.remove(this);
                tunnel.close();
            }
        }
    }
}
