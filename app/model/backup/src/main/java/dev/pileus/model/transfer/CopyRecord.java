package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;

/// What a copy held when it was last written, kept as JSON in a key of the copy.
///
/// @param standby false for an original that has got its copy's files back
/// @param digests of the files, by disk; lacks a disk that was not read
/// @param snapshots the names of those that each volume arrived with, by disk
record CopyRecord(
        int version,
        boolean standby,
        Map<String, String> digests,
        Map<String, List<String>> snapshots) {
    static final String KEY = "user.pileus.copy-files";

    /// The name of the root disk. A volume is named `POOL/NAME`.
    static final String ROOT = "/";

    private static final int VERSION = 1;

    CopyRecord {
        digests = new TreeMap<>(Objects.requireNonNullElse(digests, Map.of()));
        snapshots = new TreeMap<>(Objects.requireNonNullElse(snapshots, Map.of()));
    }

    static CopyRecord of(
            boolean standby, Map<String, String> digests, Map<String, List<String>> snapshots) {
        return new CopyRecord(VERSION, standby, digests, snapshots);
    }

    /// Reads an instance's record; empty if it has none, or one of another version.
    static Optional<CopyRecord> read(Instance copy) {
        try {
            return Optional.ofNullable(copy.config().get(KEY))
                    .map(text -> Json.mapper().readValue(text, CopyRecord.class))
                    .filter(found -> found.version == VERSION);
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    String text() {
        return Json.mapper().writeValueAsString(this);
    }
}
