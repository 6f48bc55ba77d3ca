package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTP and SOCKS 5 proxy on the loopback interface that demands a password. Whatever host a
/// client names, it leads to one [ImageServer]. Plain `GET` requests are answered from that
/// server's files, as from a cache.
public final class ImageProxy implements AutoCloseable {
    private static final int SOCKS = 5;
    private static final int SOCKS_PASSWORD = 2;
    private static final int SOCKS_NAME = 3;

    private final ImageServer server;
    private final String credentials;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile boolean corrupt;

    /// Starts the proxy on a free loopback port.
    public ImageProxy(ImageServer server, String user, String password) throws IOException {
        this.server = server;
        this.credentials = user + ":" + password;
        Thread.ofVirtual().start(this::accept);
    }

    /// Returns the proxy's address as `127.0.0.1:PORT`.
    public String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// Returns the accepted requests: `CONNECT HOST:PORT`, `GET URL` or `SOCKS HOST:PORT`.
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /// Answers plain `GET` requests with wrong content from now on.
    public void corruptCache() {
        corrupt = true;
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                clients.add(client);
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException closed) {
            // Stops accepting connections: the listener is closed at the end of the test.
        }
    }

    private void serve(Socket client) {
        try (client) {
            var in = new DataInputStream(client.getInputStream());
            var out = client.getOutputStream();
            int first = in.readUnsignedByte();
            if (first == SOCKS ? socks(in, out) : http((char) first, in, out)) {
                var address = server.socketAddress();
                try (var target = new Socket(address.getAddress(), address.getPort())) {
                    Thread.ofVirtual().start(() -> copy(target, client));
                    copy(client, target);
                }
            }
        } catch (IOException ended) {
            // Ignores a broken connection: the proxy's client reports the failure.
        }
    }

    /// Authenticates and answers an HTTP proxy request. Returns true for an accepted `CONNECT`,
    /// after which the connection is tunnelled.
    private boolean http(char first, DataInputStream in, OutputStream out) throws IOException {
        var head = new StringBuilder().append(first);
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        var token = Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
        if (head.indexOf("Proxy-Authorization: Basic " + token + "\r\n") < 0) {
            answer(out, "407 Denied\r\nProxy-Authenticate: Basic realm=\"test\"", new byte[0]);
            return false;
        }
        var words = head.toString().split(" ", 3);
        requests.add(words[0] + " " + words[1]);
        if (words[0].equals("CONNECT")) {
            out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
            return true;
        }
        var file = server.tree().resolve(URI.create(words[1]).getPath().substring(1));
        answer(out, "200 OK", corrupt ? new byte[1] : Files.readAllBytes(file));
        return false;
    }

    private static void answer(OutputStream out, String status, byte[] body) throws IOException {
        out.write(
                "HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n"
                        .formatted(status, body.length)
                        .getBytes(UTF_8));
        out.write(body);
    }

    /// Performs the SOCKS 5 handshake, and returns whether the connection is to be tunnelled.
    /// Accepts only host names as targets.
    private boolean socks(DataInputStream in, OutputStream out) throws IOException {
        in.skipNBytes(in.readUnsignedByte());
        out.write(new byte[] {SOCKS, SOCKS_PASSWORD});
        in.skipNBytes(1);
        var accepted = credentials.equals(text(in) + ":" + text(in));
        out.write(new byte[] {1, (byte) (accepted ? 0 : 1)});
        if (!accepted || (in.readInt() & 0xff) != SOCKS_NAME) {
            return false;
        }
        requests.add("SOCKS " + text(in) + ":" + in.readUnsignedShort());
        out.write(new byte[] {SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return true;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readUnsignedByte()), UTF_8);
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Stops copying: the thread for the opposite direction has closed the tunnel's socket.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (var client : clients) {
            client.close();
        }
    }
}
