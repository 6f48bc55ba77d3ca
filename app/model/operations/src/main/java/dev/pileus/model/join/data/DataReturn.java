package dev.pileus.model.join.data;

import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where an instance or volume comes back from after a join.
///
/// @param archive null unless it comes from a backup
/// @param starts whether it is an instance that ran, and has all of its volumes again
/// @param mayBeEmpty whether it is a volume on a disk that an earlier attempt has created empty
public record DataReturn(
        DataItem item,
        Origin origin,
        @Nullable Archive archive,
        boolean starts,
        boolean mayBeEmpty) {

    /// The places, the worst first.
    public enum Origin {
        NOWHERE,
        BACKUP,
        DISK,
        SHARED
    }

    /// The copy of an item in a backup.
    ///
    /// @param pool the item's pool at that time
    /// @param member its member at that time
    public record Archive(
            BackupLocation backup, Instant takenAt, String pool, String member, String sha256) {}

    public DataReturn {
        Stream.of(item, origin).forEach(Objects::requireNonNull);
    }

    public Tone tone() {
        return switch (origin) {
            case NOWHERE -> Tone.DANGER;
            case BACKUP -> Tone.CAUTION;
            case DISK, SHARED ->
                    mayBeEmpty || item.type() == DataItem.Type.BUCKET ? Tone.CAUTION : Tone.OK;
        };
    }

    /// Returns the place in words, such as "the old disk, pool data".
    public Phrase source() {
        return Phrase.of(
                "joining.from." + origin,
                archive == null ? item.pool() : new Phrase.FullMoment(archive.takenAt()));
    }

    /// Returns what is lost in words, such as "nothing".
    public Phrase loss() {
        return Phrase.of(
                switch (origin) {
                    case NOWHERE -> "joining.loss.all";
                    case BACKUP -> "joining.loss.changes";
                    case DISK, SHARED -> mayBeEmpty ? "joining.loss.ifEmpty" : lossOfRecord();
                });
    }

    private String lossOfRecord() {
        return item.type() == DataItem.Type.BUCKET
                ? "joining.loss.bucketKeys"
                : "joining.loss.none";
    }

    /// Returns whether it must not be used, since none of its files may be left.
    public boolean mayLackAllData() {
        return origin == Origin.NOWHERE || mayBeEmpty;
    }

    /// Returns whether any of its files are lost.
    public boolean losesData() {
        return origin == Origin.NOWHERE || origin == Origin.BACKUP;
    }

    /// Sums up what comes back, in the colour of the worst loss.
    public static Remark summary(List<DataReturn> all) {
        long lost = all.stream().filter(DataReturn::mayLackAllData).count();
        long restored = all.stream().filter(data -> data.origin == Origin.BACKUP).count();
        var sentences = new ArrayList<Phrase>();
        sentences.add(
                all.isEmpty()
                        ? Phrase.of("joining.data.none")
                        : Phrase.of("joining.data.kept", all.size() - lost - restored, all.size()));
        if (restored > 0) {
            sentences.add(Phrase.of("joining.data.restored", restored));
        }
        if (lost > 0) {
            sentences.add(Phrase.of("joining.data.lost", lost));
        }
        var tone = restored > 0 ? Tone.CAUTION : Tone.OK;
        return new Remark(lost > 0 ? Tone.DANGER : tone, new Phrase.Joined(" ", sentences));
    }
}
