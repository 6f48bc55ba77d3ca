package dev.pileus.desktop.search;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import org.kordamp.ikonli.Ikon;

/// Queries all search sources and merges their hits, best match (lowest distance) first. FX thread
/// only.
public final class Search {
    private static final int MOST = 12;

    private final List<SearchSource> sources = new ArrayList<>();
    private final ReadOnlyIntegerWrapper news = new ReadOnlyIntegerWrapper();

    /// Adds a search source until `owner` ends. Among hits that match the query equally well, those
    /// of earlier sources come first.
    public void add(SearchSource source, Lifetime owner) {
        sources.add(source);
        owner.atEnd(() -> sources.remove(source));
    }

    /// Returns a counter that changes when a source has new data, so that a search can be repeated.
    public ReadOnlyIntegerProperty news() {
        return news.getReadOnlyProperty();
    }

    /// Signals that a source has new data by incrementing [#news()].
    public void tellNews() {
        news.set(news.get() + 1);
    }

    /// Returns up to 12 hits for the typed text, best match first.
    public List<SearchHit> find(String typed, Messages messages) {
        var query = SearchQuery.parse(typed);
        return sources.stream()
                .flatMap(source -> source.find(query, messages))
                .sorted(Comparator.comparingInt(SearchHit::distance))
                .limit(MOST)
                .toList();
    }

    /// Collects the best hits, as many as are displayed. A source with thousands of candidates
    /// calls [#accepts] before it builds a hit. At equal distance, earlier hits are kept.
    public static final class Ranking {
        private final List<SearchHit> hits = new ArrayList<>();

        /// Returns whether a hit with this distance (match score, lower is better) would be among
        /// the best hits kept.
        public boolean accepts(int distance) {
            return hits.size() < MOST || distance < hits.getLast().distance();
        }

        /// Adds a hit, and drops the worst match if there are more than 12.
        public void add(SearchHit hit) {
            hits.add(hit);
            hits.sort(Comparator.comparingInt(SearchHit::distance));
            if (hits.size() > MOST) {
                hits.removeLast();
            }
        }

        /// Returns the collected hits, best match first.
        public Stream<SearchHit> stream() {
            return hits.stream();
        }
    }

    /// A search result, with the action that runs when it is chosen.
    ///
    /// @param title the main text, e.g. the name
    /// @param detail the secondary text: the kind of object, or its location
    /// @param distance from the query; hits with lower values are listed first
    public record SearchHit(Ikon icon, String title, String detail, int distance, Runnable run) {}

    /// Finds one kind of object or command. It is called on the FX thread at every keystroke, so it
    /// must answer from memory.
    @FunctionalInterface
    public interface SearchSource {
        /// Returns the matching hits, or default suggestions for an empty query.
        Stream<SearchHit> find(SearchQuery query, Messages messages);
    }
}
