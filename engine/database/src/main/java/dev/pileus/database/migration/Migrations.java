package dev.pileus.database.migration;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.PackagedText;
import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.sqlite.SqliteFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The versions of one schema, in order. The file's version is SQLite's `user_version`, written in
/// the same transaction as the step itself.
public final class Migrations {
    private static final Pattern FILE = Pattern.compile("V(\\d{3})__(\\w+)\\.sql");

    private final List<Migration> steps;

    private Migrations(List<Migration> steps) {
        this.steps = List.copyOf(steps);
        for (var i = 0; i < steps.size(); i++) {
            if (steps.get(i).version() != i + 1) {
                throw new IllegalArgumentException(
                        "step %d of the schema is version %d"
                                .formatted(i + 1, steps.get(i).version()));
            }
        }
    }

    /// Creates a schema from its steps.
    ///
    /// @throws IllegalArgumentException unless the versions count from 1 without gaps
    public static Migrations of(List<Migration> steps) {
        return new Migrations(steps);
    }

    /// Loads the steps, in the given order, from resources in a folder relative to a class.
    ///
    /// @throws IllegalArgumentException if a file is missing, out of order, or not named like
    ///   `V001__members.sql`
    public static Migrations resources(Class<?> beside, String folder, List<String> files) {
        var steps = new ArrayList<Migration>();
        for (var file : files) {
            var match = FILE.matcher(file);
            if (!match.matches()) {
                throw new IllegalArgumentException(file + " is not named like V001__members.sql");
            }
            steps.add(
                    new Migration(
                            Integer.parseInt(match.group(1)),
                            match.group(2),
                            PackagedText.read(beside, folder + "/" + file)));
        }
        return new Migrations(steps);
    }

    /// Returns the newest schema version that this program supports.
    public int newest() {
        return steps.size();
    }

    public List<Migration> steps() {
        return steps;
    }

    /// Returns the schema version of a file; 0 for an empty one.
    public static int version(SqliteFile file) {
        return Math.toIntExact(file.ask("PRAGMA user_version").only().number("user_version"));
    }

    /// Applies all missing steps, each in its own transaction. A file that has tables is first
    /// copied with [#backUp] into its own folder.
    ///
    /// @throws DatabaseException if the file is newer than this program, or a step fails
    public void migrate(SqliteFile file) {
        var version = known(file);
        if (version > 0 && version < newest()) {
            backUp(file, file.path().resolveSibling(""));
        }
        migrate(file, newest());
    }

    /// Copies a file into a folder, under a name such as `local.schema-2.db`, and syncs the copy to
    /// disk. Replaces an earlier copy of the same version only once the new one is complete.
    ///
    /// @throws DatabaseException if the copy cannot be written
    public static void backUp(SqliteFile file, Path folder) {
        var name = file.path().getFileName().toString().replaceFirst("\\.db$", "");
        var target = folder.resolve("%s.schema-%d.db".formatted(name, version(file)));
        var partial = folder.resolve(target.getFileName() + ".partial");
        try {
            Files.deleteIfExists(partial);
            file.backup(partial);
            DurableFiles.replace(partial, target);
        } catch (IOException e) {
            throw new DatabaseException(
                    "cannot back up the database to %s: %s".formatted(target, e.getMessage()), e);
        }
    }

    /// Applies the missing steps up to a target version, such as one that a cluster has agreed on.
    ///
    /// @throws DatabaseException if the file is newer than this program, or a step fails
    public void migrate(SqliteFile file, int target) {
        var version = known(file);
        for (var step : steps.subList(Math.min(version, target), target)) {
            var outcome = file.script(step.script(), Batch.empty());
            if (!(outcome instanceof WriteOutcome.Applied)) {
                throw new DatabaseException(
                        "cannot bring %s to version %d: %s"
                                .formatted(file.path(), step.version(), outcome));
            }
        }
    }

    /// Returns the schema version of a file, after checking that this program supports it.
    ///
    /// @throws DatabaseException if the file is newer than this program
    public int known(SqliteFile file) {
        var version = version(file);
        if (version > newest()) {
            throw new DatabaseException(
                    "%s has version %d, this program knows versions up to %d: it was written by a newer Pileus, and is left as it is"
                            .formatted(file.path(), version, newest()));
        }
        return version;
    }

    /// One schema migration: the SQL that leads to a version from the previous one.
    ///
    /// @param version counts from 1 without gaps
    /// @param name says what changes, such as `members`
    /// @param sql statements separated by semicolons
    public record Migration(int version, String name, String sql) {
        /// Returns the step's SQL followed by the pragma that records its version.
        public String script() {
            return sql + "\n;\nPRAGMA user_version = " + version;
        }
    }
}
