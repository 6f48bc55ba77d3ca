package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the connections and their routes that a release saved with [#main].
class ReleasedConnectionsTest {
    private static final String FILE = "connections.json";
    private static final Map<String, String> ROUTES =
            Map.of(
                    "bastion", "ssh://admin@bastion.example:2222",
                    "direct", "direct",
                    "proxied", "http://proxy.example:3128",
                    "usual", "environment");

    static void main(String[] arguments) throws IOException {
        var book = ConnectionBook.in(Files.createTempDirectory("released"));
        for (var route : new TreeMap<>(ROUTES).entrySet()) {
            book.save(connection(route.getKey()));
            book.route(route.getKey(), Route.parse(route.getValue()));
        }
        Files.move(book.directory().resolve(FILE), Path.of(arguments[0], FILE));
    }

    @Test
    void keepsEachConnectionWithItsMarkAndRoute(@TempDir Path folder) throws IOException {
        Files.copy(Path.of("src/test/resources/released/92f43582", FILE), folder.resolve(FILE));

        var book = ConnectionBook.in(folder);

        assertThat(book.notices()).isEmpty();
        assertThat(ROUTES)
                .allSatisfy((name, route) -> {
                    assertThat(book.named(name)).contains(connection(name));
                    assertThat(book.route(connection(name)).text()).isEqualTo(route);
                });
    }

    private static SavedConnection connection(String name) {
        return new SavedConnection(
                name,
                List.of(Endpoint.parse("https://" + name + ".example:8443")),
                Optional.of(Fingerprint.parse("%064x".formatted(name.hashCode()))),
                new IdentityChoice.Own(),
                "shop",
                new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, true));
    }
}
