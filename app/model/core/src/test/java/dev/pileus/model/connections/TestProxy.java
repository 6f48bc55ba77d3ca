package dev.pileus.model.connections;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/// An HTTP and SOCKS5 proxy that demands credentials, and leads every tunnel to one local port.
final class TestProxy implements AutoCloseable {
    /// The credentials as they stand in a URL.
    static final String CREDENTIALS = "ann:p%40ss+word";

    private static final String PLAIN = "ann:p@ss+word";
    private static final int SOCKS = 5;

    private final ServerSocket listener;
    private final int target;
    private final List<String> tunnels = new CopyOnWriteArrayList<>();

    TestProxy(int target) throws IOException {
        this(target, ServerSocketFactory.getDefault());
    }

    TestProxy(int target, ServerSocketFactory sockets) throws IOException {
        this.target = target;
        this.listener = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::accept);
    }

    String address() {
        return "localhost:" + listener.getLocalPort();
    }

    /// Returns `HOST:PORT` of each tunnel that was granted.
    List<String> tunnels() {
        return tunnels;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException closed) {
            // the test has ended
        }
    }

    private void serve(Socket client) {
        try (client) {
            var input = new DataInputStream(client.getInputStream());
            int first = input.read();
            if (first == SOCKS ? socks(input, client) : connect(input, client)) {
                try (var server = new Socket(InetAddress.getLoopbackAddress(), target)) {
                    Thread.startVirtualThread(() -> copy(server, client));
                    copy(client, server);
                }
            }
        } catch (IOException closed) {
            // either side may end a tunnel
        }
    }

    private boolean connect(DataInputStream input, Socket client) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) input.readUnsignedByte());
        }
        boolean allowed =
                head.indexOf("Basic " + Base64.getEncoder().encodeToString(PLAIN.getBytes(UTF_8)))
                        > 0;
        if (allowed) {
            tunnels.add(head.toString().split(" ", -1)[1]);
        }
        var answer = allowed ? "200 OK" : "407 Proxy Authentication Required\r\nContent-Length: 0";
        client.getOutputStream().write(("HTTP/1.1 " + answer + "\r\n\r\n").getBytes(UTF_8));
        return allowed;
    }

    private boolean socks(DataInputStream input, Socket client) throws IOException {
        var output = client.getOutputStream();
        input.skipNBytes(input.readUnsignedByte());
        output.write(new byte[] {SOCKS, 2});
        input.skipNBytes(1);
        boolean allowed = PLAIN.equals(field(input) + ":" + field(input));
        output.write(new byte[] {1, (byte) (allowed ? 0 : 1)});
        if (allowed) {
            input.skipNBytes(4);
            tunnels.add(field(input) + ":" + input.readUnsignedShort());
            output.write(new byte[] {SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        }
        return allowed;
    }

    private static String field(DataInputStream input) throws IOException {
        return new String(input.readNBytes(input.readUnsignedByte()), UTF_8);
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // either side may end a tunnel
        }
    }
}
