package dev.pileus.model.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Keeps the first pages of a history query's results current. While the query stays the same it
/// reads only the newest entries again, so that a search of a large file is not repeated.
/// Thread-safe.
public final class HistoryPager {
    /// How long after its timestamp a history entry may still be added or updated, and must
    /// therefore be read again.
    private static final Duration UNSETTLED = Duration.ofMinutes(2);

    private final List<RecordedEntry> entries = new ArrayList<>();
    private final TreeSet<String> authors = new TreeSet<>();
    private Optional<HistoryQuery> known = Optional.empty();
    private Instant first = Instant.EPOCH;
    private Instant last = Instant.EPOCH;
    private boolean more;

    /// The history entries that have been read for a query so far.
    ///
    /// @param entries newest first
    /// @param more whether older entries match too
    /// @param authors of the whole history
    public record Pages(List<RecordedEntry> entries, boolean more, List<String> authors) {}

    /// Returns the newest `wanted` entries of a query; blocks.
    public synchronized Pages read(HistoryStore store, HistoryQuery query, int wanted)
            throws HistoryFault {
        var periods = store.periods();
        var start = periods.isEmpty() ? Instant.EPOCH : periods.getFirst().start();
        // Reuses the cached entries only if the history still begins at the same time; otherwise
        // the file was pruned or replaced.
        boolean same = known.equals(Optional.of(query)) && start.equals(first);
        known = Optional.empty();
        if (!same) {
            authors.clear();
            authors.addAll(store.authors());
        }
        if (!same || !renew(store, query, wanted)) {
            entries.clear();
            more = true;
        }
        if (more && entries.size() <= wanted) {
            int missing = wanted + 1 - entries.size();
            var older = store.find(query, entries.reversed().stream().findFirst(), missing);
            entries.addAll(older);
            more = older.size() == missing;
        }
        if (entries.size() > wanted + 1) {
            entries.subList(wanted + 1, entries.size()).clear();
            more = true;
        }
        entries.stream()
                .map(entry -> entry.author().name())
                .filter(name -> !name.isEmpty())
                .forEach(authors::add);
        known = Optional.of(query);
        first = start;
        last = periods.isEmpty() ? Instant.EPOCH : periods.getLast().end();
        return new Pages(
                entries.stream().limit(wanted).toList(),
                entries.size() > wanted,
                List.copyOf(authors));
    }

    /// Reads the newest entries again and replaces the cached ones. Returns false if there are more
    /// than `wanted`, so that they may not connect to the older cached entries.
    private boolean renew(HistoryStore store, HistoryQuery query, int wanted) throws HistoryFault {
        var cut = last.minus(UNSETTLED);
        var since = query.since().filter(cut::isBefore).orElse(cut);
        var newest = store.find(query.between(Optional.of(since), query.until()), wanted + 1);
        entries.removeIf(entry -> !entry.at().isBefore(since));
        entries.addAll(0, newest);
        return newest.size() <= wanted;
    }
}
