package dev.pileus.model.connections;

import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.trust.Fingerprint;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Finds the production and read-only marks of a cluster that was not opened by its saved name, but
/// by another member's address, a socket or a stock client's remote.
public final class ClusterMarks {
    private final ConnectionBook book;
    private final Connector connector;

    public ClusterMarks(ConnectionBook book, Connector connector) {
        this.book = book;
        this.connector = connector;
    }

    /// Returns the strictest production and read-only marks of all saved connections to an open
    /// cluster. Blocks: marked connections that no pinned fingerprint identifies are opened to
    /// compare their certificates.
    public ConnectionMark of(ClusterConnection cluster) {
        var mark = cluster.mark();
        var others =
                book.connections().stream()
                        .filter(saved -> saved.mark().readOnly() || saved.mark().isProduction())
                        .toList();
        if (others.isEmpty()) {
            return mark;
        }
        var addresses = addresses(cluster);
        for (var saved : others) {
            var stricter = stricter(mark, saved.mark());
            if (!stricter.equals(mark) && leadsTo(saved, cluster, addresses)) {
                mark = stricter;
            }
        }
        return mark;
    }

    private static ConnectionMark stricter(ConnectionMark one, ConnectionMark other) {
        return new ConnectionMark(
                other.isProduction() ? other.purpose() : one.purpose(),
                one.readOnly() || other.readOnly());
    }

    private boolean leadsTo(
            SavedConnection saved, ClusterConnection cluster, Set<Endpoint> addresses) {
        var certificate = certificate(cluster);
        if (!Collections.disjoint(saved.endpoints(), addresses)
                || saved.pin().map(Fingerprint::hex).equals(Optional.of(certificate))) {
            return true;
        }
        if (saved.pin().isPresent() && saved.authority().serverName().isEmpty()) {
            return false;
        }
        if (connector.open(saved) instanceof Opening.Opened(var other)) {
            try (other) {
                return certificate(other).equals(certificate);
            }
        }
        return false;
    }

    private static String certificate(ClusterConnection cluster) {
        return cluster.server().environment().certificateFingerprint();
    }

    /// Returns the addresses of the connection and of all members.
    private static Set<Endpoint> addresses(ClusterConnection cluster) {
        var all = new HashSet<>(cluster.connection().endpoints());
        if (cluster.server().environment().serverClustered()) {
            try {
                cluster.api().members().list().forEach(one -> all.add(Endpoint.parse(one.url())));
            } catch (ClientException | IllegalArgumentException unknown) {
                // Ignores the failure: without quorum the members cannot be listed, and the
                // certificate alone identifies the cluster.
            }
        }
        return all;
    }
}
