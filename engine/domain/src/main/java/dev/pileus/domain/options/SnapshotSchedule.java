package dev.pileus.domain.options;

import dev.pileus.api.ApiException;
import dev.pileus.base.CronExpression;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The value of `snapshots.schedule`: cron expressions of five fields and aliases such as `@daily`,
/// separated by a comma and a space. Immutable.
public final class SnapshotSchedule {
    private static final String STARTUP = "@startup";
    private static final int LONGEST = 500;

    /// Matches the additions to cron's syntax that Incus accepts.
    private static final Pattern EXTENDED =
            Pattern.compile("\\?|\\d#\\d|\\b\\d*[LW]\\b|@(\\d+minutes|always)");

    /// Matches schedule entries that are separated by a comma without the required space: a comma
    /// next to an alias, or between two five-field expressions.
    private static final Pattern RUN_TOGETHER =
            Pattern.compile(",@|@\\w+,\\S|^(\\S+\\s+){4}\\S+,\\S+(\\s+\\S+){4}");

    /// The cron format string for each alias such as `@daily`. Its arguments, a minute and an hour,
    /// are derived from the instance's or volume's ID, so that not all snapshots are taken at once.
    private static final Map<String, String> ALIASES =
            Map.of(
                    "@hourly",
                    "%d * * * *",
                    "@daily",
                    "%d %d * * *",
                    "@midnight",
                    "%d 0 * * *",
                    "@weekly",
                    "%d %d * * 0",
                    "@monthly",
                    "%d %d 1 * *",
                    "@annually",
                    "%d %d 1 1 *",
                    "@yearly",
                    "%d %d 1 1 *");

    private final List<CronExpression> entries;

    private SnapshotSchedule(List<CronExpression> entries) {
        this.entries = entries;
    }

    /// Parses a schedule.
    ///
    /// @param id the row ID of the instance or volume
    /// @throws IllegalArgumentException if it is malformed
    public static SnapshotSchedule of(String text, long id) {
        return new SnapshotSchedule(
                CronExpression.entries(text).stream()
                        .filter(part -> !part.equals(STARTUP) && !part.equals("@never"))
                        .map(part -> entry(part, id))
                        .toList());
    }

    private static CronExpression entry(String part, long id) {
        var alias = ALIASES.get(part);
        // Spreads aliases such as `@daily` over the day by computing their minute and hour from the
        // instance's or volume's ID. The multipliers 37 and 7 are coprime to 60 and 24, so
        // consecutive IDs are spread evenly.
        var cron =
                alias == null ? part : String.format(Locale.ROOT, alias, id * 37 % 60, id * 7 % 24);
        return CronExpression.parse(cron);
    }

    /// Returns whether a schedule asks for a snapshot at each start of its instance.
    public static boolean includesStartup(String text) {
        return CronExpression.entries(text).contains(STARTUP);
    }

    /// Validates the schedule of an instance.
    public static Optional<String> complaint(String text) {
        if (text.length() > LONGEST) {
            return Optional.of("The schedule is longer than %d characters".formatted(LONGEST));
        }
        try {
            var _ = of(text, 0);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            if (EXTENDED.matcher(text).find()) {
                return Optional.of(
                        "The schedule \"%s\" is not supported by this server: use numbers, names, lists, ranges, steps and *, or an alias such as @daily"
                                .formatted(text));
            }
            if (CronExpression.entries(text).stream().anyMatch(RUN_TOGETHER.asPredicate())) {
                return Optional.of(
                        "Invalid schedule \"%s\": put a space after the comma between two entries, as in \"@daily, @weekly\""
                                .formatted(text));
            }
            return Optional.of(
                    "Invalid schedule \"%s\": use an alias such as @daily, or <minute> <hour> <day-of-month> <month> <day-of-week>"
                            .formatted(text));
        }
    }

    /// Validates the schedule of a custom volume.
    public static Optional<String> complaintForVolume(String text) {
        return includesStartup(text)
                ? Optional.of("Only instances can have the schedule @startup")
                : complaint(text);
    }

    /// Rejects a new or changed snapshot schedule with an entry that matches no existing date, such
    /// as 31 February. The ordinary key validation accepts such an entry, so that a stored one
    /// blocks no start, copy or other change. Malformed schedules are left to that validation.
    ///
    /// @param before the stored keys; empty on creation
    /// @throws ApiException 400
    public static void checkChange(Map<String, String> before, Map<String, String> after) {
        for (var key : List.of("snapshots.schedule", "volume.snapshots.schedule")) {
            var text = after.getOrDefault(key, "");
            if (!text.equals(before.get(key))
                    && complaint(text).isEmpty()
                    && of(text, 0).entries.stream().anyMatch(CronExpression::isNeverDue)) {
                throw new ApiException(
                        400,
                        "Invalid schedule \"%s\": it names a day that its month never has; to take no snapshots, use @never"
                                .formatted(text));
            }
        }
    }

    /// Returns whether a snapshot is due in a minute. When the clocks change, a time of day that is
    /// skipped is due right after the gap, and one that is repeated is due only once.
    ///
    /// @param minute the start of the minute, in the server's time zone
    public boolean isDue(ZonedDateTime minute) {
        var repeated = !minute.equals(minute.withEarlierOffsetAtOverlap());
        var now = minute.toLocalDateTime();
        var skipped =
                Stream.iterate(
                                minute.minusMinutes(1).toLocalDateTime().plusMinutes(1),
                                now::isAfter,
                                one -> one.plusMinutes(1))
                        .toList();
        return entries.stream()
                .anyMatch(entry ->
                        entry.isHourly()
                                ? entry.matches(now)
                                : !repeated
                                        && (entry.matches(now)
                                                || skipped.stream().anyMatch(entry::matches)));
    }
}
