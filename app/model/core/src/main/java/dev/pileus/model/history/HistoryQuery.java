package dev.pileus.model.history;

import java.time.Instant;
import java.util.Optional;

/// Selects entries of a history. Recording gaps always pass the filters for kind, author and
/// failures, since a matching entry may have been missed during the gap.
///
/// @param words all must occur in an entry's English or Japanese text, in any case; may be empty
/// @param since inclusive
/// @param until exclusive; a gap is selected if any part of it lies between the two
/// @param author the exact name; empty for any
/// @param failures whether only failed operations, offline members and lost links are selected
public record HistoryQuery(
        String words,
        Optional<Instant> since,
        Optional<Instant> until,
        Optional<HistorySubject.Kind> kind,
        String author,
        boolean failures) {
    public static final HistoryQuery ALL =
            new HistoryQuery("", Optional.empty(), Optional.empty(), Optional.empty(), "", false);

    /// Selects all entries before a moment.
    public static HistoryQuery before(Instant until) {
        return new HistoryQuery(
                "", Optional.empty(), Optional.of(until), Optional.empty(), "", false);
    }

    HistoryQuery between(Optional<Instant> from, Optional<Instant> to) {
        return new HistoryQuery(words, from, to, kind, author, failures);
    }
}
