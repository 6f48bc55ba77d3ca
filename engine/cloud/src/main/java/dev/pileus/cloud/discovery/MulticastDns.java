package dev.pileus.cloud.discovery;

import dev.pileus.base.IpLiterals;
import dev.pileus.client.HostAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.jmdns.JmDNS;
import javax.jmdns.ServiceEvent;
import javax.jmdns.ServiceListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One mDNS responder on each of some interfaces. Without interfaces it opens no socket.
/// Thread-safe.
public final class MulticastDns implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MulticastDns.class);

    /// The interval at which the mDNS query is repeated: JmDNS queries only during its first
    /// second, and multicast packets get lost.
    private static final Duration QUERY_INTERVAL = Duration.ofSeconds(5);

    private static final int MOST_SERVICES = 1024;

    private final Map<LanInterface, JmDNS> responders;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch closed;

    /// Receives the mDNS announcements and withdrawals of waiting servers, possibly several times
    /// each, on JmDNS's threads.
    public interface Receiver {
        void announced(Announcement announcement);

        void withdrawn(Announcement announcement);
    }

    private MulticastDns(Map<LanInterface, JmDNS> responders) {
        this.responders = responders;
        closed = new CountDownLatch(responders.size());
    }

    /// Joins the multicast group, and leaves out the interfaces on which that fails.
    public static MulticastDns open(List<LanInterface> interfaces) {
        var responders = new LinkedHashMap<LanInterface, JmDNS>();
        for (var lan : interfaces) {
            try {
                // Gives the responder a unique host name, which avoids a reverse DNS look-up and a
                // conflict with Avahi.
                responders.put(lan, JmDNS.create(lan.prefix().address(), uniqueLabel()));
            } catch (IOException e) {
                LOG.warn("Cannot use mDNS on {}: {}", lan, e.toString());
            }
        }
        return new MulticastDns(responders);
    }

    /// Returns the interfaces in use, such as `eth0 (192.0.2.0/24)`.
    public List<String> interfaces() {
        return responders.keySet().stream().map(LanInterface::toString).toList();
    }

    /// Announces a server on each interface, with the address that it has there.
    ///
    /// @return the interfaces on which that has worked
    public List<String> announce(String id, String name, String version, int port) {
        var announced = new ArrayList<String>();
        responders.forEach((lan, responder) -> {
            var address = new HostAddress(IpLiterals.text(lan.prefix().address()), port);
            try {
                responder.registerService(
                        new Announcement(id, name, version, address).toService(uniqueLabel()));
                announced.add(lan.toString());
            } catch (IOException e) {
                LOG.warn("Cannot announce on {}: {}", lan, e.toString());
            }
        });
        return List.copyOf(announced);
    }

    /// Starts listening for mDNS announcements, and reports those whose address is in the subnet of
    /// the receiving interface. Drops the rest, so that a forged one cannot direct connections
    /// beyond the LAN.
    public void browse(Receiver receiver) {
        responders.forEach((lan, responder) ->
                Thread.ofVirtual()
                        .name("cloud-mdns")
                        .start(() -> query(responder, new Browser(lan, receiver))));
    }

    private void query(JmDNS responder, Browser browser) {
        try {
            do {
                responder.addServiceListener(Announcement.TYPE, browser);
            } while (!closing.await(QUERY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Withdraws the announcements in the background, which takes some seconds.
    @Override
    public synchronized void close() {
        if (closing.getCount() > 0) {
            closing.countDown();
            for (var responder : responders.values()) {
                Thread.ofVirtual().name("cloud-mdns-close").start(() -> shutDown(responder));
            }
        }
    }

    /// Waits until the mDNS responders have shut down after [#close], or until the time limit.
    public void awaitClosed(Duration limit) throws InterruptedException {
        var _ = closed.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void shutDown(JmDNS responder) {
        try {
            responder.close();
        } catch (IOException e) {
            LOG.debug("Cannot close an mDNS responder", e);
        } finally {
            closed.countDown();
        }
    }

    private static String uniqueLabel() {
        return "pileus-" + UUID.randomUUID().toString().replace("-", "");
    }

    private static final class Browser implements ServiceListener {
        private final LanInterface lan;
        private final Receiver receiver;
        private final Map<String, Announcement> heard = new ConcurrentHashMap<>();

        Browser(LanInterface lan, Receiver receiver) {
            this.lan = lan;
            this.receiver = receiver;
        }

        @Override
        public void serviceAdded(ServiceEvent event) {
            if (!heard.containsKey(event.getName())) {
                event.getDNS().requestServiceInfo(event.getType(), event.getName(), 1);
            }
        }

        @Override
        public void serviceResolved(ServiceEvent event) {
            Announcement.of(event.getInfo())
                    .filter(one -> one.address().ip().filter(lan.prefix()::contains).isPresent())
                    .filter(_ -> heard.size() < MOST_SERVICES)
                    .ifPresent(announcement -> {
                        heard.put(event.getName(), announcement);
                        receiver.announced(announcement);
                    });
        }

        @Override
        public void serviceRemoved(ServiceEvent event) {
            Optional.ofNullable(heard.remove(event.getName())).ifPresent(receiver::withdrawn);
        }
    }
}
