package dev.pileus.model.backup.retention;

import dev.pileus.model.text.Phrase;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// How many backups to keep, counted as restic does: the last ones, and the newest of each of the
/// last days, weeks and months that have one. A backup may count for several rules.
public record RetentionPolicy(int last, int daily, int weekly, int monthly) {
    public static final int UNLIMITED = -1;

    /// Has no rule, and deletes nothing.
    public static final RetentionPolicy KEEP_ALL = new RetentionPolicy(0, 0, 0, 0);

    public RetentionPolicy {
        if (IntStream.of(last, daily, weekly, monthly).anyMatch(count -> count < UNLIMITED)) {
            throw new IllegalArgumentException("A number of backups cannot be negative");
        }
    }

    private record Rule(String name, int count, Function<ZonedDateTime, Object> period) {}

    public boolean keepsAll() {
        return equals(KEEP_ALL);
    }

    /// Returns a text such as "daily 7, weekly 4".
    public Phrase words() {
        return keepsAll()
                ? Phrase.of("retention.all")
                : new Phrase.Joined(
                        ", ",
                        rules().map(rule ->
                                        Phrase.of(
                                                "retention.count",
                                                Phrase.of("retention.rule." + rule.name()),
                                                rule.count()))
                                .toList());
    }

    /// Returns the times to keep, each with its reasons. A rule with a count left over also keeps
    /// the oldest.
    ///
    /// @param times newest first
    Map<Instant, List<Phrase>> select(List<Instant> times, ZoneId zone) {
        var kept = new HashMap<Instant, List<Phrase>>();
        for (var rule : rules().toList()) {
            var name = Phrase.of("retention.rule." + rule.name());
            var periods = new HashSet<Object>();
            for (var time : times) {
                if (periods.size() == rule.count()) {
                    break;
                }
                boolean first = periods.add(rule.period().apply(time.atZone(zone)));
                if (first || time.equals(times.getLast())) {
                    kept.computeIfAbsent(time, _ -> new ArrayList<>())
                            .add(first ? name : Phrase.of("retention.oldest", name));
                }
            }
        }
        return kept;
    }

    private Stream<Rule> rules() {
        return Stream.of(
                        new Rule("last", last, time -> time),
                        new Rule("daily", daily, ZonedDateTime::toLocalDate),
                        new Rule(
                                "weekly",
                                weekly,
                                time -> time.toLocalDate().with(DayOfWeek.MONDAY)),
                        new Rule("monthly", monthly, YearMonth::from))
                .filter(rule -> rule.count() != 0);
    }
}
