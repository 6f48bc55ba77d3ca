package dev.pileus.model.backup.job;

import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// One attempt to take a backup, or a scheduled test of one.
///
/// @param number counts a cluster's runs, and so orders them whatever the clock did
/// @param scheduled whether the operating system's schedule started it
/// @param schedule the name of that schedule
/// @param backup the name of the backup within the folder; empty if there is none
/// @param problem what went wrong, by language code; after a complete run, with the retention
/// @param added the new bytes in the store, which restic 0.14 counts before compression; 0 if
///   unknown
public record RecordedRun(
        long number,
        Instant startedAt,
        String folder,
        BackupScope scope,
        boolean scheduled,
        String schedule,
        Result result,
        String backup,
        Map<String, String> problem,
        long added) {
    /// How a run has ended.
    public enum Result {
        RUNNING,
        COMPLETE,
        INCOMPLETE,
        FAILED,
        /// Its process ended without recording a result.
        KILLED;

        public Phrase words() {
            return Phrase.of("backupjob.result." + name().toLowerCase(Locale.ROOT));
        }
    }

    public RecordedRun {
        Stream.of(startedAt, folder, scope, result, backup).forEach(Objects::requireNonNull);
        schedule = Objects.requireNonNullElse(schedule, BackupSetup.DEFAULT);
        problem = Map.copyOf(problem);
    }

    /// Returns what went wrong; an empty text if nothing did.
    public Phrase reason() {
        return result == Result.KILLED
                ? Phrase.of("backupjob.killed")
                : new Translated(problem).phrase();
    }

    /// Returns whether the run was asked for at least everything in a scope.
    public boolean covers(BackupScope wanted) {
        return covers(scope.projects(), wanted.projects())
                && covers(scope.selectors(), wanted.selectors());
    }

    private static boolean covers(List<String> own, List<String> wanted) {
        return own.isEmpty() || (!wanted.isEmpty() && own.containsAll(wanted));
    }

    RecordedRun numbered(long other) {
        return new RecordedRun(
                other, startedAt, folder, scope, scheduled, schedule, result, backup, problem,
                added);
    }

    RecordedRun withoutBackup() {
        return new RecordedRun(
                number, startedAt, folder, scope, scheduled, schedule, result, "", problem, added);
    }

    RecordedRun adding(long bytes) {
        return new RecordedRun(
                number, startedAt, folder, scope, scheduled, schedule, result, backup, problem,
                bytes);
    }

    boolean isOf(BackupSetup setup) {
        return scheduled && schedule.equals(setup.name());
    }

    RecordedRun ended(Result how, String written, Optional<Phrase> why) {
        var texts = new HashMap<String, String>();
        for (var language : Language.values()) {
            why.ifPresent(text ->
                    texts.put(
                            language.code(),
                            new Messages(language, Clock.fixed(startedAt, ZoneId.systemDefault()))
                                    .text(text)));
        }
        return new RecordedRun(
                number, startedAt, folder, scope, scheduled, schedule, how, written, texts, added);
    }

    /// A function with value equality, so that an unchanged finding is not drawn again.
    private record Translated(Map<String, String> texts) implements Function<Messages, String> {
        Phrase phrase() {
            return new Phrase.Told(this);
        }

        @Override
        public String apply(Messages messages) {
            return texts.getOrDefault(messages.language().code(), "");
        }
    }
}
