package dev.pileus.api;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Body of `POST …/backups` of an instance or a custom volume.
///
/// @param name empty to let the server generate one
/// @param expiresAt [InstanceSnapshot#NEVER] if the backup does not expire
/// @param containerOnly the earlier name of `instanceOnly`
/// @param optimizedStorage whether to use the storage driver's own format, where the server has one
/// @param allowInconsistent whether the Pileus engine reads files while they change, as Incus and
///   LXD always do, instead of freezing their writers
/// @param compressionAlgorithm such as `zstd` or `none`; empty for the server's default
/// @param target the S3 bucket to which Incus uploads the archive; null to keep it on the server
public record NewBackup(
        String name,
        Instant expiresAt,
        boolean instanceOnly,
        boolean containerOnly,
        boolean volumeOnly,
        boolean optimizedStorage,
        boolean allowInconsistent,
        String compressionAlgorithm,
        @Nullable Map<String, String> target) {
    public NewBackup {
        name = Absent.text(name);
        expiresAt = expiresAt == null ? InstanceSnapshot.NEVER : expiresAt;
        compressionAlgorithm = Absent.text(compressionAlgorithm);
        target = target == null ? null : Absent.map(target);
    }

    /// Returns whether the archive omits the snapshots.
    public boolean withoutSnapshots() {
        return instanceOnly || containerOnly || volumeOnly;
    }

    /// Describes the backup request without its S3 target, which holds a secret key.
    @Override
    public String toString() {
        return "NewBackup[" + name + "]";
    }
}
