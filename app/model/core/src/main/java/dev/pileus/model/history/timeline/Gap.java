package dev.pileus.model.history.timeline;

import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Optional;

/// An interval in which the cluster map was not recorded, because the console was closed or could
/// not read the cluster.
///
/// @param from the last recorded moment before it
/// @param to the first recorded moment after it
/// @param difference the net difference between those two moments; empty if either is not known
public record Gap(Instant from, Instant to, Optional<ChangeSummary> difference) {
    /// Returns a sentence on when the gap was, and one on its net difference if that is known.
    public Phrase words() {
        return difference
                .map(known ->
                        known.isEmpty()
                                ? Phrase.of("timeline.gap.same", from, to)
                                : Phrase.of("timeline.gap.differs", from, to, known.words()))
                .orElse(Phrase.of("timeline.gap.unknown", from, to));
    }
}
