package dev.pileus.model.backup.job;

import dev.pileus.model.text.Phrase;
import java.text.Normalizer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// When the operating system starts a backup, in this computer's time zone.
///
/// @param day empty for every day
public record BackupSchedule(LocalTime time, Optional<DayOfWeek> day) {
    public static final BackupSchedule NIGHTLY =
            new BackupSchedule(LocalTime.of(2, 0), Optional.empty());

    public BackupSchedule {
        time = time.truncatedTo(ChronoUnit.MINUTES);
    }

    /// Parses a time of day such as `2:00`, also in full-width digits; empty for anything else.
    public static Optional<LocalTime> parseTime(String text) {
        var parts =
                Pattern.compile("([01]?\\d|2[0-3]):([0-5]\\d)")
                        .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC).strip());
        return parts.matches()
                ? Optional.of(
                        LocalTime.of(
                                Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    public Duration interval() {
        return Duration.ofDays(day.isPresent() ? 7 : 1);
    }

    /// Returns the first start after a moment.
    public ZonedDateTime next(ZonedDateTime after) {
        return Stream.iterate(after.toLocalDate(), date -> date.plusDays(1))
                .filter(date -> day.map(date.getDayOfWeek()::equals).orElse(true))
                .map(date -> ZonedDateTime.of(date, time, after.getZone()))
                .filter(after::isBefore)
                .findFirst()
                .orElseThrow();
    }

    public Phrase words() {
        return Phrase.of("backupjob.when", day.map(DayOfWeek::getValue).orElse(0), time.toString());
    }
}
