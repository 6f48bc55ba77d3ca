package dev.pileus.model.backup.internal;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/// How the data of an archive was read.
///
/// @param pauseMillis how long the backup paused or stopped the instances; 0 if it did not
public record Capture(Method method, long pauseMillis) {
    private static final int NAMED = 10;

    /// The state of the data while it was read.
    public enum Method {
        /// No running instance used it.
        STOPPED,
        /// One atomic snapshot holds all that the instance writes to.
        SNAPSHOT,
        /// The snapshots of the root and its volumes were taken during one pause.
        PAUSED,
        /// The snapshot is atomic, but those of the instance's other disks show other moments.
        SEPARATE,
        /// Read while running: the files may be of different moments.
        RUNNING;

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Capture {
        Objects.requireNonNull(method, "method");
    }

    public static Capture of(Method method) {
        return new Capture(method, 0);
    }

    /// Returns whether the archive, with those of the instance's other disks, shows one moment.
    public boolean isOneMoment() {
        return method != Method.SEPARATE && method != Method.RUNNING;
    }

    /// Returns a few words for a table.
    public Phrase words() {
        return pauseMillis > 0
                ? Phrase.of("backup.capture." + method.id() + ".for", pauseMillis / 1000.0)
                : Phrase.of("backup.capture." + method.id());
    }

    /// Returns the cautions, each with its remedy, for the archives that do not show one moment.
    public static List<Remark> remarks(List<BackupItem> items) {
        return Stream.of(Method.RUNNING, Method.SEPARATE)
                .flatMap(method -> remark(method, items))
                .toList();
    }

    private static Stream<Remark> remark(Method method, List<BackupItem> items) {
        var labels =
                items.stream()
                        .filter(item -> item.capture().method() == method)
                        .map(BackupItem::label)
                        .toList();
        return labels.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of(
                                        "backup.capture." + method.id() + ".caution",
                                        Phrase.firstOf(labels, NAMED, ", ")),
                                Phrase.of("backup.capture.remedy")));
    }
}
