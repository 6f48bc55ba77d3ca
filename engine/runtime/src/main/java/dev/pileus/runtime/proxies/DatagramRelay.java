package dev.pileus.runtime.proxies;

import dev.pileus.domain.proxies.ProxyAddress.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Relays the UDP datagrams of one proxy device, on one thread. Each client gets its own socket
/// towards the server, so that answers find their way back.
final class DatagramRelay implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DatagramRelay.class);

    /// The maximum number of UDP clients. Beyond it, the client that has been silent the longest
    /// loses its socket.
    private static final int MOST_CLIENTS = 1024;

    private static final int LARGEST_DATAGRAM = 65_535;
    private static final Duration ENDING = Duration.ofSeconds(10);

    private final Selector selector;
    private final Ports target;
    private final ProxySide connecting;
    private final ByteBuffer buffer = ByteBuffer.allocate(LARGEST_DATAGRAM);
    private final SequencedMap<Client, DatagramChannel> clients = new LinkedHashMap<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("proxy-udp").unstarted(this::run);

    /// A UDP client: its address, and the listening socket on which its datagrams arrive.
    private record Client(DatagramChannel listener, SocketAddress address) {}

    private DatagramRelay(Selector selector, Ports target, ProxySide connecting) {
        this.selector = selector;
        this.target = target;
        this.connecting = connecting;
    }

    /// Starts a relay that listens on all of the ports; if one cannot be bound, closes the others
    /// and throws.
    static DatagramRelay open(Ports ports, ProxySide listening, Ports target, ProxySide connecting)
            throws IOException {
        var relay = new DatagramRelay(Selector.open(), target, connecting);
        try {
            for (var index = 0; index < ports.count(); index++) {
                listening
                        .listenUdp(ports, index)
                        .register(relay.selector, SelectionKey.OP_READ, index);
            }
        } catch (IOException | RuntimeException e) {
            relay.release();
            throw e;
        }
        relay.thread.start();
        return relay;
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                selector.select();
                for (var key : selector.selectedKeys()) {
                    relay(key);
                }
                selector.selectedKeys().clear();
            }
        } catch (IOException e) {
            LOG.error("A UDP proxy has stopped", e);
        } finally {
            release();
        }
    }

    private void relay(SelectionKey key) {
        var channel = (DatagramChannel) key.channel();
        try {
            var sender = channel.receive(buffer.clear());
            if (sender == null) {
                return;
            }
            buffer.flip();
            if (key.attachment() instanceof Client client) {
                clients.putLast(client, channel);
                client.listener.send(buffer, client.address);
            } else {
                socket(new Client(channel, sender), (Integer) key.attachment()).write(buffer);
            }
        } catch (IOException e) {
            LOG.debug("A proxy drops a datagram: {}", e.getMessage());
        }
    }

    private DatagramChannel socket(Client client, int index) throws IOException {
        var socket = clients.get(client);
        if (socket == null) {
            if (clients.size() >= MOST_CLIENTS) {
                ProxySide.closeQuietly(clients.pollFirstEntry().getValue());
            }
            socket = connecting.connectUdp(target, index);
            socket.register(selector, SelectionKey.OP_READ, client);
        }
        clients.putLast(client, socket);
        return socket;
    }

    private void release() {
        selector.keys().forEach(key -> ProxySide.closeQuietly(key.channel()));
        ProxySide.closeQuietly(selector);
    }

    /// Stops the relay, and waits up to 10 seconds until its ports are free.
    @Override
    public void close() {
        thread.interrupt();
        try {
            var _ = thread.join(ENDING);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
