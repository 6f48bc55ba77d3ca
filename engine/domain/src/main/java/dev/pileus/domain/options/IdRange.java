package dev.pileus.domain.options;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Consecutive user or group IDs, written as `1000` or `1000-1010`.
public record IdRange(long first, long count) {
    /// The highest ID; the next one means "none" to the kernel.
    public static final long HIGHEST = (1L << 32) - 2;

    private static final Pattern FORM = Pattern.compile("(\\d{1,10})(?:-(\\d{1,10}))?");

    /// Parses one range; empty if it is malformed.
    public static Optional<IdRange> parse(String text) {
        var ends = FORM.matcher(text.strip());
        if (!ends.matches()) {
            return Optional.empty();
        }
        var first = Long.parseLong(ends.group(1));
        var last = ends.group(2) == null ? first : Long.parseLong(ends.group(2));
        return first <= last && last <= HIGHEST
                ? Optional.of(new IdRange(first, last - first + 1))
                : Optional.empty();
    }

    /// Returns the error message for an invalid comma-separated list of ranges.
    public static Optional<String> listComplaint(String list) {
        return Stream.of(list.split(",", -1))
                .filter(range -> !list.isEmpty() && parse(range).isEmpty())
                .findFirst()
                .map("Invalid ID range \"%s\""::formatted);
    }

    /// Returns whether one range of a comma-separated list includes all of these IDs.
    public boolean isWithin(String list) {
        return Stream.of(list.split(",", -1))
                .flatMap(range -> parse(range).stream())
                .anyMatch(range ->
                        range.first <= first && first + count <= range.first + range.count);
    }

    public boolean overlaps(IdRange other) {
        return first < other.first + other.count && other.first < first + count;
    }
}
