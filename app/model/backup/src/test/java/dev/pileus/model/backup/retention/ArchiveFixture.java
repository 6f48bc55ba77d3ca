package dev.pileus.model.backup.retention;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Backups of instances that are given as `NAME` or `NAME:GENERATION`. A name that begins with
/// `vol` is a volume, one with `tmp` an ephemeral instance, and `app` attaches the volume `vol`.
public final class ArchiveFixture {
    public static final Instant NOW = Instant.parse("2027-01-05T12:00:00Z");
    public static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    public static final Messages ENGLISH = new Messages(Language.ENGLISH, CLOCK);
    static final String CONTENT = "archive";

    private ArchiveFixture() {}

    public static BackupItem item(String instance) {
        var name = instance.replaceFirst(":.*", "");
        boolean isVolume = name.startsWith("vol");
        var disk = Map.of("type", "disk", "pool", "local", "source", "vol/sub");
        var record =
                Map.of(
                        "project",
                        "default",
                        "name",
                        name,
                        "ephemeral",
                        name.startsWith("tmp"),
                        "config",
                        Map.of("volatile.uuid", instance),
                        "expanded_devices",
                        name.equals("app") ? Map.of("data", disk) : Map.of());
        return new BackupItem(
                isVolume ? BackupItem.Kind.VOLUME : BackupItem.Kind.INSTANCE,
                "default",
                name,
                "local",
                "",
                instance,
                "instances/default/" + name + ".tar.gz",
                CONTENT.length(),
                Sha256.hex(CONTENT.getBytes(UTF_8)),
                false,
                isVolume ? null : Json.mapper().convertValue(record, Instance.class),
                null);
    }

    /// Returns a backup without writing it.
    public static StoredBackup backup(
            Path folder,
            int hoursAgo,
            BackupScope scope,
            boolean complete,
            Collection<String> instances) {
        var lost = new BackupOmission(BackupOmission.Reason.UNREACHABLE, "m2", "");
        return backup(folder, hoursAgo, scope, complete ? List.of() : List.of(lost), instances);
    }

    static StoredBackup backup(
            Path folder,
            int hoursAgo,
            BackupScope scope,
            List<BackupOmission> omissions,
            Collection<String> instances) {
        var at = NOW.minus(Duration.ofHours(hoursAgo));
        var id = at.toString().replaceAll("[-:]", "");
        var manifest =
                new BackupManifest(
                        1,
                        at,
                        at,
                        new BackupManifest.Source("prod", "old", "incus", "7.0", List.of()),
                        scope,
                        instances.stream().map(ArchiveFixture::item).toList(),
                        omissions);
        boolean complete = manifest.isComplete();
        return new StoredBackup(
                id,
                new BackupFolder(folder),
                BackupNames.published(id, manifest),
                complete ? StoredBackup.State.COMPLETE : StoredBackup.State.INCOMPLETE,
                Optional.of(manifest),
                List.of());
    }

    public static StoredBackup write(Path folder, int hoursAgo, String... instances)
            throws IOException {
        return write(backup(folder, hoursAgo, BackupScope.EVERYTHING, true, List.of(instances)));
    }

    public static StoredBackup write(StoredBackup backup) throws IOException {
        Files.createDirectories(Path.of(backup.location()).resolve("instances/default"));
        for (var item : backup.items()) {
            Files.writeString(Path.of(backup.file(item).name()), CONTENT);
        }
        BackupFolder.describe(
                Path.of(backup.location()),
                backup.manifest().orElseThrow(),
                new BackupDefinitions(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
        return backup;
    }

    /// Changes one byte of the first archive, or changes it back.
    public static void flip(StoredBackup backup) throws IOException {
        var file = Path.of(backup.file(backup.items().getFirst()).name());
        var bytes = Files.readAllBytes(file);
        bytes[0] ^= 1;
        Files.write(file, bytes);
    }
}
