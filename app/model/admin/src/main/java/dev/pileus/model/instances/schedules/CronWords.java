package dev.pileus.model.instances.schedules;

import dev.pileus.base.CronExpression;
import dev.pileus.model.text.Phrase;
import java.time.LocalTime;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Describes a five-field cron expression in words.
final class CronWords {

    /// Matches cron syntax that only some servers support, such as `L` for the last day.
    private static final Pattern SPECIAL = Pattern.compile("[?#]|(^|[ ,\\d])[lw]{1,2}($|[ ,])");

    private static final int MINUTES = 60;
    private static final int HOURS = 24;
    private static final int DAYS = 31;
    private static final int MONTHS = 12;
    private static final int MOST_TIMES = 6;

    private CronWords() {}

    /// Describes a lower-case cron expression in words. An expression whose meaning depends on the
    /// server is quoted instead.
    ///
    /// @throws IllegalArgumentException if it is malformed
    static Phrase of(String text) {
        var fields = text.split(" +", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("Not five fields: " + text);
        }
        var quoted = Phrase.of("schedule.cron", text);
        if (SPECIAL.matcher(text).find()) {
            return quoted;
        }
        var cron = CronExpression.parse(text);
        var days = cron.days();
        var months = cron.months();
        var byDate = Phrase.of("schedule.days", numbers(days));
        var byWeekday = Phrase.of("schedule.weekdays", names("schedule.weekday.", cron.weekdays()));
        Phrase date;
        if (fields[4].equals("*")) {
            date = days.size() == DAYS ? Phrase.of("schedule.everyDay") : byDate;
        } else if (fields[2].equals("*")) {
            date = byWeekday;
        } else if (fields[2].startsWith("*") || fields[4].startsWith("*")) {
            return quoted;
        } else {
            date = Phrase.of("schedule.either", byDate, byWeekday);
        }
        if (months.size() < MONTHS) {
            date = Phrase.of("schedule.months", date, names("schedule.month.", months));
        }
        return Phrase.of("schedule.when", date, time(cron.minutes(), cron.hours()));
    }

    private static Phrase time(List<Integer> minutes, List<Integer> hours) {
        if (hours.size() == HOURS) {
            return minutes.size() == MINUTES
                    ? Phrase.of("schedule.everyMinute")
                    : Phrase.of("schedule.everyHour", numbers(minutes));
        }
        if (minutes.size() * hours.size() > MOST_TIMES) {
            return Phrase.of("schedule.hours", numbers(minutes), numbers(hours));
        }
        var times =
                hours.stream()
                        .flatMap(hour ->
                                minutes.stream()
                                        .map(minute -> LocalTime.of(hour, minute).toString()));
        return Phrase.of("schedule.times", times.collect(Collectors.joining(", ")));
    }

    private static String numbers(List<Integer> values) {
        return values.size() > 2 && values.getLast() - values.getFirst() == values.size() - 1
                ? values.getFirst() + "–" + values.getLast()
                : values.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static Phrase names(String prefix, List<Integer> values) {
        return values.stream()
                .map(value -> Phrase.of(prefix + value))
                .reduce((first, next) -> Phrase.of("schedule.list", first, next))
                .orElseThrow();
    }
}
