package dev.pileus.tooling;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards HTTP requests from one unix socket to another, and passes JSON answers through
/// [FixedAnswers]. Upgraded connections (events, terminals, SFTP) are copied unchanged.
final class RewritingRelay {
    private static final Logger LOG = LoggerFactory.getLogger(RewritingRelay.class);

    private final Path server;
    private final FixedAnswers answers;

    RewritingRelay(Path server, FixedAnswers answers) {
        this.server = server;
        this.answers = answers;
    }

    /// Creates a socket, and serves it in the background until the process ends.
    void start(Path socket) throws IOException {
        var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        listener.bind(UnixDomainSocketAddress.of(socket));
        Thread.startVirtualThread(() -> accept(listener));
    }

    private void accept(ServerSocketChannel listener) {
        try (listener) {
            while (true) {
                var client = listener.accept();
                Thread.startVirtualThread(() -> relay(client));
            }
        } catch (IOException e) {
            LOG.error("The relay has stopped", e);
        }
    }

    private void relay(SocketChannel client) {
        try (client;
                var upstream = SocketChannel.open(UnixDomainSocketAddress.of(server))) {
            var request = Head.read(Channels.newInputStream(client));
            var words = request.firstLine().split(" ", -1);
            var target = answers.realTarget(words[1]);
            boolean upgrades = request.header("upgrade").isPresent();
            // Uses HTTP/1.0 except for upgrades, so that the response is not chunked and ends with
            // the connection.
            var line = "%s %s HTTP/%s".formatted(words[0], target, upgrades ? "1.1" : "1.0");
            var headers =
                    upgrades ? request.headers() : request.without("connection", "accept-encoding");
            Channels.newOutputStream(upstream).write(new Head(line, headers).bytes());
            Thread.startVirtualThread(() -> copy(client, upstream));
            if (upgrades) {
                copy(upstream, client);
            } else {
                answer(target, upstream, client);
            }
        } catch (IOException e) {
            LOG.debug("A connection ended early", e);
        }
    }

    private void answer(String target, SocketChannel upstream, SocketChannel client)
            throws IOException {
        var in = Channels.newInputStream(upstream);
        var head = Head.read(in);
        var body = in.readAllBytes();
        var headers = new ArrayList<>(head.without("connection"));
        headers.add("Connection: close");
        boolean json = head.header("content-type").orElse("").contains("json");
        if (body.length > 0 && (json || target.startsWith("/1.0/metrics"))) {
            var text = new String(body, UTF_8);
            body =
                    (json ? answers.rewrite(target, text) : FixedAnswers.metrics(text))
                            .getBytes(UTF_8);
            head.header("content-length").ifPresent(headers::remove);
            headers.add("Content-Length: " + body.length);
        }
        var out = Channels.newOutputStream(client);
        out.write(new Head(head.firstLine(), headers).bytes());
        out.write(body);
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        try {
            Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
            to.shutdownOutput();
        } catch (IOException e) {
            LOG.debug("One side has closed its connection", e);
        }
    }

    /// The request line or status line of a message, and its header lines.
    private record Head(String firstLine, List<String> headers) {
        private static final String END = "\r\n\r\n";

        /// Reads the first line and the headers of an HTTP message, without consuming any byte of
        /// the body.
        static Head read(InputStream in) throws IOException {
            var bytes = new ByteArrayOutputStream();
            while (!bytes.toString(ISO_8859_1).endsWith(END)) {
                int next = in.read();
                if (next < 0) {
                    throw new EOFException("The connection ended inside the headers");
                }
                bytes.write(next);
            }
            var lines = bytes.toString(ISO_8859_1).strip().lines().toList();
            return new Head(lines.getFirst(), lines.subList(1, lines.size()));
        }

        /// Returns the whole line of a header.
        ///
        /// @param name in lower case
        Optional<String> header(String name) {
            return headers.stream().filter(line -> nameOf(line).equals(name)).findFirst();
        }

        /// Returns the header lines except those with the given names.
        ///
        /// @param names in lower case
        List<String> without(String... names) {
            return headers.stream().filter(line -> !List.of(names).contains(nameOf(line))).toList();
        }

        byte[] bytes() {
            return (firstLine + "\r\n" + String.join("\r\n", headers) + END).getBytes(ISO_8859_1);
        }

        private static String nameOf(String line) {
            return line.split(":", 2)[0].toLowerCase(Locale.ROOT);
        }
    }
}
