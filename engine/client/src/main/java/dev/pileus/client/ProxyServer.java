package dev.pileus.client;

import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import okhttp3.Credentials;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// The parsed URL of a proxy. No message or string form holds its credentials.
///
/// @param user empty if the proxy needs no credentials
record ProxyServer(Scheme scheme, HostAddress address, String user, String password) {
    private static final String AUTHORIZATION = "Proxy-Authorization";
    private static final int LONGEST_HEAD = 8192;
    private static final Pattern URL =
            Pattern.compile("(?:(\\w+)://)?(?:([^:]*)(?::(.*))?@)?([^@/]+)/?");

    enum Scheme {
        HTTP(80),
        HTTPS(443),
        SOCKS5(1080);

        private final int defaultPort;

        Scheme(int defaultPort) {
            this.defaultPort = defaultPort;
        }
    }

    /// Returns a client that connects through the proxy. If the URL is malformed, all its calls
    /// fail, so that a typing error never bypasses the proxy.
    static OkHttpClient route(OkHttpClient direct, String url) {
        try {
            return parse(url).configure(direct.newBuilder()).build();
        } catch (IllegalArgumentException malformed) {
            // Fails every call without attaching the parse error, whose message may quote the proxy
            // password.
            return direct.newBuilder()
                    .addInterceptor(_ -> {
                        throw new IOException(
                                "HTTPS_PROXY is not an http://, https:// or socks5:// address");
                    })
                    .build();
        }
    }

    @Override
    public String toString() {
        return address.toString();
    }

    /// Opens a TCP connection through the proxy, which resolves the host.
    Socket connect(String host, int port, int millis) throws IOException {
        var socket =
                switch (scheme) {
                    case SOCKS5 -> new Socket(socks());
                    case HTTP -> new Socket(Proxy.NO_PROXY);
                    case HTTPS -> new TlsSockets().createSocket();
                };
        try {
            if (scheme == Scheme.SOCKS5) {
                socket.connect(InetSocketAddress.createUnresolved(host, port), millis);
            } else {
                socket.connect(new InetSocketAddress(address.host(), address.port()), millis);
                socket.setSoTimeout(millis);
                requestTunnel(socket, new HostAddress(host, port));
                socket.setSoTimeout(0);
            }
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private void requestTunnel(Socket socket, HostAddress target) throws IOException {
        var login =
                user.isEmpty()
                        ? ""
                        : AUTHORIZATION
                                + ": "
                                + Credentials.basic(user, password, StandardCharsets.UTF_8)
                                + "\r\n";
        var request =
                "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n" + login + "\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0 || head.length() > LONGEST_HEAD) {
                throw new IOException("No HTTP response from the proxy " + this);
            }
            head.append((char) next);
        }
        var status = head.substring(0, head.indexOf("\r\n"));
        if (!status.matches("HTTP/\\S+ 200.*")) {
            throw new IOException("The proxy " + this + " answers " + status);
        }
    }

    private Proxy socks() {
        if (!user.isEmpty()) {
            // Installs the credentials JVM-wide, since the JDK's SOCKS client asks only the default
            // authenticator.
            Authenticator.setDefault(new SocksCredentials(this));
        }
        return new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(address.host(), address.port()));
    }

    static ProxyServer parse(String url) {
        var parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Not a URL");
        }
        var name = Objects.requireNonNullElse(parts.group(1), "http").toUpperCase(Locale.ROOT);
        var scheme = name.equals("SOCKS5H") ? Scheme.SOCKS5 : Scheme.valueOf(name);
        return new ProxyServer(
                scheme,
                HostAddress.parse(parts.group(4), scheme.defaultPort),
                decode(parts.group(2)),
                decode(parts.group(3)));
    }

    /// Decodes the percent escapes in the proxy's user name or password; a plus sign is not turned
    /// into a space.
    private static String decode(@Nullable String text) {
        return text == null
                ? ""
                : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private OkHttpClient.Builder configure(OkHttpClient.Builder builder) {
        var place = InetSocketAddress.createUnresolved(address.host(), address.port());
        if (scheme == Scheme.SOCKS5) {
            return builder.proxy(socks());
        }
        if (scheme == Scheme.HTTPS) {
            builder.socketFactory(new TlsSockets());
        }
        return builder.proxy(new Proxy(Proxy.Type.HTTP, place))
                .proxyAuthenticator((_, challenge) -> authorize(challenge));
    }

    /// Adds the credentials to a `CONNECT` request; null if there are none, or they were refused.
    private @Nullable Request authorize(Response challenge) {
        if (user.isEmpty() || challenge.request().header(AUTHORIZATION) != null) {
            return null;
        }
        var credentials = Credentials.basic(user, password, StandardCharsets.UTF_8);
        return challenge.request().newBuilder().header(AUTHORIZATION, credentials).build();
    }

    /// Gives the credentials to the SOCKS handshake with this proxy's port, and to nothing else.
    private static final class SocksCredentials extends Authenticator {
        private final ProxyServer proxy;

        SocksCredentials(ProxyServer proxy) {
            this.proxy = proxy;
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            return "SOCKS5".equals(getRequestingProtocol())
                            && getRequestingPort() == proxy.address().port()
                    ? new PasswordAuthentication(proxy.user(), proxy.password().toCharArray())
                    : null;
        }
    }

    /// Creates unconnected sockets that speak TLS to the proxy, which OkHttp cannot do by itself.
    /// The proxy's certificate must match its name and be signed by a CA that this machine trusts.
    private static final class TlsSockets extends UnconnectedSockets {
        private final SSLSocketFactory sockets = ServerTrust.AuthorityTrustManager.namedHosts();

        @Override
        public Socket createSocket() throws IOException {
            var socket = (SSLSocket) sockets.createSocket();
            var parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            return socket;
        }
    }
}
