package dev.pileus.cloud.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Json;
import dev.pileus.api.StoragePool;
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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/// A daemon on a unix socket with one unfinished storage pool, `local`.
final class PoolDaemon implements AutoCloseable {
    /// By member, its stored keys.
    final Map<String, Map<String, String>> stored = new ConcurrentHashMap<>();

    /// The members on which the pool exists.
    final Set<String> created = ConcurrentHashMap.newKeySet();

    volatile String status = "Errored";
    volatile Patches patches = Patches.APPLIED;

    enum Patches {
        APPLIED,
        REFUSED,
        IGNORED
    }

    private final ServerSocketChannel listener =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX);

    PoolDaemon(Path socket) throws IOException {
        listener.bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(this::accept);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private void accept() {
        while (listener.isOpen()) {
            try (var client = listener.accept()) {
                serve(client);
            } catch (IOException e) {
                LoggerFactory.getLogger(PoolDaemon.class).debug("No answer", e);
            }
        }
    }

    private void serve(SocketChannel client) throws IOException {
        var reader = new BufferedReader(Channels.newReader(client, UTF_8));
        var head = reader.lines().takeWhile(line -> !line.isEmpty()).toList();
        int length =
                head.stream()
                        .filter(line -> line.startsWith("Content-Length: "))
                        .mapToInt(line -> Integer.parseInt(line.replaceAll("\\D", "")))
                        .sum();
        var body = new StringBuilder();
        while (body.length() < length) {
            body.append((char) reader.read());
        }
        var words = head.getFirst().split(" ", -1);
        boolean refused = words[0].equals("PATCH") && patches == Patches.REFUSED;
        var json =
                Json.mapper()
                        .writeValueAsString(
                                refused
                                        ? Map.of("type", "error", "error_code", 400, "error", "No")
                                        : Map.of(
                                                "type",
                                                "sync",
                                                "status_code",
                                                200,
                                                "metadata",
                                                answer(words[0], words[1], body.toString())));
        client.write(
                UTF_8.encode(
                        "HTTP/1.1 %d -\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(refused ? 400 : 200, json.length(), json)));
    }

    private Object answer(String method, String url, String body) {
        var member = url.contains("target=") ? url.replaceFirst(".*target=", "") : "";
        switch (method) {
            case "GET" -> {
                if (!url.contains("storage-pools")) {
                    return Map.of(
                            "api_version",
                            "1.0",
                            "api_extensions",
                            List.of("storage_pool_source_wipe"));
                }
                return member.isEmpty()
                        ? List.of(pool(Map.of(), status))
                        : pool(
                                Objects.requireNonNull(stored.get(member)),
                                created.contains(member) ? StoragePool.CREATED : "Pending");
            }
            case "DELETE" -> stored.clear();
            default -> {
                if (member.isEmpty()) {
                    created.addAll(stored.keySet());
                } else if (patches == Patches.APPLIED) {
                    store(member, body);
                }
            }
        }
        return Map.of();
    }

    private void store(String member, String body) {
        var keys = new ConcurrentHashMap<>(stored.getOrDefault(member, Map.of()));
        keys.putAll(Json.mapper().readValue(body, StoragePool.class).config());
        keys.values().removeIf(String::isEmpty);
        stored.put(member, keys);
    }

    private StoragePool pool(Map<String, String> config, String state) {
        return new StoragePool(
                config, "", "local", "btrfs", List.of(), state, List.copyOf(stored.keySet()));
    }
}
