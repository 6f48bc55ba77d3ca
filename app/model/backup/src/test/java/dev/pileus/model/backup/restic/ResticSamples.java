package dev.pileus.model.backup.restic;

import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDraft;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoredBackup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/// Writes small backups into a store.
final class ResticSamples {
    static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");
    static final BackupManifest.Source PROD = cluster("prod");

    private ResticSamples() {}

    static BackupManifest.Source cluster(String name) {
        return new BackupManifest.Source(
                name, Sha256.hex(name.getBytes(StandardCharsets.UTF_8)), "incus", "7.0", List.of());
    }

    /// Returns several chunks of restic, which are the same on each call.
    static byte[] content() {
        var bytes = new byte[3 << 20];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    static String file(String instance) {
        return "instances/default/" + instance + ".tar";
    }

    static StoredBackup write(BackupStore store, Instant now) throws IOException {
        try (var _ = store.lock();
                var draft = store.begin(now, PROD)) {
            return publish(draft, List.of(add(draft, "web")));
        }
    }

    static BackupItem add(BackupDraft draft, String name) throws IOException {
        try (var output = draft.create(file(name))) {
            output.write(content());
            return new BackupItem(
                    BackupItem.Kind.INSTANCE,
                    "default",
                    name,
                    "local",
                    "",
                    name,
                    file(name),
                    output.commit(),
                    Sha256.hex(content()),
                    false,
                    null,
                    null);
        }
    }

    static StoredBackup publish(BackupDraft draft, List<BackupItem> items) throws IOException {
        return draft.publish(
                new BackupManifest(1, NOW, NOW, PROD, BackupScope.EVERYTHING, items, List.of()),
                new BackupDefinitions(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
    }
}
