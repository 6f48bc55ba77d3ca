package dev.pileus.model.backup.store;

import dev.pileus.api.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The content of `manifest.json`: what a backup holds, and what it lacks.
///
/// @param version of the format
public record BackupManifest(
        int version,
        Instant startedAt,
        Instant finishedAt,
        Source cluster,
        BackupScope scope,
        List<BackupItem> items,
        List<BackupOmission> omissions,
        List<BackupAttachment> attachments) {
    /// The newest format.
    public static final int VERSION = 3;

    public static final String FILE = "manifest.json";

    public BackupManifest {
        Objects.requireNonNull(startedAt, "started_at");
        Objects.requireNonNull(finishedAt, "finished_at");
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(scope, "scope");
        items = List.copyOf(items);
        omissions = List.copyOf(omissions);
        attachments = List.copyOf(Objects.requireNonNullElse(attachments, List.of()));
    }

    /// Creates the manifest of a backup without attachments.
    public BackupManifest(
            int version,
            Instant startedAt,
            Instant finishedAt,
            Source cluster,
            BackupScope scope,
            List<BackupItem> items,
            List<BackupOmission> omissions) {
        this(version, startedAt, finishedAt, cluster, scope, items, omissions, List.of());
    }

    /// Returns the oldest format that holds a backup. A reader of format 1 would ignore tags, and
    /// take the backup for one of everything. One of format 2 would ignore a [CaptureFault], and
    /// take it for complete; it would take one that names buckets for damaged.
    public static int versionFor(
            BackupScope scope, List<BackupItem> items, List<BackupOmission> omissions) {
        if (!Capture.faults(items).isEmpty()
                || items.stream().anyMatch(item -> item.kind() == BackupItem.Kind.BUCKET)
                || omissions.stream()
                        .anyMatch(one -> one.reason() == BackupOmission.Reason.UNEXPORTABLE)) {
            return VERSION;
        }
        return scope.tags().isEmpty() ? 1 : 2;
    }

    /// The cluster of which a backup was taken.
    ///
    /// @param name the name of the connection
    /// @param certificate the fingerprint of the cluster's certificate
    /// @param product `incus`, `lxd` or `pileus`
    /// @param members empty for a standalone server
    public record Source(
            String name, String certificate, String product, String version, List<String> members) {
        public Source {
            Stream.of(name, certificate, product, version).forEach(Objects::requireNonNull);
            members = List.copyOf(members);
        }
    }

    /// Returns whether the backup [#lacksNothing], and no archive has a [CaptureFault].
    public boolean isComplete() {
        return lacksNothing() && items.stream().allMatch(item -> item.capture().fault().isEmpty());
    }

    /// Returns whether the backup holds everything in its scope that a server can export.
    public boolean lacksNothing() {
        return omissions.stream().noneMatch(one -> one.reason().isFault());
    }

    /// Returns whether an archive's source was moved or deleted during the run, which may have
    /// removed files before the export ended.
    public boolean mayLackFiles(BackupItem item) {
        return Stream.of(BackupOmission.Reason.MOVED, BackupOmission.Reason.DELETED)
                .anyMatch(
                        reason -> omissions.contains(new BackupOmission(reason, item.label(), "")));
    }

    /// Returns the names of the files that the run has written, ending with the manifest.
    public List<String> files() {
        return Stream.of(
                        items.stream().map(BackupItem::file),
                        attachments.stream().map(BackupAttachment::file),
                        Stream.of(BackupDefinitions.FILE, ChecksumFile.NAME, FILE))
                .flatMap(names -> names)
                .toList();
    }

    /// Returns the size of all archives and attachments.
    public long bytes() {
        return items.stream().mapToLong(BackupItem::bytes).sum()
                + attachments.stream().mapToLong(BackupAttachment::bytes).sum();
    }

    /// Returns the contents of the files that describe a backup, by their names.
    public Map<String, byte[]> describe(BackupDefinitions definitions) {
        var json = Json.mapper().writerWithDefaultPrettyPrinter();
        var defined =
                (json.writeValueAsString(definitions) + "\n").getBytes(StandardCharsets.UTF_8);
        var own = (json.writeValueAsString(this) + "\n").getBytes(StandardCharsets.UTF_8);
        var files = new LinkedHashMap<String, byte[]>();
        files.put(BackupDefinitions.FILE, defined);
        files.put(FILE, own);
        files.put(ChecksumFile.NAME, ChecksumFile.of(this, own, defined));
        return files;
    }

    /// Returns the manifest of a backup that has only some of these archives, and no attachments.
    ///
    /// @param files the [BackupItem#file] of each archive to keep
    public BackupManifest thinned(Set<String> files) {
        ObjectNode tree = Json.mapper().valueToTree(this);
        tree.remove("attachments");
        var items = tree.putArray("items");
        var omissions = tree.withArrayProperty("omissions");
        for (var item : this.items) {
            if (files.contains(item.file())) {
                items.add(Json.mapper().<JsonNode>valueToTree(item));
            } else {
                var removed = new BackupOmission(BackupOmission.Reason.THINNED, item.label(), "");
                omissions.add(Json.mapper().<JsonNode>valueToTree(removed));
            }
        }
        return Json.mapper().treeToValue(tree, BackupManifest.class);
    }
}
