package dev.pileus.cloud.wire;

import dev.pileus.client.ClientRoute;
import dev.pileus.client.HostAddress;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// A TLS 1.3 connection on which both sides have shown that they hold the key of a certificate.
/// **Any certificate passes**: the caller has to authenticate `peer` before it trusts the channel.
///
/// @param peer the fingerprint of the other side's certificate
/// @param address of the other side
public record TlsConnection(FrameChannel channel, Fingerprint peer, InetAddress address) {
    private static final String PROTOCOL = "TLSv1.3";
    private static final int CONNECT_MILLIS = 10_000;

    /// Opens a TLS connection to a server, bypassing any proxy.
    public static TlsConnection connect(HostAddress server, ClientIdentity identity)
            throws IOException {
        return connect(server, identity, ClientRoute.DIRECT);
    }

    /// Opens a TLS connection to a server at the end of a route.
    public static TlsConnection connect(
            HostAddress server, ClientIdentity identity, ClientRoute route) throws IOException {
        return secure(route.connect(server, Duration.ofMillis(CONNECT_MILLIS)), identity, true);
    }

    /// Runs the TLS handshake, and closes the socket if that fails.
    static TlsConnection secure(Socket socket, ClientIdentity identity, boolean asClient)
            throws IOException {
        // A SOCKS proxy does not tell the address that it has resolved.
        var address =
                Objects.requireNonNullElse(
                        socket.getInetAddress(), InetAddress.ofLiteral("0.0.0.0"));
        try {
            socket.setTcpNoDelay(true);
            var tls =
                    (SSLSocket)
                            context(identity)
                                    .getSocketFactory()
                                    .createSocket(
                                            socket,
                                            address.getHostAddress(),
                                            socket.getPort(),
                                            true);
            tls.setUseClientMode(asClient);
            tls.setNeedClientAuth(true);
            tls.setEnabledProtocols(new String[] {PROTOCOL});
            // Makes the channel close the plain socket, since closing the TLS socket waits for a
            // blocked write.
            var channel =
                    new FrameChannel(
                            tls.getInputStream(),
                            tls.getOutputStream(),
                            socket,
                            FrameChannel.HANDSHAKE_TIME);
            tls.startHandshake();
            var certificate = (X509Certificate) tls.getSession().getPeerCertificates()[0];
            return new TlsConnection(channel, Fingerprint.of(certificate), address);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /// Creates a new `SSLContext` for each connection, so that no TLS session is resumed.
    private static SSLContext context(ClientIdentity identity) {
        try {
            var context = SSLContext.getInstance(PROTOCOL);
            context.init(
                    new KeyManager[] {identity.keyManager()},
                    new TrustManager[] {new DeferringTrustManager()},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks " + PROTOCOL, e);
        }
    }

    /// Accepts every certificate; the caller decides on trust by the peer's fingerprint after the
    /// handshake.
    private static final class DeferringTrustManager extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
