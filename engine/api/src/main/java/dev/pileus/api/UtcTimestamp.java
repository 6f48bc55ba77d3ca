package dev.pileus.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;

/// Reads the usual form of a server's timestamps. The JDK's general parser would take a quarter of
/// the time of a list of instances.
final class UtcTimestamp {
    /// The longest form before the `Z`, with 0 for any digit.
    private static final String FORM = "0000-00-00T00:00:00.000000000";

    private static final int POINT = FORM.indexOf('.');

    private UtcTimestamp() {}

    /// Returns empty for any other text, which may still be a valid timestamp.
    static Optional<Instant> parse(String text) {
        int end = text.length() - 1;
        if (end < POINT || end > FORM.length() || text.charAt(end) != 'Z') {
            return Optional.empty();
        }
        var fields = new int[7];
        int field = 0;
        for (int at = 0; at < FORM.length(); at++) {
            char expected = FORM.charAt(at);
            char found = at < end ? text.charAt(at) : expected;
            if (expected == '0' && found >= '0' && found <= '9') {
                fields[field] = fields[field] * 10 + found - '0';
            } else if (found == expected) {
                field++;
            } else {
                return Optional.empty();
            }
        }
        try {
            return Optional.of(
                    LocalDateTime.of(
                                    fields[0], fields[1], fields[2], fields[3], fields[4],
                                    fields[5], fields[6])
                            .toInstant(ZoneOffset.UTC));
        } catch (DateTimeException outOfRange) {
            return Optional.empty();
        }
    }
}
