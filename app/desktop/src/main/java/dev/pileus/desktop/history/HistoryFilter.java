package dev.pileus.desktop.history;

import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.history.HistorySubject.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The search words and filters that the user has chosen in the History view.
///
/// @param span how far back from now; zero for all
/// @param author empty for any
record HistoryFilter(
        String words, Duration span, Optional<Kind> kind, String author, boolean failures) {
    static final HistoryFilter NONE =
            new HistoryFilter("", Duration.ZERO, Optional.empty(), "", false);

    /// Returns the history query for this filter. Its start time is rounded down to the minute, so
    /// that the query changes only once a minute.
    HistoryQuery query(Instant now) {
        var since =
                Optional.of(now.truncatedTo(ChronoUnit.MINUTES).minus(span))
                        .filter(_ -> !span.isZero());
        return new HistoryQuery(words, since, Optional.empty(), kind, author, failures);
    }
}
