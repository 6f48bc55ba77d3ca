package dev.pileus.model.history;

import dev.pileus.api.Json;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the ends of a time range: an age such as `12h`, a date, or a date and time with or
/// without an offset. Each method returns empty for any other text.
public final class TypedTime {
    private static final Pattern AGE = Pattern.compile("(\\d{1,6})([smhdw])");
    private static final Map<String, Integer> SECONDS =
            Map.of("s", 1, "m", 60, "h", 3600, "d", 86_400, "w", 604_800);

    private TypedTime() {}

    /// Parses the start of a time range; a date without a time means the start of that day in the
    /// clock's zone.
    public static Optional<Instant> start(String text, Clock clock) {
        return parse(text.strip(), clock, 0).filter(Json::isWritable);
    }

    /// Parses the end of a time range; a date without a time means the end of that day in the
    /// clock's zone.
    public static Optional<Instant> end(String text, Clock clock) {
        return parse(text.strip(), clock, 1).filter(Json::isWritable);
    }

    private static Optional<Instant> parse(String text, Clock clock, int days) {
        var age = AGE.matcher(text);
        if (age.matches()) {
            var unit = Duration.ofSeconds(SECONDS.getOrDefault(age.group(2), 0));
            return Optional.of(
                    clock.instant().minus(unit.multipliedBy(Long.parseLong(age.group(1)))));
        }
        var iso = text.replace(' ', 'T');
        try {
            if (!iso.contains("T")) {
                var day = LocalDate.parse(iso).plusDays(days);
                return Optional.of(day.atStartOfDay(clock.getZone()).toInstant());
            }
            return Optional.of(
                    iso.matches(".*T.*[Z+-].*")
                            ? OffsetDateTime.parse(iso).toInstant()
                            : LocalDateTime.parse(iso).atZone(clock.getZone()).toInstant());
        } catch (DateTimeException other) {
            return Optional.empty();
        }
    }
}
