package dev.pileus.model.compare;

import dev.pileus.model.text.Phrase;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Measures and formats root's ranges in `/etc/subuid` and `/etc/subgid`.
final class IdRanges {
    private static final Pattern RANGE = Pattern.compile("\\d+:(\\d{1,12})");

    private IdRanges() {}

    /// Returns the number of IDs in a value of [Trait.Kind#ID_RANGE]; empty if a file names no
    /// range, since the daemon may then use a default.
    static OptionalLong size(String value) {
        long least =
                Stream.of(value.split(HostTraits.GROUP_IDS, -1))
                        .mapToLong(IdRanges::sum)
                        .min()
                        .orElse(0);
        return least == 0 ? OptionalLong.empty() : OptionalLong.of(least);
    }

    /// Formats a value of [Trait.Kind#ID_RANGE]. Several ranges keep the form of the files.
    static Phrase text(String value) {
        var files = value.split(HostTraits.GROUP_IDS, -1);
        if (files.length == 2) {
            return Phrase.of("compare.idRange.both", text(files[0]), text(files[1]));
        }
        var ends = value.split(":", -1);
        return ends.length == 2
                ? Phrase.of("compare.idRange", ends[0], ends[1])
                : Phrase.verbatim(value);
    }

    private static long sum(String ranges) {
        return RANGE.matcher(ranges)
                .results()
                .mapToLong(range -> Long.parseLong(range.group(1)))
                .sum();
    }
}
