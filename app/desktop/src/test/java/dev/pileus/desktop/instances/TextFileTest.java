package dev.pileus.desktop.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.desktop.OddServer;
import dev.pileus.desktop.instances.TextFile.Content;
import dev.pileus.trust.ServerTrust;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
    @ParameterizedTest
    @CsvSource({"1, -1", "1048577, 97"})
    void warnsOnceIfAnEmptyFileHasBecomeBinaryOrTooLong(int size, byte filler) throws Exception {
        var content = new byte[size];
        Arrays.fill(content, filler);
        try (var server = OddServer.start();
                var client = client(server)) {
            server.holds("/1.0/instances/web/files", content);
            var files = client.instances().files("default", "web");

            var found = TextFile.replace(files, "/log", new Content.Text(""), "mine");

            assertThat(found).isPresent();
            assertThat(TextFile.read(files, "/log")).isEmpty();
            assertThat(TextFile.replace(files, "/log", found.orElseThrow(), "mine")).isEmpty();
            assertThat(TextFile.read(files, "/log")).contains("mine");
        }
    }

    private static ServerClient client(OddServer server) {
        var saved = server.connection();
        var trust = ServerTrust.pinned(saved.pin().orElseThrow());
        return ServerClient.open(ClientSettings.https(saved.endpoints(), trust, null));
    }
}
