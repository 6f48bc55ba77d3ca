package dev.pileus.server.copies;

import dev.pileus.client.images.OutsideSockets;
import dev.pileus.domain.Urls;
import dev.pileus.domain.copies.CopySocket;
import dev.pileus.domain.copies.RemoteOperation;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerTrust;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// A websocket to an operation of another server. Uses the JDK's client, which passes long messages
/// on in parts and reads no more than was asked for, so that the other server cannot exhaust
/// memory. Uses no proxy and presents no certificate.
public final class DialedSocket implements CopySocket {
    private static final Duration CONNECTING = Duration.ofSeconds(20);
    private static final int HTTPS = 443;

    private final HttpClient client;
    private final WebSocket socket;
    private final Inbox inbox;

    private DialedSocket(HttpClient client, WebSocket socket, Inbox inbox) {
        this.client = client;
        this.socket = socket;
        this.inbox = inbox;
    }

    /// Opens a websocket to an operation of another server, which must present the operation's
    /// certificate. Implements [CopySocket.CopyDialer].
    public static CopySocket dial(RemoteOperation operation, String secret, boolean toThisHost)
            throws IOException, InterruptedException {
        var uri = resolved(operation.url(), secret, toThisHost);
        var client =
                HttpClient.newBuilder()
                        .sslContext(pinned(operation.certificate()))
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .connectTimeout(CONNECTING)
                        .build();
        var inbox = new Inbox();
        var connected = false;
        try {
            var socket =
                    client.newWebSocketBuilder()
                            .connectTimeout(CONNECTING)
                            .buildAsync(uri, inbox)
                            .get();
            connected = true;
            return new DialedSocket(client, socket, inbox);
        } catch (ExecutionException e) {
            throw new IOException(reason(e.getCause()), e);
        } finally {
            if (!connected) {
                client.shutdownNow();
            }
        }
    }

    /// Resolves the operation's host name, refuses this host's own addresses unless `toThisHost` is
    /// set, and returns the websocket URL. The URL holds the IP address, since a second lookup of
    /// the name could give a refused address.
    private static URI resolved(URI url, String secret, boolean toThisHost) throws IOException {
        var address = InetAddress.getByName(url.getHost());
        if (!toThisHost && OutsideSockets.isThisHost(address)) {
            throw new IOException(
                    "a restricted client cannot make this server connect to its own host");
        }
        try {
            var port = url.getPort() < 0 ? HTTPS : url.getPort();
            var base =
                    new URI("wss", null, address.getHostAddress(), port, url.getPath(), null, null);
            return new URI(base + "/websocket?secret=" + Urls.encode(secret));
        } catch (URISyntaxException e) {
            throw new IOException("the address is invalid", e);
        }
    }

    private static SSLContext pinned(String certificate) throws IOException {
        try {
            var trust =
                    ServerTrust.pinned(
                            Fingerprint.of(PemCertificates.parse(certificate).getFirst()));
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust.trustManager()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("its certificate cannot be read", e);
        }
    }

    /// Describes a connection failure without the exception's message, which may contain the URL
    /// with the secret.
    private static String reason(@Nullable Throwable failure) {
        return switch (failure) {
            case WebSocketHandshakeException _ ->
                    "it does not accept the secret, which may be used or expired";
            case SSLException _ -> "it does not present the expected certificate";
            case null, default -> "it does not answer";
        };
    }

    @Override
    public void send(ByteBuffer bytes) throws IOException, InterruptedException {
        try {
            socket.sendBinary(bytes, true).get();
        } catch (ExecutionException e) {
            throw new IOException("the connection has ended", e);
        }
    }

    @Override
    public Optional<ByteBuffer> receive(Duration timeout) throws IOException, InterruptedException {
        var part = inbox.parts.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (part == null) {
            return Optional.empty();
        }
        if (part.isEmpty()) {
            throw new EOFException();
        }
        socket.request(1);
        return part;
    }

    @Override
    public void close() {
        socket.abort();
        client.shutdownNow();
    }

    /// Queues the parts of binary messages; an empty element marks the end.
    private static final class Inbox implements WebSocket.Listener {
        private final BlockingQueue<Optional<ByteBuffer>> parts = new LinkedBlockingQueue<>();

        @Override
        public @Nullable CompletionStage<?> onBinary(
                WebSocket socket, ByteBuffer data, boolean last) {
            parts.add(Optional.of(ByteBuffer.allocate(data.remaining()).put(data).flip()));
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket socket, CharSequence data, boolean last) {
            parts.add(Optional.empty());
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            parts.add(Optional.empty());
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            parts.add(Optional.empty());
        }
    }
}
