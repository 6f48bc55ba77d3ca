package dev.pileus.cloud.preseed;

import dev.pileus.base.Sizes;
import java.util.Optional;
import java.util.regex.Pattern;

/// Loop files of one size, written as in MicroCeph: `loop,4G,3`.
///
/// @param size of each, in bytes
public record LoopFiles(long size, int count) {
    private static final Pattern FORM = Pattern.compile("loop *,([^,]+)(?:, *([1-9]\\d?))?");

    /// The minimum size of a loop file, in bytes; rules out a size whose unit was forgotten.
    private static final long SMALLEST = 1L << 20;

    /// Parses `loop,SIZE,COUNT`, where the count is at most 99 and defaults to one. Returns empty
    /// for any other text.
    public static Optional<LoopFiles> parse(String text) {
        var match = FORM.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        int count = match.group(2) == null ? 1 : Integer.parseInt(match.group(2));
        long size = Sizes.parsePreseed(match.group(1)).orElse(0);
        return size < SMALLEST ? Optional.empty() : Optional.of(new LoopFiles(size, count));
    }

    @Override
    public String toString() {
        return "loop," + Sizes.formatPreseed(size) + "," + count;
    }
}
