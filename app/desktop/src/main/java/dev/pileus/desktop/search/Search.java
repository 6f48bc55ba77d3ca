package dev.pileus.desktop.search;

import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.i18n.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import org.kordamp.ikonli.Ikon;

/// Asks all sources. For the screen's thread.
public final class Search {
    private static final int MOST = 12;

    private final List<SearchSource> sources = new ArrayList<>();
    private final ReadOnlyIntegerWrapper news = new ReadOnlyIntegerWrapper();

    /// Adds a source until the end of `owner`. Of equally near hits those of earlier sources stand
    /// first.
    public void add(SearchSource source, Lifetime owner) {
        sources.add(source);
        owner.atEnd(() -> sources.remove(source));
    }

    /// Changes when there may be more to find than a moment ago.
    public ReadOnlyIntegerProperty news() {
        return news.getReadOnlyProperty();
    }

    public void tellNews() {
        news.set(news.get() + 1);
    }

    /// The nearest hits.
    public List<SearchHit> find(String typed, Messages messages) {
        var query = SearchQuery.parse(typed);
        return sources.stream()
                .flatMap(source -> source.find(query, messages))
                .sorted(Comparator.comparingInt(SearchHit::distance))
                .limit(MOST)
                .toList();
    }

    /// The nearest hits so far, as many as are shown. A source with thousands of candidates asks
    /// [#accepts] before it spends anything on one. Of equally near hits the earlier ones stay.
    public static final class Ranking {
        private final List<SearchHit> hits = new ArrayList<>();

        /// Whether a hit at this distance would be kept.
        public boolean accepts(int distance) {
            return hits.size() < MOST || distance < hits.getLast().distance();
        }

        /// Adds a hit, and drops the farthest one if there are too many.
        public void add(SearchHit hit) {
            hits.add(hit);
            hits.sort(Comparator.comparingInt(SearchHit::distance));
            if (hits.size() > MOST) {
                hits.removeLast();
            }
        }

        /// The hits, nearest first.
        public Stream<SearchHit> stream() {
            return hits.stream();
        }
    }

    /// Something found.
    ///
    /// @param title what stands first, e.g. the name
    /// @param detail of which kind it is, or where
    /// @param distance from what was typed; nearer ones stand first
    public record SearchHit(Ikon icon, String title, String detail, int distance, Runnable run) {}

    /// A kind of things that can be found. Asked on the screen's thread with every letter, so it
    /// answers from memory.
    @FunctionalInterface
    public interface SearchSource {
        /// What matches; for an empty query what is worth offering without being asked.
        Stream<SearchHit> find(SearchQuery query, Messages messages);
    }
}
