package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.exports.ExportSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Downloads over a unix socket, which is a library's and not the JDK's.
@Timeout(60)
@EnabledOnOs(OS.LINUX)
class UnixTransferTest {
    private static final String HEAD = "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n";
    private static final ExportSource WEB = ExportSource.instance("default", "web");

    @TempDir Path directory;
    private volatile boolean reading;

    @Test
    void anInterruptIsNoLostConnection() throws Exception {
        var socket = directory.resolve("socket");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                var client = ServerClient.open(ClientSettings.unix(socket))) {
            server.bind(UnixDomainSocketAddress.of(socket));
            var download =
                    new FutureTask<>(() ->
                            client.backups().stream(
                                    WEB, new ExportOptions(true, "gzip"), this::read));
            var thread = Thread.startVirtualThread(download);
            try (var connection = server.accept()) {
                connection.write(StandardCharsets.US_ASCII.encode(HEAD));
                await().forever().until(() -> reading && thread.getState() == Thread.State.WAITING);

                thread.interrupt();

                assertThat(download.get()).isEqualTo(new Failure.Interrupted());
                assertThat(thread.isInterrupted()).isTrue();
            }
        }
    }

    private Failure read(InputStream content, long length) throws IOException {
        // Leaves a permit to park, as any sleep of a virtual thread does.
        LockSupport.unpark(Thread.currentThread());
        reading = true;
        try {
            content.skipNBytes(length);
        } catch (ClientException failed) {
            return failed.failure();
        }
        throw new AssertionError("The server has sent no body");
    }
}
