package dev.pileus.model.history.timeline;

import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;

/// The change marks and recording gaps that the time slider draws for a range of time. Their number
/// is bounded.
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

    /// A mark on the time slider, which stands for the changes in one time slot.
    ///
    /// @param at the time of the most severe change
    /// @param summary the summary of the most severe change
    /// @param others how many more changes the slot has
    public record Mark(Instant at, ChangeSummary summary, int others) {
        public Phrase words() {
            return Phrase.of("timeline.mark", at, summary.words(), others);
        }
    }
}
