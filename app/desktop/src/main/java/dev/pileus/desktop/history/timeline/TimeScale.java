package dev.pileus.desktop.history.timeline;

import dev.pileus.model.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// Chooses and formats the tick labels below the time slider, and formats the title of a past
/// moment.
final class TimeScale {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");
    private static final long DAY = Duration.ofDays(1).toMinutes();
    private static final long[] MINUTES = {1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, DAY};

    private final Messages messages;

    TimeScale(Messages messages) {
        this.messages = messages;
    }

    record Tick(Instant at, String text) {}

    /// Returns the ticks of the scale: `from`, and round local times after it. The first tick of
    /// each day includes the day in its label.
    ///
    /// @param most the approximate number of ticks that there is room for
    List<Tick> ticks(Instant from, Instant to, int most) {
        long least = Math.ceilDiv(Duration.between(from, to).toMinutes(), Math.max(1, most));
        long step =
                LongStream.of(MINUTES)
                        .filter(minutes -> minutes >= least)
                        .findFirst()
                        .orElse(Math.ceilDiv(least, DAY) * DAY);
        var start = local(from);
        var ticks = new ArrayList<Tick>(List.of(new Tick(from, dayAndTime(start))));
        var day = start.toLocalDate();
        for (var time = day.atStartOfDay(); ; time = time.plusMinutes(step)) {
            var moment = time.atZone(start.getZone());
            if (!moment.toInstant().isBefore(to)) {
                return ticks;
            }
            if (moment.toInstant().isAfter(from)) {
                var text =
                        moment.toLocalDate().equals(day) ? TIME.format(moment) : dayAndTime(moment);
                ticks.add(
                        new Tick(
                                moment.toInstant(), step < DAY ? text : day(moment.toLocalDate())));
                day = moment.toLocalDate();
            }
        }
    }

    /// Returns a title such as "The map at 13:52:10 today".
    String title(Instant moment) {
        var date = local(moment).toLocalDate();
        return messages.text(
                "timeline.title", messages.moments().secondOf(moment), age(date), date.toString());
    }

    private String dayAndTime(ZonedDateTime moment) {
        return day(moment.toLocalDate()) + " " + TIME.format(moment);
    }

    private String day(LocalDate date) {
        return messages.text("timeline.day", age(date), date.toString());
    }

    /// Returns 0 for today, 1 for yesterday and 2 for any other day.
    private long age(LocalDate date) {
        long days = ChronoUnit.DAYS.between(date, local(messages.moments().now()).toLocalDate());
        return days < 0 ? 2 : Math.min(days, 2);
    }

    private ZonedDateTime local(Instant moment) {
        return moment.atZone(messages.moments().zone());
    }
}
