package dev.pileus.model.timeline;

import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;

/// What the time slider draws for a range of time. Its size is bounded.
///
/// @param to the present
/// @param marks oldest first
/// @param gaps oldest first, only the longest if there are many; the first may begin before `from`
/// @param recording whether the map is being recorded at present
public record Overview(
        Instant from, Instant to, List<Mark> marks, List<Gap> gaps, boolean recording) {
    public Overview {
        marks = List.copyOf(marks);
        gaps = List.copyOf(gaps);
    }

    /// The changes of one slot of the range.
    ///
    /// @param at the time of the gravest
    /// @param summary of the gravest
    /// @param others how many more changes the slot has
    public record Mark(Instant at, ChangeSummary summary, int others) {
        public Phrase words() {
            return Phrase.of("timeline.mark", at, summary.words(), others);
        }
    }
}
