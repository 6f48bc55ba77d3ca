package dev.pileus.model.schedules;

import dev.pileus.model.text.Phrase;
import java.time.LocalTime;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Describes a five-field cron expression in words.
final class CronWords {
    private static final Pattern ITEM =
            Pattern.compile("(?:\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9]\\d?))?");
    private static final List<String> MONTHS =
            List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" ", -1));
    private static final List<String> WEEKDAYS =
            List.of("sun mon tue wed thu fri sat".split(" ", -1));

    /// Matches cron syntax that only some servers support, such as `L` for the last day.
    private static final Pattern SPECIAL = Pattern.compile("[?#]|(^|[ ,\\d])[lw]{1,2}($|[ ,])");

    private static final int MINUTES = 60;
    private static final int HOURS = 24;
    private static final int DAYS = 31;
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
        var time =
                time(
                        values(fields[0], 0, MINUTES - 1, List.of()),
                        values(fields[1], 0, HOURS - 1, List.of()));
        var days = values(fields[2], 1, DAYS, List.of());
        var months = values(fields[3], 1, MONTHS.size(), MONTHS);
        var weekdays =
                values(fields[4], 0, WEEKDAYS.size(), WEEKDAYS).stream()
                        .map(day -> day % WEEKDAYS.size())
                        .distinct()
                        .sorted()
                        .toList();
        var byDate = Phrase.of("schedule.days", numbers(days));
        var byWeekday = Phrase.of("schedule.weekdays", names("schedule.weekday.", weekdays));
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
        if (months.size() < MONTHS.size()) {
            date = Phrase.of("schedule.months", date, names("schedule.month.", months));
        }
        return Phrase.of("schedule.when", date, time);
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

    private static List<Integer> values(String field, int least, int most, List<String> names) {
        var values = new TreeSet<Integer>();
        for (var item : field.split(",", -1)) {
            var match = ITEM.matcher(item);
            if (!match.matches()) {
                throw new IllegalArgumentException("Not a value, range or step: " + item);
            }
            boolean open = match.group(1) == null || match.group(3) != null;
            int first = match.group(1) == null ? least : number(match.group(1), least, names);
            int last =
                    match.group(2) != null
                            ? number(match.group(2), least, names)
                            : open ? most : first;
            if (first < least || last < first || last > most) {
                throw new IllegalArgumentException("Out of range: " + item);
            }
            int step = match.group(3) == null ? 1 : Integer.parseInt(match.group(3));
            IntStream.iterate(first, value -> value <= last, value -> value + step)
                    .forEach(values::add);
        }
        return List.copyOf(values);
    }

    private static int number(String text, int least, List<String> names) {
        return names.contains(text) ? least + names.indexOf(text) : Integer.parseInt(text);
    }
}
