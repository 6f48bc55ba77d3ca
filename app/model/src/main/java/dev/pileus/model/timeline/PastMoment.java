package dev.pileus.model.timeline;

import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Optional;

/// What is known of the map at a past moment.
public sealed interface PastMoment {
    Instant at();

    record Recorded(Instant at, MapState state) implements PastMoment {}

    /// A moment of which no state is known.
    ///
    /// @param gap empty if the moment lies before all that is recorded
    record Unrecorded(Instant at, Optional<Gap> gap) implements PastMoment {
        public Phrase words() {
            return gap.map(Gap::words).orElse(Phrase.of("timeline.gap.before"));
        }
    }

    /// A moment that was recorded, but whose rows are damaged.
    record Damaged(Instant at) implements PastMoment {}
}
