package dev.pileus.bench;

import dev.pileus.api.Json;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/// Sends HTTP requests over one connection to a Unix socket, and parses a response only on demand.
/// Parsing takes processor time from the servers, and more for the product with the longer
/// documents.
final class SocketRequests implements AutoCloseable {
    private final SocketChannel channel;
    private final InputStream in;
    private final OutputStream out;

    SocketRequests(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        in = new BufferedInputStream(Channels.newInputStream(channel), 1 << 16);
        out = Channels.newOutputStream(channel);
    }

    /// Sends an HTTP request and returns the status code.
    ///
    /// @param body JSON, or empty
    int send(String method, String path, String body) throws IOException {
        return send(method, path, body, "").status();
    }

    /// Sends an HTTP request, with `If-Match` unless the ETag is empty.
    Response send(String method, String path, String body, String etag) throws IOException {
        var request =
                method
                        + " "
                        + path
                        + " HTTP/1.1\r\nHost: bench\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.getBytes(StandardCharsets.UTF_8).length
                        + (etag.isEmpty() ? "" : "\r\nIf-Match: " + etag)
                        + "\r\n\r\n"
                        + body;
        out.write(request.getBytes(StandardCharsets.UTF_8));
        return response(in);
    }

    /// Reads one response, of a known length or in chunks.
    static Response response(InputStream in) throws IOException {
        var status = Integer.parseInt(line(in).split(" ", 3)[1]);
        var length = -1;
        var etag = "";
        for (var header = line(in); !header.isEmpty(); header = line(in)) {
            var parts = header.split(":", 2);
            switch (parts[0].toLowerCase(Locale.ROOT)) {
                case "content-length" -> length = Integer.parseInt(parts[1].strip());
                case "etag" -> etag = parts[1].strip();
                default -> {}
            }
        }
        var body = new ByteArrayOutputStream();
        if (length >= 0) {
            body.write(bytes(in, length));
        } else {
            do {
                length = Integer.parseInt(line(in), 16);
                body.write(bytes(in, length));
                line(in);
            } while (length > 0);
        }
        return new Response(status, etag, body.toString(StandardCharsets.UTF_8));
    }

    private static byte[] bytes(InputStream in, int length) throws IOException {
        var bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the server closed the connection");
        }
        return bytes;
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (var next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    record Response(int status, String etag, String text) {
        JsonNode metadata() {
            return Json.mapper().readTree(text).path("metadata");
        }
    }
}
