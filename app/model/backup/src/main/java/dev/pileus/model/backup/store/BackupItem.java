package dev.pileus.model.backup.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.FileNames;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.text.Phrase;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One archive of a backup.
///
/// @param project for a volume, the project that stores it
/// @param pool for an instance, that of its root disk
/// @param member empty on a standalone server, and for a volume of a shared pool
/// @param uuid `volatile.uuid`; empty if the server sets none
/// @param file relative to the backup's folder, with `/`; see [StoredBackup#file]
/// @param running whether the instance, or one that uses the volume, was running
/// @param capture derived from `running` if a manifest lacks it
/// @param unpackedBytes the size of the uncompressed archive; 0 if unknown
/// @param instance the server's record, if the kind is `INSTANCE`
/// @param volume the server's record, if the kind is `VOLUME` or `BUCKET`
public record BackupItem(
        Kind kind,
        String project,
        String name,
        String pool,
        String member,
        String uuid,
        String file,
        long bytes,
        String sha256,
        boolean running,
        Capture capture,
        long unpackedBytes,
        @Nullable Instance instance,
        @Nullable StorageVolume volume) {
    static final String VOLUME_TITLE = "backup.volume.title";

    /// What an archive holds.
    public enum Kind {
        @JsonProperty("instance")
        INSTANCE,
        @JsonProperty("volume")
        VOLUME,
        @JsonProperty("bucket")
        BUCKET
    }

    public BackupItem {
        Stream.of(kind, project, name, pool, member, uuid, sha256).forEach(Objects::requireNonNull);
        requireWithinBackup(file);
        capture = Objects.requireNonNullElse(capture, unprepared(running));
    }

    /// Creates the item of an archive that was exported without a snapshot.
    public BackupItem(
            Kind kind,
            String project,
            String name,
            String pool,
            String member,
            String uuid,
            String file,
            long bytes,
            String sha256,
            boolean running,
            @Nullable Instance instance,
            @Nullable StorageVolume volume) {
        this(
                kind,
                project,
                name,
                pool,
                member,
                uuid,
                file,
                bytes,
                sha256,
                running,
                unprepared(running),
                0,
                instance,
                volume);
    }

    private static Capture unprepared(boolean running) {
        return Capture.of(running ? Capture.Method.RUNNING : Capture.Method.STOPPED);
    }

    /// Returns this item with what its export has found.
    public BackupItem read(Capture how, long unpacked) {
        return new BackupItem(
                kind, project, name, pool, member, uuid, file, bytes, sha256, running, how,
                unpacked, instance, volume);
    }

    public static void requireWithinBackup(String file) {
        if (!Arrays.stream(file.split("/", -1))
                .allMatch(part -> FileNames.portable(part).equals(part))) {
            throw new IllegalArgumentException("Not a path within a backup: " + file);
        }
    }

    /// Returns what the archive is a copy of.
    public DataIdentity identity() {
        var origin =
                Optional.ofNullable(instance)
                        .map(DataIdentity::of)
                        .or(() ->
                                Optional.ofNullable(volume).map(one -> DataIdentity.of(pool, one)))
                        .map(DataIdentity::origin);
        return new DataIdentity(
                kind == Kind.INSTANCE ? DataIdentity.Kind.INSTANCE : DataIdentity.Kind.VOLUME,
                label(),
                origin.orElse(uuid));
    }

    /// Returns `PROJECT/NAME` for an instance, `PROJECT/POOL/NAME@MEMBER` for a volume, and
    /// `PROJECT/POOL/buckets/NAME@MEMBER` for a bucket.
    public String label() {
        return label(kind, project, pool, name, member);
    }

    /// Returns the label of an instance, and describes a volume or bucket in words.
    public Phrase title() {
        return title(kind, project, pool, name, member);
    }

    public static Phrase title(Kind kind, String project, String pool, String name, String member) {
        return kind == Kind.INSTANCE
                ? Phrase.verbatim(label(kind, project, pool, name, member))
                : Phrase.of(
                        kind == Kind.BUCKET ? "backup.bucket.title" : VOLUME_TITLE,
                        project + "/" + name,
                        pool,
                        member.isEmpty() ? 0 : 1,
                        member);
    }

    public static String label(Kind kind, String project, String pool, String name, String member) {
        var place = member.isEmpty() ? "" : "@" + member;
        return switch (kind) {
            case INSTANCE -> project + "/" + name;
            case VOLUME -> project + "/" + pool + "/" + name + place;
            case BUCKET -> project + "/" + pool + "/buckets/" + name + place;
        };
    }
}
