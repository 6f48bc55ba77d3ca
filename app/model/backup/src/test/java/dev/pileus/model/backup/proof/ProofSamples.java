package dev.pileus.model.backup.proof;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.forecast.Guest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds backups without files, of the pool `local`.
final class ProofSamples {
    private ProofSamples() {}

    static BackupItem instance(Guest guest) {
        var one = guest.instance();
        return new BackupItem(
                BackupItem.Kind.INSTANCE,
                one.project(),
                one.name(),
                "local",
                one.location(),
                "",
                one.name(),
                1,
                one.name(),
                true,
                one,
                null);
    }

    static BackupItem volume(String name, String member) {
        var one =
                new StorageVolume(
                        Map.of(),
                        "",
                        name,
                        "custom",
                        List.of(),
                        member,
                        "filesystem",
                        "default",
                        Instant.EPOCH);
        return new BackupItem(
                BackupItem.Kind.VOLUME,
                "default",
                name,
                "local",
                member,
                "",
                name,
                1,
                name,
                false,
                null,
                one);
    }

    static StoredBackup backup(Instant time, List<BackupOmission> omissions, BackupItem... items) {
        var source = new BackupManifest.Source("tokyo", "c0ffee", "incus", "7.0", List.of("m1"));
        var manifest =
                new BackupManifest(
                        1, time, time, source, BackupScope.EVERYTHING, List.of(items), omissions);
        return new StoredBackup(
                "ID",
                new BackupFolder(Path.of("unused")),
                "ID",
                StoredBackup.State.COMPLETE,
                Optional.of(manifest),
                List.of());
    }
}
