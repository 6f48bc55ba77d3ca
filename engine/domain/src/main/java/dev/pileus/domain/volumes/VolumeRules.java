package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.domain.config.Expiry;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.options.ValueRule;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Validates the names and configuration keys of volumes.
final class VolumeRules {
    /// The maximum name length in bytes: with the project's name as a prefix, it is a folder name.
    private static final int LONGEST = 200;

    private static final Options OPTIONS =
            Options.builder()
                    .keys(ValueRule.bool(), "security.shifted", "security.unmapped")
                    .keys(VolumeRules::expiry, "snapshots.expiry")
                    // copies from other servers may have them
                    .keys(ValueRule.anything(), "size", "snapshots.pattern", "snapshots.schedule")
                    .userKeys()
                    .build();

    private VolumeRules() {}

    private static Optional<String> expiry(String value) {
        return value.isEmpty() || Expiry.isValid(value)
                ? Optional.empty()
                : Optional.of("Invalid expiry expression \"%s\"".formatted(value));
    }

    /// Rejects setting or changing keys that this server stores but does not implement.
    ///
    /// @param before the existing keys, which may be kept
    static void checkNew(Map<String, String> before, Map<String, String> config) {
        for (var key : List.of("size", "snapshots.pattern", "snapshots.schedule")) {
            var value = config.getOrDefault(key, "");
            if (!value.isEmpty() && !value.equals(before.get(key))) {
                throw new ApiException(
                        400,
                        "Configuration key \"%s\" is not supported by this server".formatted(key));
            }
        }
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
        new TreeMap<>(config)
                .forEach((key, value) -> {
                    var rule =
                            OPTIONS.rule(key)
                                    .orElseThrow(() ->
                                            new ApiException(
                                                    400,
                                                    "Invalid option for volume \"%s\" option \"%s\""
                                                            .formatted(volume, key)));
                    rule.complaint(value)
                            .ifPresent(complaint -> {
                                throw new ApiException(
                                        400,
                                        "Invalid value for volume \"%s\" option \"%s\": %s"
                                                .formatted(volume, key, complaint));
                            });
                });
    }
}
