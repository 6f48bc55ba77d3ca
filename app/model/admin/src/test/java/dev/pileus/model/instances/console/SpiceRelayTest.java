package dev.pileus.model.instances.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.instances.spice.SpiceTransport;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SpiceRelayTest {
    private final Semaphore closed = new Semaphore(0);

    @Test
    void keepsChannelsApartAndEndsThemWithTheRelay() throws Exception {
        var relay = SpiceRelay.open(this::echo);
        try (var first = connect(relay);
                var second = connect(relay)) {
            try (relay) {
                first.write(ByteBuffer.wrap(new byte[] {1}));
                second.write(ByteBuffer.wrap(new byte[] {2}));
                assertThat(Channels.newInputStream(second).read()).isEqualTo(2);
                assertThat(Channels.newInputStream(first).read()).isEqualTo(1);
                assertThat(Files.getPosixFilePermissions(relay.socket().resolveSibling("")))
                        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
            }
            assertThat(Channels.newInputStream(first).read()).isEqualTo(-1);
            closed.acquire(2);
        }
        assertThat(relay.socket().getParent()).doesNotExist();
    }

    @Test
    void disconnectsTheViewerIfTheServerRefuses() throws Exception {
        SpiceTransport refusing =
                () -> {
                    throw new IOException("not found");
                };
        try (var relay = SpiceRelay.open(refusing);
                var viewer = connect(relay)) {
            assertThat(Channels.newInputStream(viewer).read()).isEqualTo(-1);
        }
    }

    @Test
    void givesTheViewerTheSocketAndReportsItsFailure(@TempDir Path folder) throws Exception {
        var program =
                Files.writeString(
                        folder.resolve("remote-viewer"),
                        """
                        #!/bin/sh
                        test -S "${2#spice+unix://}" && echo "$1" >&2
                        exit 3
                        """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        var viewer = RemoteViewer.find(Map.of("PATH", folder.toString())).orElseThrow();

        assertThatThrownBy(() -> viewer.show(this::echo, "my vm"))
                .hasMessage("remote-viewer (3): --title=my vm");
    }

    private SpiceTransport.Stream echo() throws IOException {
        var pipe = Pipe.open();
        return new SpiceTransport.Stream(
                Channels.newInputStream(pipe.source()),
                Channels.newOutputStream(pipe.sink()),
                () -> {
                    pipe.sink().close();
                    pipe.source().close();
                    closed.release();
                });
    }

    private static SocketChannel connect(SpiceRelay relay) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(relay.socket()));
    }
}
