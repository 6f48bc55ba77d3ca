package dev.pileus.model.backup.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupScope;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Builds a tarball from arbitrary entries, and a backup that holds it. A name is relative to the
/// live files, unless it begins with `//`.
public final class ArchivedTree {
    public static final String ID = "20261229T020000Z";
    public static final Instant MODIFIED = Instant.ofEpochSecond(1_700_000_000);

    private final ByteArrayOutputStream tar = new ByteArrayOutputStream();
    private final boolean isVolume;
    private final Map<String, ?> record;
    private int mode = 0755;
    private long owner;

    private ArchivedTree(boolean isVolume, Map<String, ?> record) {
        this.isVolume = isVolume;
        this.record = record;
    }

    /// Begins the instance `default/web`, with these fields in the server's record.
    public static ArchivedTree instance(Map<String, ?> record) {
        return new ArchivedTree(false, record);
    }

    /// Begins the volume `default/local/data`.
    public static ArchivedTree volume(Map<String, ?> record) {
        return new ArchivedTree(true, record);
    }

    /// Sets the mode, and the user and group, of the following entries.
    public ArchivedTree with(int newMode, long newOwner) {
        mode = newMode;
        owner = newOwner;
        return this;
    }

    public ArchivedTree file(String name, String content) {
        return entry(name, '0', "", content);
    }

    public ArchivedTree folder(String name) {
        return entry(name, '5', "", "");
    }

    public ArchivedTree link(String name, String target) {
        return entry(name, '2', target, "");
    }

    public ArchivedTree hardLink(String name, String target) {
        return entry(name, '1', full(target), "");
    }

    public ArchivedTree device(String name) {
        return entry(name, '3', "", "");
    }

    private String full(String name) {
        var root = isVolume ? "backup/volume/" : "backup/container/rootfs/";
        return name.startsWith("//") ? name.substring(2) : root + name;
    }

    private ArchivedTree entry(String name, char type, String target, String content) {
        var records = pax("path", full(name)) + (target.isEmpty() ? "" : pax("linkpath", target));
        block('x', records.getBytes(ISO_8859_1));
        block(type, content.getBytes(UTF_8));
        return this;
    }

    private static String pax(String key, String value) {
        var rest = " " + key + "=" + new String(IndexNode.bytes(value), ISO_8859_1) + "\n";
        return "%06d".formatted(rest.length() + 6) + rest;
    }

    private void block(char type, byte[] content) {
        var before =
                "x"
                        + "\0".repeat(99)
                        + "%07o\0%07o\0%07o\0%011o\0%011o\0"
                                .formatted(
                                        mode,
                                        owner,
                                        owner,
                                        content.length,
                                        MODIFIED.getEpochSecond());
        var after = type + "\0".repeat(100) + "ustar\00000" + "\0".repeat(247);
        int sum = (before + " ".repeat(8) + after).chars().sum();
        tar.writeBytes((before + "%06o\0 ".formatted(sum) + after).getBytes(ISO_8859_1));
        tar.writeBytes(content);
        tar.writeBytes(new byte[Math.floorMod(-content.length, 512)]);
    }

    /// Writes the backup [#ID] into a folder.
    public ItemArchive write(Path folder) throws IOException {
        tar.writeBytes(new byte[1024]);
        return write(folder, tar.toByteArray());
    }

    /// Works as [#write(Path)], with another archive.
    public ItemArchive write(Path folder, byte[] archive) throws IOException {
        var item =
                new BackupItem(
                        isVolume ? BackupItem.Kind.VOLUME : BackupItem.Kind.INSTANCE,
                        "default",
                        isVolume ? "data" : "web",
                        "local",
                        "",
                        "",
                        "archive.tar",
                        archive.length,
                        Sha256.hex(archive),
                        true,
                        isVolume ? null : Json.mapper().convertValue(record, Instance.class),
                        isVolume ? Json.mapper().convertValue(record, StorageVolume.class) : null);
        var at = Instant.parse("2026-12-29T02:00:00Z");
        var cluster = new BackupManifest.Source("prod", "old", "incus", "7.0", List.of());
        var manifest =
                new BackupManifest(
                        1, at, at, cluster, BackupScope.EVERYTHING, List.of(item), List.of());
        var none =
                new BackupDefinitions(
                        List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        Files.createDirectories(folder.resolve(ID));
        Files.write(file(folder), archive);
        BackupFolder.describe(folder.resolve(ID), manifest, none);
        return new ItemArchive(new BackupFolder(folder).read(ID), item);
    }

    /// Returns the archive in a folder of backups.
    public static Path file(Path folder) {
        return folder.resolve(ID).resolve("archive.tar");
    }

    /// Replaces a text in that archive, as a failing disk would.
    public static void damage(Path folder, String text, String with) throws IOException {
        Files.writeString(
                file(folder),
                Files.readString(file(folder), ISO_8859_1).replace(text, with),
                ISO_8859_1);
    }
}
