package dev.pileus.model.internal.backup.store;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// How the data of an archive was read.
///
/// @param pauseMillis how long the backup paused or stopped the instances; 0 if it did not
/// @param mayLackAttributes whether extended attributes that its snapshot lacks were not all found
public record Capture(Method method, long pauseMillis, boolean mayLackAttributes) {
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

    public Capture(Method method, long pauseMillis) {
        this(method, pauseMillis, false);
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

    /// Returns the cautions, each with its remedy, for the archives that do not show one moment or
    /// may lack attributes.
    public static List<Remark> remarks(List<BackupItem> items) {
        return Stream.of(
                        remark(
                                items,
                                one -> one.method == Method.RUNNING,
                                "backup.capture.running.caution",
                                "backup.capture.remedy"),
                        remark(
                                items,
                                one -> one.method == Method.SEPARATE,
                                "backup.capture.separate.caution",
                                "backup.capture.remedy"),
                        remark(
                                items,
                                Capture::mayLackAttributes,
                                "backup.capture.attributes",
                                "backup.capture.attributes.remedy"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Remark> remark(
            List<BackupItem> items, Predicate<Capture> concerned, String key, String remedy) {
        var labels =
                items.stream()
                        .filter(item -> concerned.test(item.capture()))
                        .map(BackupItem::label)
                        .toList();
        var headline = Phrase.of(key, ItemTitles.of(labels, NAMED));
        return labels.isEmpty()
                ? Optional.empty()
                : Optional.of(new Remark(Tone.CAUTION, headline, Phrase.of(remedy)));
    }
}
