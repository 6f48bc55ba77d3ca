package dev.pileus.server;

import dev.pileus.api.ApiException;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.server.http.MemberListeners;
import dev.pileus.server.peers.CoalescingTask;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the configured TLS listeners at startup. An unusable address does not keep the member from
/// its other work, and is tried again: its port may be taken or its interface down only briefly.
final class ListenerStart implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerStart.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ConfigValues settings;
    private final MemberListeners listeners;
    private final CoalescingTask retry;
    private final Set<String> logged = new HashSet<>();

    private ListenerStart(ConfigValues settings, MemberListeners listeners) {
        this.settings = settings;
        this.listeners = listeners;
        this.retry = CoalescingTask.start("listeners", this::listen);
    }

    /// Opens the TLS listeners, and retries those that fail in the background. The first attempt is
    /// made before this method returns.
    static ListenerStart begin(ConfigValues settings, MemberListeners listeners) {
        var start = new ListenerStart(settings, listeners);
        start.listen();
        return start;
    }

    /// Tries once to open the listeners for clients and members, and returns whether a retry is
    /// scheduled. Does not retry a client address that needs the port of the members' listener,
    /// since each such attempt ends the database's connections.
    synchronized boolean listen() {
        var clients = settings.value("core.https_address");
        var isLast = listeners.disconnectsMembers(clients);
        var clientsDone = listen(clients, listeners::moveTo) || isLast;
        var membersDone = listen(settings.value("cluster.https_address"), listeners::moveMembersTo);
        if (clientsDone && membersDone) {
            return false;
        }
        retry.askAfter(RETRY);
        return true;
    }

    private boolean listen(String address, Consumer<String> listener) {
        try {
            listener.accept(address);
            return true;
        } catch (ApiException e) {
            if (logged.add(e.text())) {
                LOG.error("{}", e.text());
            }
            return false;
        }
    }

    @Override
    public void close() {
        retry.close();
    }
}
