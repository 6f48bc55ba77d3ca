package dev.pileus.cloud.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Certificate;
import dev.pileus.api.Json;
import dev.pileus.trust.ClientIdentity;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/// A daemon on a unix socket that answers only `GET /1.0/certificates/FINGERPRINT`.
final class TrustStoreDaemon implements AutoCloseable {
    private final ServerSocketChannel listener =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Map<String, Certificate> entries = new ConcurrentHashMap<>();

    TrustStoreDaemon(Path socket) throws IOException {
        listener.bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(this::accept);
    }

    void trust(ClientIdentity client, String type, boolean restricted) {
        var fingerprint = client.fingerprint().hex();
        entries.put(
                "/1.0/certificates/" + fingerprint,
                new Certificate("a", type, restricted, List.of(), "", "", fingerprint));
    }

    void revokeAll() {
        entries.clear();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private void accept() {
        while (listener.isOpen()) {
            try (var client = listener.accept()) {
                answer(client);
            } catch (IOException e) {
                LoggerFactory.getLogger(TrustStoreDaemon.class).debug("No answer", e);
            }
        }
    }

    private void answer(SocketChannel client) throws IOException {
        var head =
                new BufferedReader(Channels.newReader(client, UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
        var entry = entries.get(head.getFirst().split(" ", -1)[1]);
        var body =
                Json.mapper()
                        .writeValueAsString(
                                entry == null
                                        ? Map.of(
                                                "type",
                                                "error",
                                                "error_code",
                                                404,
                                                "error",
                                                "Not found")
                                        : Map.of(
                                                "type",
                                                "sync",
                                                "status_code",
                                                200,
                                                "metadata",
                                                entry));
        var status = entry == null ? "404 Not Found" : "200 OK";
        client.write(
                UTF_8.encode(
                        "HTTP/1.1 "
                                + status
                                + "\r\nConnection: close\r\nContent-Length: "
                                + body.length()
                                + "\r\n\r\n"
                                + body));
    }
}
