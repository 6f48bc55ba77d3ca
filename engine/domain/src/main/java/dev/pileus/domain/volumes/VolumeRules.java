package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.instances.rules.DiskLimits;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.SnapshotPattern;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.UnsupportedKeys;
import dev.pileus.domain.options.ValueRule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolDefaults;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// Validates the names and configuration keys of volumes.
final class VolumeRules {
    /// The maximum name length in bytes: with the project's name as a prefix, it is a folder name.
    private static final int LONGEST = 200;

    private static final Options OPTIONS =
            Options.builder()
                    .keys(ValueRule.bool(), "security.shifted", "security.unmapped")
                    .keys(Expiry::complaint, "snapshots.expiry", Expiry.MANUAL)
                    .keys(SnapshotPattern::complaint, "snapshots.pattern")
                    .keys(SnapshotSchedule::complaintForVolume, "snapshots.schedule")
                    .keys(ValueRule.size(), "size")
                    .userKeys()
                    .build();

    private VolumeRules() {}

    /// Validates a size that is new or has changed, and checks the project's limits.
    ///
    /// @param before the keys that the volume, or the source of the copy, has had
    /// @param replaced the row ID whose size no longer counts; 0 for none
    /// @return the guard to write with the volume
    static Batch checkSize(
            Reader reader, Map<String, String> before, StoredVolume volume, long replaced) {
        var size = volume.config().getOrDefault("size", "");
        if (!size.equals(before.get("size"))) {
            VolumeSizes.requireValid(size);
        }
        var limits = DiskLimits.of(reader, Projects.known(reader, volume.project()));
        // A volume of the same name is this one before a change, or before its move to another
        // member.
        if (Volumes.named(reader, volume.pool(), volume.project(), volume.name()).isEmpty()) {
            limits.requireEnforced(volume.pool());
        }
        return limits.checkVolume(replaced, volume.name(), volume.pool(), size);
    }

    /// Returns the keys of a new volume: the pool's defaults, overridden by the requested keys.
    static Map<String, String> withDefaults(
            Reader reader, String pool, Map<String, String> config) {
        var all = new TreeMap<>(PoolDefaults.of(reader, pool).keys());
        all.putAll(Options.present(config));
        return all;
    }

    static void check(NewVolume wanted) {
        if (!wanted.type().isEmpty() && !wanted.type().equals(StorageVolume.CUSTOM)) {
            throw new ApiException(
                    400,
                    "Currently not allowed to create storage volumes of type \"%s\""
                            .formatted(wanted.type()));
        }
        if (!wanted.contentType().isEmpty()
                && !wanted.contentType().equals(StorageVolume.FILESYSTEM)) {
            throw new ApiException(
                    400, "Content type \"%s\" is not supported".formatted(wanted.contentType()));
        }
        checkName(wanted.name());
        check(wanted.name(), wanted.config());
    }

    /// Validates a volume or snapshot name, which is used as a folder name.
    static void checkName(String name) {
        if (name.isEmpty()) {
            throw new ApiException(400, "No name provided");
        }
        if (name.contains("/")) {
            throw new ApiException(400, "Storage volume names may not contain slashes");
        }
        if (name.startsWith(".")
                || name.getBytes(StandardCharsets.UTF_8).length > LONGEST
                || name.chars().anyMatch(c -> Character.isWhitespace(c) || c < ' ')) {
            throw new ApiException(400, "Invalid storage volume name \"%s\"".formatted(name));
        }
    }

    static void check(String volume, Map<String, String> config) {
        for (var entry : Options.present(config).entrySet()) {
            var option = "volume \"%s\" option \"%s\"".formatted(volume, entry.getKey());
            OPTIONS.rule(entry.getKey())
                    .or(() -> UnsupportedKeys.rule("volume", entry.getKey()))
                    .orElseThrow(() -> new ApiException(400, "Invalid option for " + option))
                    .require(entry.getValue(), "Invalid value for " + option + ": ");
        }
    }
}
