package dev.pileus.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// The file that takes the place of a daemon's Unix socket on Windows. It holds a loopback port and
/// two secrets, which are new at each start. The client opens a connection with the first secret,
/// and the daemon answers with the second, so each side knows that the other can read the file.
public final class PortFile {
    public static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");

    private static final String HEADER = "pileus-port 1 ";
    private static final Pattern FORMAT =
            Pattern.compile(HEADER + "(\\d{1,5}) ([0-9a-f]{64}) ([0-9a-f]{64})");
    private static final HexFormat HEX = HexFormat.of();
    private static final int SECRET_BYTES = 32;
    private static final int MAX_FILE_BYTES = 256;
    private static final int HIGHEST_PORT = 65_535;

    private final int port;
    private final byte[] clientSecret;
    private final byte[] serverSecret;

    private PortFile(int port, byte[] clientSecret, byte[] serverSecret) {
        this.port = port;
        this.clientSecret = clientSecret;
        this.serverSecret = serverSecret;
    }

    /// Returns whether a socket's path is to be read as a port file, which is never so on Linux or
    /// macOS, nor for a real socket.
    public static boolean replaces(Path socket) {
        return ThisSystem.isWindows() && (Files.notExists(socket) || Files.isRegularFile(socket));
    }

    /// Creates new secrets for a port.
    public static PortFile create(int port, SecureRandom random) {
        var created = new PortFile(port, new byte[SECRET_BYTES], new byte[SECRET_BYTES]);
        random.nextBytes(created.clientSecret);
        random.nextBytes(created.serverSecret);
        return created;
    }

    public static PortFile read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var fields =
                    FORMAT.matcher(
                            new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.US_ASCII));
            if (!fields.matches() || Integer.parseInt(fields.group(1)) > HIGHEST_PORT) {
                throw new IOException(file + " is not the socket of a daemon");
            }
            return new PortFile(
                    Integer.parseInt(fields.group(1)),
                    HEX.parseHex(fields.group(2)),
                    HEX.parseHex(fields.group(3)));
        }
    }

    /// Writes the file. On Windows, the access list of its directory must protect it.
    public void write(Path file) throws IOException {
        var secrets = HEX.formatHex(clientSecret) + " " + HEX.formatHex(serverSecret);
        DurableFiles.write(file, HEADER + port + " " + secrets, "rw-------");
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(HOST, port);
    }

    /// Performs the client's half of the handshake, within the socket's read timeout.
    ///
    /// @throws IOException if another program has taken the port of a daemon that was killed
    public void authenticateServer(Socket socket) throws IOException {
        socket.getOutputStream().write(clientSecret);
        require(serverSecret, socket);
    }

    /// Performs the daemon's half of the handshake. Sends nothing to a client without the secret.
    public void authenticateClient(Socket socket) throws IOException {
        require(clientSecret, socket);
        socket.getOutputStream().write(serverSecret);
    }

    private void require(byte[] secret, Socket socket) throws IOException {
        if (!MessageDigest.isEqual(secret, socket.getInputStream().readNBytes(SECRET_BYTES))) {
            throw new IOException("the peer does not know the secret of port " + port);
        }
    }
}
