package dev.pileus.domain.members;

import dev.pileus.base.DurableFiles;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Detects a state directory that was restored from an old copy, by counting the member's starts
/// both in a file there and in the cluster's database. A copy made since the last start, such as a
/// snapshot of the running host, is not detected.
public final class StartCounter {
    private static final Pattern CONTENT = Pattern.compile("format 1\nstarts (\\d{1,18})\n");

    private final Database database;
    private final Path file;

    public StartCounter(Database database, Path file) {
        this.database = database;
        this.file = file;
    }

    /// Counts a start. The file is written first, so that a crash never leaves it behind the
    /// database.
    ///
    /// @param restored called before anything is written, if the database knows of later starts
    public void count(long member, Runnable restored) {
        var stored =
                database.readLatest(reader ->
                                reader.select("SELECT starts FROM nodes WHERE id = ?", member))
                        .first()
                        .map(row -> row.number("starts"))
                        .orElse(0L);
        try {
            var local = read();
            if (stored > local) {
                restored.run();
            }
            var next = Math.max(stored, local) + 1;
            DurableFiles.writePrivate(file, "format 1\nstarts " + next + "\n");
            database.write(Batch.run("UPDATE nodes SET starts = ? WHERE id = ?", next, member));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot count this start in " + file, e);
        }
    }

    /// Returns the number in the file; 0 if it is missing or damaged.
    private long read() throws IOException {
        if (!Files.exists(file)) {
            return 0;
        }
        var match = CONTENT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        return match.matches() ? Long.parseLong(match.group(1)) : 0;
    }
}
