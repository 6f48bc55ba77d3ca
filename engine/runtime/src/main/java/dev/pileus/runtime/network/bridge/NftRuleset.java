package dev.pileus.runtime.network.bridge;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes this member's nftables tables, and restores those that another program deletes or
/// replaces, as a reload of the host's firewall does. From the first table on, one thread waits for
/// the kernel's notifications. Thread-safe.
final class NftRuleset implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NftRuleset.class);

    /// The longest time for which the thread outlives [#close].
    private static final Duration IDLE = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofSeconds(5);

    private final Predicate<String> isOwn;

    /// What this process has written. A new daemon writes every table again.
    private final Map<NftTable, Written> written = new HashMap<>();

    private boolean watching;
    private volatile boolean closed;

    private record Written(String chains, @Nullable Long handle) {}

    /// Creates an empty rule set.
    ///
    /// @param isOwn tells whether a network's bridge exists and belongs to this member
    NftRuleset(Predicate<String> isOwn) {
        this.isOwn = isOwn;
    }

    /// Replaces a table's chains unless they are unchanged. Without chains, deletes the table.
    synchronized void set(NftTable table, String chains) {
        var last = written.get(table);
        if (last != null && last.chains().equals(chains)) {
            return;
        }
        if (chains.isEmpty()) {
            table.delete();
            written.put(table, new Written(chains, null));
        } else {
            startWatching();
            write(table, chains);
        }
    }

    synchronized void delete(NftTable table) {
        written.remove(table);
        table.delete();
    }

    private void write(NftTable table, String chains) {
        table.replace(chains);
        written.put(table, new Written(chains, NftTable.handles(table.host()).get(table.name())));
    }

    private void startWatching() {
        if (watching) {
            return;
        }
        try {
            var events = new NftablesEvents();
            Thread.ofPlatform().daemon().name("nftables").start(() -> watch(events));
            watching = true;
        } catch (IOException e) {
            LOG.warn("Cannot watch for the loss of firewall rules: {}", e.getMessage());
        }
    }

    private void watch(NftablesEvents events) {
        try (events) {
            var intact = true;
            while (!closed) {
                if (events.awaitTableDeletion(intact ? IDLE : RETRY) || !intact) {
                    intact = restoreAll();
                }
            }
        } catch (IOException e) {
            LOG.error("No longer watches for the loss of firewall rules", e);
        }
    }

    /// Returns false if a table could not be restored.
    private synchronized boolean restoreAll() {
        written.keySet().removeIf(table -> closed || !isOwn.test(table.network()));
        try {
            var handles =
                    written.keySet().stream()
                            .findAny()
                            .map(any -> NftTable.handles(any.host()))
                            .orElse(Map.of());
            Map.copyOf(written)
                    .forEach((table, last) -> restore(table, last, handles.get(table.name())));
            return true;
        } catch (RuntimeException e) {
            LOG.error("Cannot restore the firewall rules: {}", e.getMessage());
            return false;
        }
    }

    private void restore(NftTable table, Written last, @Nullable Long handle) {
        if (last.chains().isEmpty()) {
            // Deletes an outdated copy, which the firewall has loaded from a saved rule set.
            if (handle != null) {
                table.delete();
            }
        } else if (handle == null || !handle.equals(last.handle())) {
            write(table, last.chains());
            LOG.warn(
                    "Restored the nftables table {}, which another program had removed",
                    table.name());
        }
    }

    /// Stops restoring the tables, and leaves them in place.
    @Override
    public synchronized void close() {
        closed = true;
    }
}
