package dev.pileus.base;

import java.time.LocalDateTime;
import java.time.Month;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A cron expression of five fields, with lists, ranges, steps and English names. It only tests a
/// given minute: searching for the next match, as cron libraries do, takes minutes for a date that
/// never comes. Immutable.
public final class CronExpression {
    private static final Pattern ITEM =
            Pattern.compile("(?:\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([1-9]\\d?))?");
    private static final List<String> MONTHS =
            List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" ", -1));
    private static final List<String> WEEKDAYS =
            List.of("sun mon tue wed thu fri sat".split(" ", -1));
    private static final int SUNDAY = 7;

    private final Field minute;
    private final Field hour;
    private final Field day;
    private final Field month;
    private final Field weekday;

    /// One parsed field of a cron expression: the values that it matches.
    ///
    /// @param wildcard whether the field begins with `*`
    private record Field(Set<Integer> values, boolean wildcard) {
        boolean has(int value) {
            return values.contains(value);
        }
    }

    private CronExpression(String[] fields) {
        minute = field(fields[0], 0, 59, List.of());
        hour = field(fields[1], 0, 23, List.of());
        day = field(fields[2], 1, 31, List.of());
        month = field(fields[3], 1, 12, MONTHS);
        weekday = field(fields[4], 0, SUNDAY, WEEKDAYS);
    }

    /// Parses an expression in lower case.
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static CronExpression parse(String text) {
        var fields = text.split("\\s+", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("Not five fields: " + text);
        }
        return new CronExpression(fields);
    }

    /// Splits a `snapshots.schedule` into its expressions and aliases, in lower case.
    public static List<String> entries(String schedule) {
        return Stream.of(schedule.toLowerCase(Locale.ROOT).split(", ", -1))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private static Field field(String text, int least, int most, List<String> names) {
        var values = new TreeSet<Integer>();
        for (var item : text.split(",", -1)) {
            var match = ITEM.matcher(item);
            if (!match.matches()) {
                throw new IllegalArgumentException("Not a value, range or step: " + item);
            }
            var step = match.group(3) == null ? 1 : Integer.parseInt(match.group(3));
            var first = match.group(1) == null ? least : number(match.group(1), least, names);
            var open = match.group(1) == null || match.group(3) != null;
            var last =
                    match.group(2) != null
                            ? number(match.group(2), least, names)
                            : open ? most : first;
            if (first < least || last < first || last > most) {
                throw new IllegalArgumentException("Out of range: " + item);
            }
            for (var value = first; value <= last; value += step) {
                values.add(value);
            }
        }
        return new Field(values, text.startsWith("*"));
    }

    private static int number(String text, int least, List<String> names) {
        return names.contains(text) ? least + names.indexOf(text) : Integer.parseInt(text);
    }

    /// Returns the matching minutes. Like the other fields' values, they are in ascending order.
    public List<Integer> minutes() {
        return List.copyOf(minute.values());
    }

    public List<Integer> hours() {
        return List.copyOf(hour.values());
    }

    public List<Integer> days() {
        return List.copyOf(day.values());
    }

    public List<Integer> months() {
        return List.copyOf(month.values());
    }

    /// Returns the matching days of the week, where 0 is Sunday.
    public List<Integer> weekdays() {
        return weekday.values().stream().map(one -> one % SUNDAY).distinct().sorted().toList();
    }

    /// Returns whether the hour field is a wildcard, so that the expression names no time of day.
    public boolean isHourly() {
        return hour.wildcard();
    }

    /// Returns whether no date can ever match, as for 31 February. The weekday field cannot cause
    /// that, since every existing date falls on every weekday in some year.
    public boolean isNeverDue() {
        var firstDay = Collections.min(day.values());
        return (day.wildcard() || weekday.wildcard())
                && month.values().stream().allMatch(one -> Month.of(one).maxLength() < firstDay);
    }

    /// Returns whether a minute matches. If both day fields are restricted, either may match.
    public boolean matches(LocalDateTime time) {
        var byDate = day.has(time.getDayOfMonth());
        var ofWeek = time.getDayOfWeek().getValue();
        var byWeekday = weekday.has(ofWeek) || weekday.has(ofWeek % SUNDAY);
        var byEither = !day.wildcard() && !weekday.wildcard();
        return minute.has(time.getMinute())
                && hour.has(time.getHour())
                && month.has(time.getMonthValue())
                && (byEither ? (byDate || byWeekday) : (byDate && byWeekday));
    }
}
