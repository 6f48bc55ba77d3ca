package dev.pileus.model.text;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/// Formats dates, times of day and durations for display, in the time zone of the clock.
public final class Moments {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter DATE_AND_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    private final Messages messages;
    private final Clock clock;

    Moments(Messages messages, Clock clock) {
        this.messages = messages;
        this.clock = clock;
    }

    public Instant now() {
        return clock.instant();
    }

    public ZoneId zone() {
        return clock.getZone();
    }

    /// Formats as `15:41`, or as `2026-11-18 15:41` if the date is not today, in every language.
    public String at(Instant moment) {
        if (messages.isSymbolic()) {
            return "*";
        }
        var local = local(moment);
        boolean today = local.toLocalDate().equals(local(now()).toLocalDate());
        return (today ? TIME : DATE_AND_TIME).format(local);
    }

    /// Formats as `15:41:30`, for lists in which seconds matter for the order.
    public String secondOf(Instant moment) {
        return DateTimeFormatter.ofPattern("HH:mm:ss").format(local(moment));
    }

    /// Formats as `2027-02-15`, in every language.
    public String date(Instant moment) {
        return DateTimeFormatter.ISO_LOCAL_DATE.format(local(moment));
    }

    /// Formats as `2026-11-20 15:41`, in every language.
    public String full(Instant moment) {
        return DATE_AND_TIME.format(local(moment));
    }

    /// Formats a duration in the largest unit that it holds at least twice (`41 days`, `12 s`).
    /// Between one and ten hours it shows hours and any remaining minutes (`2 h 41 min`).
    public String duration(Duration duration) {
        if (duration.toDays() > 1) {
            return messages.text("time.days", duration.toDays());
        }
        if (duration.toHours() > 0 && duration.toHours() < 10 && duration.toMinutesPart() > 0) {
            return messages.text(
                    "time.hoursAndMinutes", duration.toHours(), duration.toMinutesPart());
        }
        if (duration.toHours() > 1) {
            return messages.text("time.hours", duration.toHours());
        }
        if (duration.toMinutes() > 1) {
            return messages.text("time.minutes", duration.toMinutes());
        }
        return messages.text("time.seconds", Math.max(0, duration.toSeconds()));
    }

    private ZonedDateTime local(Instant moment) {
        return moment.atZone(clock.getZone());
    }
}
