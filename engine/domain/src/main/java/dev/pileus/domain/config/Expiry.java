package dev.pileus.domain.config;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses expiry expressions such as `30M` or `1d 3H`. The units are `S` (seconds), `M` (minutes),
/// `H` (hours), `d` (days), `w` (weeks), `m` (months) and `y` (years).
public final class Expiry {
    /// The key that replaces `snapshots.expiry` for snapshots that a client requests.
    public static final String MANUAL = "snapshots.expiry.manual";

    private static final Pattern FORM = Pattern.compile("(\\d{1,6}[SMHdwmy])( \\d{1,6}[SMHdwmy])*");

    /// The limit on an expiry, in years, since clients cannot read times after the year 9999.
    private static final int LONGEST_YEARS = 1_000;

    private Expiry() {}

    /// Returns whether the text is a well-formed expression of less than 1,000 years.
    public static boolean isValid(String text) {
        return FORM.matcher(text).matches()
                && end(Instant.EPOCH.atZone(ZoneOffset.UTC), text).getYear() < 1970 + LONGEST_YEARS;
    }

    /// Returns the expiry time, counted from `begin`; empty if there is none.
    ///
    /// @param text the expression; an empty or invalid one never expires
    public static Optional<Instant> after(Instant begin, String text) {
        return after(begin.atZone(ZoneOffset.UTC), text);
    }

    /// Returns the expiry time counted from `begin`, with days and longer units in its time zone;
    /// empty for an empty or invalid expression.
    public static Optional<Instant> after(ZonedDateTime begin, String text) {
        if (text.isEmpty() || !isValid(text)) {
            return Optional.empty();
        }
        return Optional.of(end(begin, text).toInstant());
    }

    /// Returns the time that a request names, or else the one that the expression gives.
    public static Optional<Instant> chosen(
            @Nullable Instant requested, ZonedDateTime begin, String text) {
        return requested == null ? after(begin, text) : Optional.of(requested);
    }

    private static ZonedDateTime end(ZonedDateTime begin, String text) {
        var end = begin;
        for (var part : text.split(" ", -1)) {
            end = plus(end, part);
        }
        return end;
    }

    private static ZonedDateTime plus(ZonedDateTime begin, String part) {
        var amount = Long.parseLong(part.substring(0, part.length() - 1));
        return switch (part.charAt(part.length() - 1)) {
            case 'S' -> begin.plusSeconds(amount);
            case 'M' -> begin.plusMinutes(amount);
            case 'H' -> begin.plusHours(amount);
            case 'd' -> begin.plusDays(amount);
            case 'w' -> begin.plusWeeks(amount);
            case 'm' -> begin.plusMonths(amount);
            default -> begin.plusYears(amount);
        };
    }

    /// Returns the error message for an invalid expiry expression, as in `snapshots.expiry`; empty
    /// if it is valid.
    public static Optional<String> complaint(String text) {
        if (isValid(text)) {
            return Optional.empty();
        }
        var advice =
                FORM.matcher(text).matches()
                        ? "it must be shorter than %d years".formatted(LONGEST_YEARS)
                        : "use whole numbers with the units S (seconds), M (minutes), H (hours), d (days), w (weeks), m (months) or y (years), such as \"1d 12H\"";
        return Optional.of("Invalid expiry expression \"%s\": %s".formatted(text, advice));
    }
}
