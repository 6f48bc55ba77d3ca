package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PortFileTest {
    @TempDir private Path folder;

    @Test
    void refusesAnotherProgramOnThePort() throws IOException {
        try (var listener = new ServerSocket(0, 1, PortFile.HOST);
                var client = new Socket(PortFile.HOST, listener.getLocalPort());
                var other = listener.accept()) {
            var file = PortFile.create(listener.getLocalPort(), new SecureRandom());
            other.getOutputStream().write(new byte[32]);

            assertThatIOException()
                    .isThrownBy(() -> file.authenticateServer(client))
                    .withMessageContaining("does not know the secret");
        }
    }

    @Test
    void refusesOtherContent() throws IOException {
        var secrets = (" " + "a".repeat(64)).repeat(2);
        for (var text :
                List.of(
                        "",
                        "pileus-port 1 80",
                        "pileus-port 2 80" + secrets,
                        "pileus-port 1 65536" + secrets)) {
            var path = Files.writeString(folder.resolve("unix.socket"), text);

            assertThatIOException()
                    .isThrownBy(() -> PortFile.read(path))
                    .withMessageContaining("is not the socket of a daemon");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows uses port files")
    void replacesNoSocketOnOtherSystems() throws IOException {
        var path = folder.resolve("unix.socket");
        assertThat(PortFile.replaces(path)).isFalse();

        PortFile.create(8443, new SecureRandom()).write(path);
        assertThat(PortFile.replaces(path)).isFalse();
    }
}
