package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.api.Json;
import dev.pileus.api.backups.BackupMetadata;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.domain.backups.Archives.ArchiveContents;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The parsed `index.yaml` of an uploaded, untrusted backup archive. Reading a value of the wrong
/// form throws a [YamlException].
///
/// @param pool the pool that it was exported from
/// @param snapshots their names, oldest first
/// @param config describes the instance or volume, and its snapshots
record ArchiveIndex(String name, String pool, List<String> snapshots, YamlNode config) {
    /// Reads an archive's `index.yaml`, and checks that the archive holds the directories that it
    /// lists.
    ///
    /// @param kind whether the archive must hold an instance or a custom volume
    /// @throws ApiException 400 if the archive holds something else, is incomplete, or has an
    ///   unsupported format, such as an optimized backup
    static ArchiveIndex of(ArchiveContents contents, ArchiveKind kind) {
        var index = contents.index();
        requireKind(index.get("type").text(), kind);
        if (index.get("optimized").isTrue()) {
            throw refusal(
                    "This server cannot import an optimized backup (driver \"%s\"): export it again without --optimized-storage"
                            .formatted(index.get("backend").text()));
        }
        var config =
                BackupMetadata.inFormatOne(
                        kind == ArchiveKind.INSTANCE
                                ? contents.instanceConfig().orElse(index.get("config"))
                                : index.get("config"));
        if (config.get("version").number() > 1) {
            throw refusal(
                    "This server cannot import version %d of LXD's format: export it again with --export-version=1"
                            .formatted(config.get("version").number()));
        }
        if (Stream.of(config, index.get("config"))
                .anyMatch(one -> !one.get("dependent_volumes").items().isEmpty())) {
            throw refusal(
                    "This server cannot import dependent volumes: export the instance with --root-only, and each volume by itself");
        }
        if (kind == ArchiveKind.VOLUME
                && config.get("volume").get("content_type").text().equals("block")) {
            throw refusal(
                    "This is the backup of a block volume, and this server has only file system volumes");
        }
        var snapshots = texts(index.get("snapshots"));
        if (Set.copyOf(snapshots).size() < snapshots.size()) {
            throw refusal("The backup lists a snapshot twice");
        }
        Stream.concat(Stream.of(kind.current()), snapshots.stream().map(kind::snapshot))
                .filter(directory -> !contents.directories().contains(directory))
                .findFirst()
                .ifPresent(missing -> {
                    throw refusal(
                            "The backup is incomplete: it has no files in \"%s\""
                                    .formatted(missing));
                });
        return new ArchiveIndex(
                index.get("name").text(), index.get("pool").text(), snapshots, config);
    }

    private static void requireKind(String type, ArchiveKind kind) {
        // Treats a missing type as an instance backup: the earliest archives have no type.
        var found = type.isEmpty() ? ArchiveKind.INSTANCE.type() : type;
        if (!found.equals(kind.type())) {
            throw switch (found) {
                case "container" ->
                        refusal("This is the backup of an instance: use \"incus import\"");
                case "custom" ->
                        refusal(
                                "This is the backup of a volume: use \"incus storage volume import\"");
                case "virtual-machine" ->
                        refusal(
                                "This is the backup of a virtual machine, and this server runs only containers");
                default ->
                        refusal(
                                "This server cannot import backups of type \"%s\""
                                        .formatted(found));
            };
        }
    }

    /// Returns the section of the archive's config that describes the instance or volume.
    ///
    /// @throws ApiException 400 if there is none
    YamlNode described(String key) {
        if (!config.get(key).isMap()) {
            throw refusal("The backup has no configuration of its %s".formatted(key));
        }
        return config.get(key);
    }

    /// Returns the archived configuration of each snapshot that the index lists, by name, oldest
    /// first.
    ///
    /// @throws ApiException 400 if one is missing
    Map<String, YamlNode> describedSnapshots(String key) {
        var all = new HashMap<String, YamlNode>();
        // Strips the `VOLUME/` prefix, which some releases put before a snapshot's name.
        config.get(key)
                .items()
                .forEach(
                        item -> all.put(item.get("name").text().replaceFirst("^[^/]*/", ""), item));
        var listed = new LinkedHashMap<String, YamlNode>();
        for (var snapshot : snapshots) {
            var found = all.get(snapshot);
            if (found == null) {
                throw refusal(
                        "The backup has no configuration of the snapshot \"%s\""
                                .formatted(snapshot));
            }
            listed.put(snapshot, found);
        }
        return listed;
    }

    static List<String> texts(YamlNode list) {
        return list.items().stream().map(YamlNode::text).toList();
    }

    /// Reads a YAML map of config keys, and drops those with empty values.
    static Map<String, String> keys(YamlNode map) {
        var keys = new TreeMap<String, String>();
        map.entries().forEach((key, value) -> keys.put(key, value.text()));
        keys.values().removeIf(String::isEmpty);
        return keys;
    }

    /// Reads a timestamp; empty if it is missing or Go's zero time.
    static Optional<Instant> moment(YamlNode owner, String key) {
        var text = owner.get(key).text();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            // Also accepts a space between date and time, which YAML libraries write in place of
            // the `T`.
            return Optional.of(OffsetDateTime.parse(text.replaceFirst(" ", "T")).toInstant())
                    .filter(moment -> Json.isWritable(moment) && moment.isAfter(Instant.EPOCH));
        } catch (DateTimeParseException e) {
            throw refusal("The backup has an invalid time in \"%s\": %s".formatted(key, text));
        }
    }

    /// Reads the expiry of a snapshot. One that has passed is dropped, or the snapshot would be
    /// deleted right after its import.
    static Optional<Instant> expiry(YamlNode snapshot, Instant now) {
        return moment(snapshot, "expires_at").filter(now::isBefore);
    }

    private static ApiException refusal(String text) {
        return new ApiException(400, text);
    }
}
