package dev.pileus.model.history.timeline;

import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Optional;

/// The state of the cluster map at a past moment, or the reason why it is not known.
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

    /// A moment that was recorded, but whose rows in the history database are damaged.
    record Damaged(Instant at) implements PastMoment {}
}
