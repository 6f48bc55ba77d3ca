package dev.pileus.client;

import dev.pileus.base.PackagedText;
import dev.pileus.client.login.BearerCall;
import dev.pileus.client.login.LoginSession;
import dev.pileus.client.login.OidcException;
import dev.pileus.client.route.SshTunnel;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.Dispatcher;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Response;
import okhttp3.TlsVersion;
import org.jspecify.annotations.Nullable;

/// The OkHttp clients under one [ServerClient]: one for direct connections, and one for each routed
/// endpoint or unix socket, over one pool of connections and threads. Thread-safe.
final class HttpClients implements AutoCloseable {
    /// `pileus/VERSION`. Servers treat certain other values as requests from one of their members.
    private static final String USER_AGENT =
            PackagedText.read(HttpClients.class, "user-agent.txt").strip();

    private static final int NO_LIMIT = 10_000;
    private static final int IDLE_CONNECTIONS = 32;

    /// How long an idle connection stays in the pool; shorter than the 30 s after which Incus and
    /// LXD close it.
    static final Duration IDLE_TIME = Duration.ofSeconds(20);

    /// The allowed TLS versions: 1.3, which Incus requires, and 1.2, which a proxy in front of an
    /// older LXD may offer.
    private static final ConnectionSpec TLS =
            new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS)
                    .tlsVersions(TlsVersion.TLS_1_3, TlsVersion.TLS_1_2)
                    .build();

    // Uses platform threads: a read from a unix socket is a native call that would block a virtual
    // thread's carrier.
    private final ExecutorService threads =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().daemon().name("pileus-client-", 0).factory());
    private final ConnectionPool unpooled = new ConnectionPool(0, 1, TimeUnit.SECONDS);
    private final ServerTrust trust;
    private final ClientRoute route;
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile OkHttpClient network;
    private final Set<X509Certificate> refused = ConcurrentHashMap.newKeySet();
    private final Map<Endpoint, OkHttpClient> routed = new ConcurrentHashMap<>();
    private final Set<EventStream> streams = ConcurrentHashMap.newKeySet();
    private final Map<Endpoint.Unix, OkHttpClient> sockets = new ConcurrentHashMap<>();
    private volatile boolean readOnly;
    private volatile @Nullable LoginSession login;
    private final Map<String, X509Certificate> misnamed = new ConcurrentHashMap<>();

    HttpClients(ServerTrust trust, @Nullable ClientIdentity identity, ClientRoute route) {
        this.trust = trust;
        this.route = route;
        route.tunnel().ifPresent(SshTunnel::retain);
        var dispatcher = new Dispatcher(threads);
        dispatcher.setMaxRequests(NO_LIMIT);
        dispatcher.setMaxRequestsPerHost(NO_LIMIT);
        var builder =
                new OkHttpClient.Builder()
                        .dispatcher(dispatcher)
                        .connectionPool(newPool())
                        .protocols(List.of(Protocol.HTTP_1_1))
                        .connectionSpecs(List.of(TLS, ConnectionSpec.CLEARTEXT))
                        .followRedirects(false)
                        // Disables retries, since OkHttp would resend a POST that the server may
                        // have acted upon.
                        .retryOnConnectionFailure(false)
                        .callTimeout(Duration.ZERO)
                        .addInterceptor(this::prepare)
                        .eventListenerFactory(call -> CallProgress.listener());
        this.network = secured(builder, trust, identity).build();
    }

    private static ConnectionPool newPool() {
        return new ConnectionPool(IDLE_CONNECTIONS, IDLE_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    ClientRoute route() {
        return route;
    }

    synchronized OkHttpClient client(Endpoint endpoint) {
        if (route.carries(endpoint)) {
            return routed.computeIfAbsent(endpoint, _ -> route.configure(network, endpoint));
        }
        return switch (endpoint) {
            case Endpoint.Https _ -> network;
            case Endpoint.Unix unix -> sockets.computeIfAbsent(unix, this::socketClient);
        };
    }

    /// Closes the idle pooled connections, so that the next requests open new ones.
    void forgetIdleConnections() {
        network.connectionPool().evictAll();
    }

    /// Stops reusing the present connections, including those that are busy. Running requests and
    /// streams continue.
    synchronized void retireConnections() {
        var retired = network.connectionPool();
        network = network.newBuilder().connectionPool(newPool()).build();
        routed.clear();
        sockets.clear();
        retired.evictAll();
    }

    /// Returns a client that opens a new connection per request, for requests that must not be sent
    /// twice. If a pooled connection had been closed unnoticed, the outcome would be unknown.
    OkHttpClient clientForChanges(Endpoint endpoint) {
        return client(endpoint)
                .newBuilder()
                .connectionPool(unpooled)
                .addNetworkInterceptor(HttpClients::withoutRetryAfter)
                .build();
    }

    /// OkHttp resends a request after a 503 with `Retry-After: 0`, even with retries disabled.
    private static Response withoutRetryAfter(Interceptor.Chain chain) throws IOException {
        var response = chain.proceed(chain.request());
        return response.code() == HttpURLConnection.HTTP_UNAVAILABLE
                ? response.newBuilder().removeHeader("Retry-After").build()
                : response;
    }

    /// Registers a stream to be closed together with this object.
    void opened(EventStream stream) {
        streams.add(stream);
    }

    void closed(EventStream stream) {
        streams.remove(stream);
    }

    boolean isClosed() {
        return threads.isShutdown();
    }

    @Override
    public void close() {
        streams.forEach(EventStream::close);
        threads.shutdown();
        network.dispatcher().cancelAll();
        network.connectionPool().evictAll();
        unpooled.evictAll();
        if (!released.getAndSet(true)) {
            route.tunnel().ifPresent(SshTunnel::release);
        }
    }

    private OkHttpClient socketClient(Endpoint.Unix endpoint) {
        return network.newBuilder()
                .socketFactory(new LocalSockets(endpoint.socket()))
                .dns(host -> List.of(InetAddress.getLoopbackAddress()))
                .proxy(Proxy.NO_PROXY)
                .build();
    }

    private OkHttpClient.Builder secured(
            OkHttpClient.Builder builder, ServerTrust trust, @Nullable ClientIdentity identity) {
        var keys = identity == null ? new KeyManager[0] : new KeyManager[] {identity.keyManager()};
        builder.sslSocketFactory(trust.socketFactory(keys), trust.trustManager());
        // Skips host name verification for a pinned certificate: the pin identifies the server, and
        // member certificates rarely list all addresses.
        return builder.hostnameVerifier(
                (host, session) -> isPinned(trust, session) || verifyName(host, session));
    }

    private static boolean isPinned(ServerTrust trust, SSLSession session) {
        try {
            return trust.isPinned((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private boolean verifyName(String host, SSLSession session) {
        if (HostNames.VERIFIER.verify(host, session)
                || trust.serverName()
                        .filter(name -> HostNames.VERIFIER.verify(name, session))
                        .isPresent()) {
            return true;
        }
        try {
            misnamed.put(host, (X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            misnamed.remove(host);
        }
        return false;
    }

    void authenticate(LoginSession session) {
        login = session;
    }

    /// Refreshes the login, if one is used and due, and throws if it is of no use.
    void requireLogin(Endpoint endpoint, ApiRequest request) {
        var session = login;
        if (session == null || !(endpoint instanceof Endpoint.Https)) {
            return;
        }
        try {
            session.require();
        } catch (IOException e) {
            var failure =
                    e instanceof OidcException unusable
                            ? Faults.ofLogin(unusable)
                            : new Failure.Interrupted();
            throw new ClientException(failure, endpoint, request.toString(), e);
        }
    }

    void protect(boolean wanted) {
        readOnly = wanted;
    }

    /// Rejects a modifying request with 403, before sending, if the connection is read-only.
    void check(Endpoint endpoint, ApiRequest request) {
        if (readOnly && !request.isReading() && !InternalCalls.isSelect(request)) {
            throw new ClientException(
                    new Failure.Refused(
                            HttpURLConnection.HTTP_FORBIDDEN,
                            "This connection is marked read-only in this console; nothing was sent"),
                    endpoint,
                    request.toString(),
                    null);
        }
    }

    /// Maps a network exception to a failure. A certificate that an authority has issued for
    /// another name counts as untrusted.
    Failure explain(IOException fault, Endpoint endpoint, CallProgress progress) {
        var tunnel = route.tunnel();
        if (tunnel.isPresent()
                && route.carries(endpoint)
                && !progress.isConnected()
                && !Faults.concernsLogin(fault)) {
            return Faults.overSsh(fault, tunnel.get().host());
        }
        var presented =
                fault instanceof SSLPeerUnverifiedException
                                && endpoint instanceof Endpoint.Https https
                        ? misnamed.get(https.host())
                        : null;
        var failure =
                presented == null
                        ? Faults.explain(fault, endpoint, progress)
                        : new Failure.UntrustedServer(presented, trust.pin());
        // Connections from before a replacement keep working, so that requests would succeed and
        // fail in turn. Acts once per certificate, since a single member may present a wrong one.
        if (failure instanceof Failure.UntrustedServer(var certificate, _)
                && refused.add(certificate)) {
            retireConnections();
        }
        return failure;
    }

    private Response prepare(Interceptor.Chain chain) throws IOException {
        var request = chain.request();
        var timeouts = request.tag(Timeouts.class);
        var limits = timeouts == null ? Timeouts.DEFAULT : timeouts;
        var limited =
                chain.withConnectTimeout(milliseconds(limits.connect()), TimeUnit.MILLISECONDS)
                        .withReadTimeout(milliseconds(limits.read()), TimeUnit.MILLISECONDS)
                        .withWriteTimeout(milliseconds(limits.read()), TimeUnit.MILLISECONDS);
        var named = request.newBuilder().header("User-Agent", USER_AGENT).build();
        var session = login;
        return session == null || !named.isHttps()
                ? limited.proceed(named)
                : new BearerCall(session, limited, named).proceed();
    }

    /// Holds OkHttp's default host name verifier. It is initialised lazily, since creating a
    /// default client loads all system CAs.
    private static final class HostNames {
        static final HostnameVerifier VERIFIER = new OkHttpClient().hostnameVerifier();
    }

    /// Converts a timeout for OkHttp: at least 1 ms, since 0 would disable it.
    static int milliseconds(Duration limit) {
        return Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE);
    }
}
