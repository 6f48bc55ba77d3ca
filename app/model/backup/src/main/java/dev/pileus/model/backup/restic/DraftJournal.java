package dev.pileus.model.backup.restic;

import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The runs that this computer has begun, and that have not come as far as their catalog. Only an
/// entry here shows that snapshots are a draft: a missing catalog may also have been forgotten by
/// the user's `restic forget`. Callers that change it hold the store's lock.
record DraftJournal(Path file) {
    private static final int VERSION = 1;
    private static final JsonFormat<Content> FORMAT =
            JsonFormat.ofRecord(VERSION, Content.class, JsonFormat::compact);

    /// The content of the file.
    ///
    /// @param runs for each, the [Snapshot#file] of all that its cluster had when it began
    private record Content(int version, Map<String, Set<String>> runs) {
        Content {
            runs = Map.copyOf(runs);
        }
    }

    /// Records a run, before its first snapshot.
    void begin(String run, Set<String> earlierFiles) throws IOException {
        var runs = read();
        runs.put(run, earlierFiles);
        write(runs);
    }

    /// Drops the entries of runs, so that none of their snapshots is [#waste] any more.
    void end(Predicate<String> ended) throws IOException {
        var runs = read();
        if (runs.keySet().removeIf(ended)) {
            write(runs);
        }
    }

    /// Returns the snapshots of a cluster's drafts, except those that may have become a last copy:
    /// `restic forget --keep-last 1` keeps a draft's archive, and drops that of the backup before.
    List<Snapshot> waste(ResticListing listing, String cluster) {
        var runs = read();
        var replaced = listing.filesOfBackups(cluster);
        var waste = new ArrayList<Snapshot>();
        for (var snapshot : listing.withoutCatalog(cluster)) {
            var earlierFiles = runs.get(snapshot.run());
            if (earlierFiles != null
                    && (!earlierFiles.contains(snapshot.file())
                            || replaced.contains(snapshot.file()))) {
                waste.add(snapshot);
            }
        }
        // A snapshot that restic could not read may be a catalog.
        return listing.isWhole() ? waste : List.of();
    }

    /// Returns no runs for a file that is missing, damaged or newer, so that nothing is deleted.
    private Map<String, Set<String>> read() {
        return new TreeMap<>(
                new JsonFile<>(file, FORMAT).readIfUsable().map(Content::runs).orElse(Map.of()));
    }

    private void write(Map<String, Set<String>> runs) throws IOException {
        new JsonFile<>(file, FORMAT).write(new Content(VERSION, runs));
    }
}
