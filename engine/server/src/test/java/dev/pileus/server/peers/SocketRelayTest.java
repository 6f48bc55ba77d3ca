package dev.pileus.server.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.caller.Caller;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.ForwardedCaller;
import dev.pileus.server.http.HttpServer;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Socket;
import dev.pileus.server.http.Socket.SocketHandler;
import dev.pileus.server.http.TlsContext;
import dev.pileus.server.http.TlsListener;
import dev.pileus.testkit.FreePorts;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.ServerCertificates;
import dev.pileus.trust.ServerTrust;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Relays a websocket of a real server over TLS to a client that reads slowly.
class SocketRelayTest {
    private static final Duration SLOW_READ = Duration.ofMillis(200);

    private final ClientIdentity identity =
            new ServerCertificates(InstantSource.system(), new SecureRandom())
                    .create(List.of("m2"), Set.of());
    private final HttpServer server = new HttpServer();
    private final SlowClient client = new SlowClient();
    private final AtomicBoolean written = new AtomicBoolean();
    private final HttpClient http;

    SocketRelayTest() throws GeneralSecurityException {
        http = HttpClient.newBuilder().sslContext(pinned()).build();
    }

    @AfterEach
    void close() {
        http.shutdownNow();
        server.close();
    }

    @Test
    void outputBehindAPingArrivesAfterTheCommandHasEnded() throws Exception {
        relay(this::write);

        assertThat(client.read).containsExactly("first", "last", "");
    }

    @Test
    void inputThatNobodyReadsDoesNotKeepTheSocketOpen() throws Exception {
        List.of("a", "b", "c").forEach(key -> client.typed.add(new Socket.SocketMessage.Text(key)));

        relay(this::write);

        assertThat(client.read).containsExactly("first", "last", "");
    }

    @Test
    void onlyTheClientConfirmsThatItHasRead() throws Exception {
        relay(socket -> {
            socket.sendText("output");
            written.set(true);
            socket.awaitRead();
            client.read.add("known");
        });

        assertThat(client.read).containsExactly("output", "confirmed", "known");
    }

    private void write(Socket socket) throws InterruptedException {
        socket.sendBinary(UTF_8.encode("first"));
        socket.ping();
        socket.sendBinary(UTF_8.encode("last"));
        socket.sendText("");
        written.set(true);
    }

    /// Starts to relay once the member has written everything, and waits for the relay's end.
    private void relay(SocketHandler member) throws Exception {
        var admin = Caller.local("admin");
        server.serve(
                RouteTable.of(
                        List.of(table ->
                                table.get(
                                        "/output",
                                        Access.TRUSTED,
                                        _ -> new ApiResponse.Socket(member)))),
                _ -> admin,
                () -> true);
        var address = "127.0.0.1:" + FreePorts.free();
        new TlsListener(server, new TlsContext(identity)).moveTo(address);
        var uri = URI.create("wss://" + address + "/output");
        var relay = SocketRelay.to(http, "m2", uri, ForwardedCaller.headers(admin));
        await().untilTrue(written);
        var relaying =
                new FutureTask<Void>(() -> {
                    relay.talk(client);
                    return null;
                });
        Thread.ofVirtual().start(relaying);
        relaying.get(30, TimeUnit.SECONDS);
    }

    private SSLContext pinned() throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        var trust = ServerTrust.pinned(identity.fingerprint());
        context.init(null, new TrustManager[] {trust.trustManager()}, null);
        return context;
    }

    private static final class SlowClient implements Socket {
        final List<String> read = new CopyOnWriteArrayList<>();
        final LinkedBlockingQueue<SocketMessage> typed = new LinkedBlockingQueue<>();

        @Override
        public void sendText(String text) throws InterruptedException {
            Thread.sleep(SLOW_READ);
            read.add(text);
        }

        @Override
        public void sendBinary(ByteBuffer bytes) throws InterruptedException {
            sendText(UTF_8.decode(bytes).toString());
        }

        @Override
        public void ping() {}

        @Override
        public void awaitRead() throws InterruptedException {
            sendText("confirmed");
        }

        @Override
        public Optional<SocketMessage> receive(Duration timeout) throws InterruptedException {
            return Optional.ofNullable(typed.poll(timeout.toMillis(), TimeUnit.MILLISECONDS));
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public boolean isCutOff() {
            return false;
        }

        @Override
        public void onClose(Runnable action) {}
    }
}
