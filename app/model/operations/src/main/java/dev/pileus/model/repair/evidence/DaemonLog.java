package dev.pileus.model.repair.evidence;

import dev.pileus.api.Json;
import dev.pileus.model.text.LogFilter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;

/// The end of a daemon's log, oldest line first. A log outlives its causes, so only the lines of
/// the current start count as evidence.
///
/// @param readAt by the clock of the host
public record DaemonLog(List<Entry> entries, Instant readAt) {
    /// How long a message that a daemon repeats describes the present.
    private static final Duration RECENT = Duration.ofSeconds(90);

    /// How long the failure of a daemon that systemd keeps restarting describes the present.
    private static final Duration RESTART = Duration.ofSeconds(20);

    /// How far before its last line a daemon states why it exits.
    private static final Duration LAST_WORDS = Duration.ofSeconds(5);

    public DaemonLog {
        entries = List.copyOf(entries);
    }

    /// One line.
    ///
    /// @param at empty for a line of a log file
    /// @param current whether the line is known to belong to the current start
    public record Entry(Optional<Instant> at, String text, boolean current) {}

    /// Parses the output of `journalctl -o json`. A start that systemd has just made after a
    /// failure continues the one before it.
    static DaemonLog ofJournal(List<String> lines, DaemonUnit unit, Instant now) {
        var entries = new ArrayList<Entry>();
        for (var line : lines) {
            try {
                var fields = Json.mapper().readTree(line);
                var at =
                        Instant.EPOCH.plus(
                                fields.path("__REALTIME_TIMESTAMP").asLong(0), ChronoUnit.MICROS);
                var start = fields.path("_SYSTEMD_INVOCATION_ID").asString("");
                boolean current =
                        (!start.isEmpty() && start.equals(unit.invocation()))
                                || (unit.followsFailure() && at.isAfter(now.minus(RESTART)));
                entries.add(
                        new Entry(
                                Optional.of(at),
                                printable(fields.path("MESSAGE").asString("…"))
                                        .replaceFirst("^time=\"\\S+ ", ""),
                                current));
            } catch (JacksonException cutOff) {
                // A journal that was read only in part has no known end.
                return new DaemonLog(List.of(), now);
            }
        }
        return new DaemonLog(entries, now);
    }

    /// Takes the lines of a file, which does not tell where a start begins.
    static DaemonLog ofFile(List<String> lines, Instant now) {
        return new DaemonLog(
                lines.stream()
                        .map(line -> new Entry(Optional.empty(), printable(line), false))
                        .toList(),
                now);
    }

    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]+", " ").strip();
    }

    /// Returns the newest line of the current start that matches.
    public Optional<Entry> newest(Pattern pattern) {
        return since(Instant.MIN, pattern);
    }

    /// Returns the newest matching line, if the daemon has written it lately.
    public Optional<Entry> recent(Pattern pattern) {
        return since(readAt.minus(RECENT), pattern);
    }

    /// Returns the newest matching line, if nothing has been logged since the seconds around it.
    public Optional<Entry> closing(Pattern pattern) {
        return entries.reversed().stream()
                .findFirst()
                .flatMap(Entry::at)
                .flatMap(end -> since(end.minus(LAST_WORDS), pattern));
    }

    private Optional<Entry> since(Instant begin, Pattern pattern) {
        return entries.reversed().stream()
                .filter(entry -> entry.current && entry.at.filter(begin::isBefore).isPresent())
                .filter(entry -> pattern.matcher(entry.text).find())
                .findFirst();
    }

    /// Returns the last lines, of whichever start, without their secrets.
    public List<Entry> last(int count) {
        // The line before them can announce a secret.
        var tail = entries.subList(Math.max(0, entries.size() - count - 1), entries.size());
        var texts = LogFilter.lines(tail.stream().map(Entry::text).toList());
        return IntStream.range(Math.max(0, tail.size() - count), tail.size())
                .mapToObj(index ->
                        new Entry(tail.get(index).at, texts.get(index), tail.get(index).current))
                .toList();
    }
}
