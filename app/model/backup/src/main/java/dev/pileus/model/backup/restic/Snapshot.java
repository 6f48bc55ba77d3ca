package dev.pileus.model.backup.restic;

import dev.pileus.model.backup.store.BackupNames;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// A snapshot that Pileus has written.
///
/// @param id whole, or its first eight digits where restic 0.14 has just reported it
/// @param original the ID that it had before `restic tag` or `restic copy`, or else `id`
/// @param file the name of its one file
/// @param tags those of the form `pileus-KEY=VALUE`, by key
record Snapshot(String id, String original, Instant time, String file, Map<String, String> tags) {
    static final String TAG = "pileus";
    static final String FORMAT = "1";
    static final String CATALOG = "catalog.tar";
    static final String MARK = "DAMAGED";

    private static final Pattern OWN_TAG = Pattern.compile(TAG + "-(\\w+)=(.*)");

    /// Reads an entry of `restic snapshots --json`; empty if it is foreign.
    static Optional<Snapshot> read(JsonNode entry) {
        var tags = new HashMap<String, String>();
        for (var tag : entry.path("tags")) {
            var parts = OWN_TAG.matcher(tag.asString());
            if (parts.matches()) {
                tags.put(parts.group(1), parts.group(2));
            }
        }
        var id = entry.path("id").asString();
        var snapshot =
                new Snapshot(
                        id,
                        entry.has("original") ? entry.path("original").asString() : id,
                        OffsetDateTime.parse(entry.path("time").asString()).toInstant(),
                        entry.path("paths").path(0).asString("").replaceFirst(".*[/\\\\]", ""),
                        Map.copyOf(tags));
        boolean own = !snapshot.run().isEmpty() && !BackupNames.idOf(snapshot.backup()).isEmpty();
        return Optional.of(snapshot).filter(_ -> own);
    }

    /// Returns the name in a snapshot for a file of a backup. restic 0.18.0 fails on a slash.
    static String fileFor(String file) {
        return file.replace("/", "--");
    }

    /// Returns the file for one computer's results of one backup. Each has its own, since `restic
    /// forget` counts the snapshots of a file together.
    static String fileForTests(String run, String writer) {
        return "tests-%.8s-%.8s.tar".formatted(run, writer);
    }

    /// Returns the arguments that store the standard input. `--force` skips the search for a
    /// parent, which a stream does not use.
    static List<String> backupArguments(String file, Map<String, String> tags) {
        var arguments = new ArrayList<>(List.of("backup", "--json", "--force", "--stdin"));
        arguments.add("--stdin-filename=" + file);
        arguments.add("--host=" + TAG + "-" + tags.get("cluster"));
        arguments.add("--tag=" + TAG);
        new TreeMap<>(tags)
                .forEach((key, value) -> arguments.add("--tag=" + TAG + "-" + key + "=" + value));
        return arguments;
    }

    String tag(String key) {
        return tags.getOrDefault(key, "");
    }

    /// Returns the random ID that all snapshots of one backup share.
    String run() {
        return tag("run");
    }

    String backup() {
        return tag("backup");
    }

    boolean isOf(String cluster) {
        return tag("cluster").equals(cluster);
    }

    boolean isCatalog() {
        return file.equals(CATALOG);
    }

    boolean isTestResults() {
        return file.startsWith("tests-");
    }

    boolean isKnownFormat() {
        return tag("format").equals(FORMAT);
    }
}
