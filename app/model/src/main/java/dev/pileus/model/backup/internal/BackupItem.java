package dev.pileus.model.backup.internal;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.internal.FileNames;
import dev.pileus.model.change.internal.DataIdentity;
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
/// @param instance the server's record, if the kind is `INSTANCE`
/// @param volume the server's record, if the kind is `VOLUME`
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
        @Nullable Instance instance,
        @Nullable StorageVolume volume) {
    /// What an archive holds.
    public enum Kind {
        @JsonProperty("instance")
        INSTANCE,
        @JsonProperty("volume")
        VOLUME
    }

    public BackupItem {
        Stream.of(kind, project, name, pool, member, uuid, sha256).forEach(Objects::requireNonNull);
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
                DataIdentity.Kind.valueOf(kind.name()), label(), origin.orElse(uuid));
    }

    /// Returns `PROJECT/NAME` for an instance, and `PROJECT/POOL/NAME@MEMBER` for a volume.
    public String label() {
        return label(kind, project, pool, name, member);
    }

    static String label(Kind kind, String project, String pool, String name, String member) {
        return kind == Kind.INSTANCE
                ? project + "/" + name
                : project + "/" + pool + "/" + name + (member.isEmpty() ? "" : "@" + member);
    }
}
