package dev.pileus.model.backup.store;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Collection;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The names of backups in any store: `ID`, `ID-incomplete`, `ID-thinned`, `ID-thinned-N` and
/// `ID.partial`. An ID is the start of a run in UTC.
public final class BackupNames {
    public static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT)
                    .withZone(ZoneOffset.UTC);
    public static final String PARTIAL = ".partial";
    private static final String THINNED = "-thinned";
    private static final Pattern NAME =
            Pattern.compile("(\\d{8}T\\d{6}Z)(-incomplete|-thinned(?:-\\d+)?|\\.partial)?");

    private BackupNames() {}

    /// Returns the ID in the name of a backup; an empty text for any other name.
    public static String idOf(String name) {
        var parts = NAME.matcher(name);
        return parts.matches() && isTime(parts.group(1)) ? parts.group(1) : "";
    }

    private static boolean isTime(String id) {
        try {
            var _ = ID.parse(id);
            return true;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /// Returns the ID for a run that begins `now`. It follows every taken ID, except those that a
    /// wrong clock has dated: in a gap that a deletion has left, the run would not be the latest.
    public static String nextId(Instant now, Collection<String> taken) {
        var earliest =
                taken.stream()
                        .map(BackupNames::idOf)
                        .filter(id -> !id.isEmpty())
                        .map(id -> ID.parse(id, Instant::from))
                        .filter(time -> time.isAfter(now) && !StoredBackup.isFuture(time, now))
                        .max(Instant::compareTo)
                        .orElse(now);
        return freeId(earliest, taken);
    }

    /// Returns the first ID from `now` with which no taken name begins.
    public static String freeId(Instant now, Collection<String> taken) {
        return Stream.iterate(now, time -> time.plusSeconds(1))
                .map(ID::format)
                .filter(id -> taken.stream().noneMatch(name -> name.startsWith(id)))
                .findFirst()
                .orElseThrow();
    }

    public static String published(String id, BackupManifest manifest) {
        return manifest.isComplete() ? id : id + "-incomplete";
    }

    /// Returns the first free name for what remains of a backup. Earlier releases ignore these.
    public static String thinned(String id, Predicate<String> isTaken) {
        var name = id + THINNED;
        for (int number = 2; isTaken.test(name); number++) {
            name = id + THINNED + "-" + number;
        }
        return name;
    }

    static boolean isWhole(String name) {
        return !name.endsWith(PARTIAL) && !name.contains(THINNED);
    }
}
