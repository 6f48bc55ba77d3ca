package dev.pileus.model.backup.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// How the data of an archive was read.
///
/// @param pauseMillis how long the backup paused or stopped the instances; 0 if it did not
/// @param mayLackAttributes whether extended attributes that its snapshot lacks were not all found
/// @param fault absent if it shows one moment, or if the user has chosen never to interrupt
public record Capture(
        Method method,
        long pauseMillis,
        boolean mayLackAttributes,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<CaptureFault> fault) {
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
        RUNNING,
        /// A bucket, which has no snapshots. Each object is whole, and S3 promises a reader no
        /// more.
        OBJECTS;

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Capture {
        Objects.requireNonNull(method, "method");
    }

    public static Capture of(Method method) {
        return new Capture(method, 0, false, Optional.empty());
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
        var remarks = new ArrayList<>(faults(items));
        var tolerated = items.stream().filter(item -> item.capture().fault.isEmpty()).toList();
        for (var method : List.of(Method.RUNNING, Method.SEPARATE)) {
            remark(
                            tolerated.stream().filter(item -> item.capture().method == method),
                            caution(method),
                            Phrase.of("backup.capture.remedy"))
                    .ifPresent(remarks::add);
        }
        remark(
                        items.stream().filter(item -> item.capture().mayLackAttributes),
                        "backup.capture.attributes",
                        Phrase.of("backup.capture.attributes.remedy"))
                .ifPresent(remarks::add);
        return remarks;
    }

    /// Returns those of the [#remarks] that make a backup incomplete, one for each cause. Each
    /// names the largest need.
    public static List<Remark> faults(List<BackupItem> items) {
        var alike = new LinkedHashMap<List<Object>, List<BackupItem>>();
        for (var item : items) {
            item.capture()
                    .fault
                    .ifPresent(fault ->
                            alike.computeIfAbsent(
                                            List.of(
                                                    item.capture().method,
                                                    fault.cause(),
                                                    fault.detail()),
                                            _ -> new ArrayList<>())
                                    .add(item));
        }
        var remarks = new ArrayList<Remark>();
        for (var some : alike.values()) {
            var largest =
                    some.stream()
                            .flatMap(item -> item.capture().fault.stream())
                            .max(Comparator.comparingLong(CaptureFault::needed))
                            .orElseThrow();
            remark(some.stream(), caution(some.getFirst().capture().method), largest.words())
                    .ifPresent(remarks::add);
        }
        return remarks;
    }

    private static String caution(Method method) {
        return method == Method.SEPARATE
                ? "backup.capture.separate.caution"
                : "backup.capture.running.caution";
    }

    private static Optional<Remark> remark(Stream<BackupItem> items, String key, Phrase remedy) {
        var labels = items.map(BackupItem::label).toList();
        var headline = Phrase.of(key, ItemTitles.of(labels, NAMED));
        return labels.isEmpty()
                ? Optional.empty()
                : Optional.of(new Remark(Tone.CAUTION, headline, remedy));
    }
}
