package dev.pileus.desktop.connections.wizard;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.connections.MarkTexts;
import dev.pileus.desktop.connections.wizard.StockRemotes.Offer;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Maps saved connections and the remotes of the `incus` and `lxc` clients to entries of the
/// cluster picker.
final class ClusterPicker {
    private static final String SAVED = "saved:";

    private final ConnectionBook book;
    private final StockRemotes remotes;

    ClusterPicker(ConnectionBook book, StockRemotes remotes) {
        this.book = book;
        this.remotes = remotes;
    }

    static String id(SavedConnection saved) {
        return SAVED + saved.name();
    }

    /// Returns whether a picker entry's ID denotes a saved connection rather than a remote of
    /// `incus` or `lxc`.
    static boolean isSaved(String id) {
        return id.startsWith(SAVED);
    }

    /// Returns all entries, omitting remotes that are already saved as a connection.
    List<ClusterEntry> all() {
        var saved = book.connections().stream().map(ClusterPicker::saved);
        var found =
                offers().filter(offer -> !new ConnectionNames(book).isSaved(offer.connection()))
                        .map(ClusterPicker::found);
        return Stream.concat(saved, found).toList();
    }

    Optional<SavedConnection> connection(ClusterEntry entry) {
        return entry.id().startsWith(SAVED)
                ? book.named(entry.id().substring(SAVED.length()))
                : offers().filter(offer -> offer.id().equals(entry.id()))
                        .findFirst()
                        .map(Offer::connection);
    }

    /// Returns the picker entry for an open connection, preferring that of the matching saved
    /// connection or client remote.
    ClusterEntry entry(SavedConnection connection) {
        return book.named(connection.name())
                .filter(saved -> sameServer(saved, connection))
                .map(ClusterPicker::saved)
                .or(() -> offerOf(connection).map(ClusterPicker::found))
                .orElseGet(() -> saved(connection));
    }

    /// Returns the name of the server's remote in the `incus` or `lxc` client; empty if neither has
    /// one.
    String stockName(SavedConnection connection) {
        return offerOf(connection).map(Offer::name).orElse("");
    }

    private Optional<Offer> offerOf(SavedConnection connection) {
        return offers().filter(offer -> sameServer(offer.connection(), connection)).findFirst();
    }

    private Stream<Offer> offers() {
        return remotes.found().get().stream().flatMap(found -> found.offers().stream());
    }

    private boolean sameServer(SavedConnection one, SavedConnection other) {
        return new ConnectionNames(book).isSameCluster(one, other);
    }

    private static ClusterEntry saved(SavedConnection connection) {
        return new ClusterEntry(
                id(connection),
                connection.name(),
                ClusterEntry.Origin.SAVED,
                briefly(connection.endpoints()),
                Tone.NEUTRAL,
                MarkTexts.pill(connection.mark()));
    }

    private static ClusterEntry found(Offer offer) {
        return new ClusterEntry(
                offer.id(),
                offer.name(),
                ClusterEntry.Origin.FOUND,
                briefly(offer.connection().endpoints()),
                Tone.NEUTRAL);
    }

    /// Describes the endpoints by the first address and the number of further ones.
    private static Phrase briefly(List<Endpoint> endpoints) {
        var first = ConnectionNames.addressOf(endpoints.getFirst());
        return endpoints.size() == 1
                ? Phrase.verbatim(first)
                : Phrase.of("connect.where.more", first, endpoints.size() - 1);
    }
}
