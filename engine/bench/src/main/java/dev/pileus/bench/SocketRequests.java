package dev.pileus.bench;

import java.io.BufferedInputStream;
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

/// Sends HTTP requests over one connection to a Unix socket, and skips the bodies of the responses.
/// A client that parses them would take processor time from the servers, and more for the product
/// with the longer documents.
final class SocketRequests implements AutoCloseable {
    private static final String LENGTH = "content-length:";

    private final SocketChannel channel;
    private final InputStream in;
    private final OutputStream out;

    SocketRequests(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        in = new BufferedInputStream(Channels.newInputStream(channel), 1 << 16);
        out = Channels.newOutputStream(channel);
    }

    /// Sends an HTTP request, discards the response body and returns the status code.
    ///
    /// @param body JSON, or empty
    int send(String method, String path, String body) throws IOException {
        var request =
                method
                        + " "
                        + path
                        + " HTTP/1.1\r\nHost: bench\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.getBytes(StandardCharsets.UTF_8).length
                        + "\r\n\r\n"
                        + body;
        out.write(request.getBytes(StandardCharsets.UTF_8));
        return skipResponse(in);
    }

    /// Reads one response, of a known length or in chunks, and returns its status.
    static int skipResponse(InputStream in) throws IOException {
        var status = Integer.parseInt(line(in).split(" ", 3)[1]);
        var length = -1L;
        for (var header = line(in); !header.isEmpty(); header = line(in)) {
            if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Long.parseLong(header.substring(LENGTH.length()).strip());
            }
        }
        if (length >= 0) {
            skip(in, length);
            return status;
        }
        do {
            length = Long.parseLong(line(in), 16);
            skip(in, length);
            line(in);
        } while (length > 0);
        return status;
    }

    /// Discards `length` bytes by reading them, since `InputStream.skip` would try to seek in the
    /// socket channel.
    private static void skip(InputStream in, long length) throws IOException {
        if (in.readNBytes(Math.toIntExact(length)).length < length) {
            throw new EOFException("the server closed the connection");
        }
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
}
