package dev.pileus.domain.options;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The value of `snapshots.pattern`: a name with at most one `%d` for a counter, and with the tags
/// `{{ creation_date|date:'LAYOUT' }}`, `{{ creation_date.Format('LAYOUT') }}` and `{{
/// creation_date.Unix }}`. A layout shows Go's reference time, as in `2006-01-02_15-04-05`.
public final class SnapshotPattern {
    private static final String COUNTER = "%d";
    private static final int LONGEST = 200;
    private static final Pattern TAG =
            Pattern.compile(
                    "\\{\\{\\s*creation_date(?:\\.Unix|(?:\\s*\\|\\s*(?:date|time):|\\.Format\\()\\s*(['\"])(.*?)\\1\\)?)\\s*}}");

    /// Go's layout elements with Java's pattern letters, longest first where one begins another.
    private static final List<Map.Entry<String, String>> ELEMENTS =
            Stream.of(
                            "January MMMM",
                            "Jan MMM",
                            "Monday EEEE",
                            "Mon EEE",
                            "MST z",
                            "2006 yyyy",
                            "002 DDD",
                            "-0700 xx",
                            "PM a",
                            "15 HH",
                            "01 MM",
                            "02 dd",
                            "03 hh",
                            "04 mm",
                            "05 ss",
                            "06 yy",
                            "1 M",
                            "2 d",
                            "3 h",
                            "4 m",
                            "5 s")
                    .map(pair -> pair.split(" ", 2))
                    .map(pair -> Map.entry(pair[0], pair[1]))
                    .toList();

    private static final Pattern ELEMENT =
            Pattern.compile(
                    ELEMENTS.stream().map(Map.Entry::getKey).collect(Collectors.joining("|")));
    private static final Map<String, String> LETTERS =
            ELEMENTS.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    private SnapshotPattern() {}

    /// Returns the error message for an invalid `snapshots.pattern`; empty if it is valid. Checks
    /// an example name, so that scheduled snapshots do not fail later on an invalid name.
    public static Optional<String> complaint(String pattern) {
        if (pattern.length() > LONGEST) {
            return Optional.of(
                    "The snapshot pattern is longer than %d characters".formatted(LONGEST));
        }
        var example = render(pattern, Instant.EPOCH.atZone(ZoneOffset.UTC));
        if (example.contains("{")) {
            return Optional.of(
                    "Of templates in a snapshot pattern, this server supports {{ creation_date|date:'2006-01-02_15-04-05' }} with any layout, and {{ creation_date.Unix }}");
        }
        if (example.indexOf(COUNTER) != example.lastIndexOf(COUNTER)) {
            return Optional.of("Snapshot pattern may contain '%d' only once");
        }
        return example.matches("(?s)\\..*|.*[/\\s].*")
                ? Optional.of(
                        "The snapshot pattern gives the invalid name \"%s\"".formatted(example))
                : Optional.empty();
    }

    /// Returns the name for a new snapshot. The counter goes on after the highest one in use, so
    /// that names stay in order when old snapshots expire; a taken name without a counter gets one.
    ///
    /// @param pattern empty for `snap%d`
    public static String name(String pattern, ZonedDateTime now, Collection<String> taken) {
        var name = pattern.isEmpty() ? "snap" + COUNTER : render(pattern, now);
        if (!name.contains(COUNTER) && !taken.contains(name)) {
            return name;
        }
        var around = (name.contains(COUNTER) ? name : name + "-" + COUNTER).split(COUNTER, 2);
        var numbered =
                Pattern.compile(
                        Pattern.quote(around[0]) + "(\\d{1,18})" + Pattern.quote(around[1]));
        var highest =
                taken.stream()
                        .map(numbered::matcher)
                        .filter(Matcher::matches)
                        .mapToLong(match -> Long.parseLong(match.group(1)))
                        .max();
        return around[0] + (highest.orElse(-1) + 1) + around[1];
    }

    private static String render(String pattern, ZonedDateTime now) {
        return TAG.matcher(pattern)
                .replaceAll(tag ->
                        Matcher.quoteReplacement(
                                tag.group(2) == null
                                        ? Long.toString(now.toEpochSecond())
                                        : format(tag.group(2), now)));
    }

    private static String format(String layout, ZonedDateTime now) {
        return ELEMENT.matcher(layout)
                .replaceAll(element ->
                        DateTimeFormatter.ofPattern(LETTERS.get(element.group()), Locale.ENGLISH)
                                .format(now));
    }
}
