package dev.pileus.client;

import dev.pileus.client.route.RemoteSocket;
import dev.pileus.client.route.SshTunnel;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/// The way that all connections to one cluster take: direct, through a proxy or through ssh.
/// Thread-safe.
public final class ClientRoute {
    public static final ClientRoute DIRECT = following(ProxySettings.NONE);

    private static final Duration DIAGNOSIS = Duration.ofSeconds(4);

    private final ProxySettings proxy;
    private final boolean exclusive;
    private final @Nullable SshTunnel tunnel;

    private ClientRoute(ProxySettings proxy, boolean exclusive, @Nullable SshTunnel tunnel) {
        this.proxy = proxy;
        this.exclusive = exclusive;
        this.tunnel = tunnel;
    }

    /// Returns the route of the stock clients, which bypass the proxy for its exceptions.
    public static ClientRoute following(ProxySettings proxy) {
        return new ClientRoute(proxy, false, null);
    }

    /// Returns a route that takes a proxy to every address.
    ///
    /// @param url as in [ProxySettings]
    /// @throws IllegalArgumentException if it is malformed; the message does not quote it
    public static ClientRoute throughProxy(String url) {
        var route = new ClientRoute(new ProxySettings(url, ""), true, null);
        if (route.server().isEmpty()) {
            throw new IllegalArgumentException(
                    "A proxy is an http://, https:// or socks5:// address");
        }
        return route;
    }

    /// Returns a route through ssh, whose login lasts while a client uses it.
    public static ClientRoute through(SshTunnel tunnel) {
        return new ClientRoute(ProxySettings.NONE, true, tunnel);
    }

    /// Returns the ssh tunnel, if the route has one.
    public Optional<SshTunnel> tunnel() {
        return Optional.ofNullable(tunnel);
    }

    /// Returns the URL given to [#throughProxy], which may hold a password.
    public Optional<String> chosenProxy() {
        return Optional.of(proxy.url()).filter(url -> exclusive && !url.isEmpty());
    }

    /// Returns whether an endpoint is reached through a proxy or through ssh.
    public boolean carries(Endpoint endpoint) {
        return switch (endpoint) {
            case Endpoint.Https https -> exclusive || proxy.appliesTo(https.address());
            case Endpoint.Unix unix ->
                    tunnel().filter(ssh ->
                                    unix.remote()
                                            .map(RemoteSocket::host)
                                            .equals(Optional.of(ssh.host())))
                            .isPresent();
        };
    }

    /// Returns whether each connection to an endpoint takes a session on the ssh host.
    boolean isSocketBySsh(Endpoint endpoint) {
        return endpoint instanceof Endpoint.Unix && carries(endpoint);
    }

    /// Returns whether a direct attempt is ruled out, since an address may mean another host here.
    /// That includes a SOCKS proxy on this computer, which is the end of a tunnel.
    public boolean isExclusive() {
        return exclusive
                || socks().map(ProxyServer::address).filter(ProxySettings::isLoopback).isPresent();
    }

    /// Opens a TCP connection for a protocol other than the API's. Uses a proxy of the environment
    /// only if the route [#isExclusive].
    public Socket connect(HostAddress address, Duration limit) throws IOException {
        int millis = HttpClients.milliseconds(limit);
        if (tunnel == null
                && isExclusive()
                && carries(new Endpoint.Https(address.host(), address.port()))) {
            return ProxyServer.parse(proxy.url()).connect(address.host(), address.port(), millis);
        }
        var socket =
                tunnel == null ? new Socket(Proxy.NO_PROXY) : tunnel.toPort(address.toString());
        try {
            socket.connect(
                    tunnel == null
                            ? new InetSocketAddress(address.host(), address.port())
                            : new InetSocketAddress(address.port()),
                    millis);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /// Returns the failure of a read, unless the server seemed silent and the ssh tunnel makes no
    /// new connection to it: then returns why. An open connection cannot tell a hanging tunnel from
    /// a hanging daemon. Blocks, and sends no data.
    public ClientException diagnose(ClientException failed) {
        boolean silent =
                failed.failure() instanceof Failure.NoAnswer
                        || failed.failure() instanceof Failure.ConnectionLost;
        if (tunnel == null || !silent || !carries(failed.endpoint())) {
            return failed;
        }
        try (var socket = socket(tunnel, failed.endpoint())) {
            socket.connect(new InetSocketAddress(0), HttpClients.milliseconds(DIAGNOSIS));
            return failed;
        } catch (IOException fault) {
            return new ClientException(
                    Faults.overSsh(fault, tunnel.host()),
                    failed.endpoint(),
                    failed.request(),
                    fault);
        }
    }

    /// Returns whether a SOCKS proxy reaches an address, and has no list of permitted hosts. sshd
    /// compares `PermitOpen` as text, so a list shows in the refusal of another spelling of an
    /// address. Sends no data.
    public boolean forwardsFreelyTo(HostAddress address, Duration limit) {
        var socks = socks();
        var spelling =
                address.ip()
                        .map(ClientRoute::respell)
                        .orElseGet(() -> address.host().toUpperCase(Locale.ROOT));
        if (socks.isEmpty() || spelling.equals(address.host())) {
            return false;
        }
        try (var _ =
                socks.get().connect(spelling, address.port(), HttpClients.milliseconds(limit))) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static String respell(InetAddress ip) {
        return ip instanceof Inet4Address
                ? new BigInteger(1, ip.getAddress()).toString()
                : ip.getHostAddress().toUpperCase(Locale.ROOT);
    }

    /// Returns a client for an endpoint that this route [#carries].
    OkHttpClient configure(OkHttpClient direct, Endpoint endpoint) {
        var ssh = tunnel;
        if (ssh == null) {
            return proxy.route(direct);
        }
        var sockets =
                new UnconnectedSockets() {
                    @Override
                    public Socket createSocket() throws IOException {
                        return socket(ssh, endpoint);
                    }
                };
        return direct.newBuilder()
                .socketFactory(sockets)
                .dns(_ -> List.of(InetAddress.getLoopbackAddress()))
                .proxy(Proxy.NO_PROXY)
                .build();
    }

    private static Socket socket(SshTunnel ssh, Endpoint endpoint) throws IOException {
        return switch (endpoint) {
            case Endpoint.Https https -> ssh.toPort(https.address().toString());
            case Endpoint.Unix unix -> ssh.toDaemon(unix.remote().orElseThrow().path());
        };
    }

    private Optional<ProxyServer> socks() {
        return server().filter(server -> server.scheme() == ProxyServer.Scheme.SOCKS5);
    }

    private Optional<ProxyServer> server() {
        try {
            return Optional.of(ProxyServer.parse(proxy.url()));
        } catch (IllegalArgumentException noneOrMalformed) {
            return Optional.empty();
        }
    }
}
