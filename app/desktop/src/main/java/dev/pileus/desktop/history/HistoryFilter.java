package dev.pileus.desktop.history;

import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.history.HistorySubject.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// What the user has chosen above the list of entries.
///
/// @param span how far back from now; zero for all
/// @param author empty for any
record HistoryFilter(
        String words, Duration span, Optional<Kind> kind, String author, boolean failures) {
    static final HistoryFilter NONE =
            new HistoryFilter("", Duration.ZERO, Optional.empty(), "", false);

    /// Returns the query, which changes only once a minute as time passes.
    HistoryQuery query(Instant now) {
        var since =
                Optional.of(now.truncatedTo(ChronoUnit.MINUTES).minus(span))
                        .filter(_ -> !span.isZero());
        return new HistoryQuery(words, since, Optional.empty(), kind, author, failures);
    }
}
