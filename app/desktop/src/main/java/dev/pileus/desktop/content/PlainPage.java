package dev.pileus.desktop.content;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The content of the generic inspector page, for entities that only have a list of properties.
///
/// @param status one line under the title
public record PlainPage(Phrase title, Tone tone, Phrase status, List<Fact> facts) {
    public PlainPage {
        facts = List.copyOf(facts);
    }

    public static String sorted(Collection<String> names) {
        return names.stream().sorted().collect(Collectors.joining(", "));
    }

    public static Phrase joined(Phrase... parts) {
        return new Phrase.Joined(
                " · ", Stream.of(parts).filter(part -> !part.equals(Phrase.verbatim(""))).toList());
    }

    /// Formats a timestamp, or returns an empty text for the epoch or the year 1, which servers
    /// send for "never".
    public static Phrase moment(Instant moment) {
        return moment.getEpochSecond() <= 0 ? Phrase.verbatim("") : new Phrase.FullMoment(moment);
    }
}
