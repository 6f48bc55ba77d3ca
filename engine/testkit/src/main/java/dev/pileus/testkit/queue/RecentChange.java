package dev.pileus.testkit.queue;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.Command.CommandFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// A file that has changed lately, other than a document or a picture.
///
/// @param file its path from the project's root
/// @param source its text if it is a Java source that still exists, or else empty
/// @param age the number of commits since its last change; 0 also if that is not committed
record RecentChange(String file, String source, int age) {
    /// A clone cannot tell which commits CI has seen, and older changes would hardly count.
    private static final int COMMITS = 60;

    private static final String NEXT_COMMIT = "//";

    /// Reads the changes of the work tree and of the latest commits; none outside of a git clone.
    static List<RecentChange> read(Path root) throws IOException {
        var ages = new LinkedHashMap<String, Integer>();
        git(root, "diff", "--name-only", "HEAD").forEach(file -> ages.put(file, 0));
        git(root, "ls-files", "--others", "--exclude-standard").forEach(file -> ages.put(file, 0));
        int age = -1;
        for (var line :
                git(root, "log", "-" + COMMITS, "--name-only", "--format=format:" + NEXT_COMMIT)) {
            if (line.equals(NEXT_COMMIT)) {
                age++;
            } else if (!line.isEmpty()) {
                ages.putIfAbsent(line, age);
            }
        }
        var changes = new ArrayList<RecentChange>();
        for (var entry : ages.entrySet()) {
            var file = entry.getKey();
            if (!file.matches(".*\\.(md|png|svg)")) {
                boolean readable = file.endsWith(".java") && Files.exists(root.resolve(file));
                changes.add(
                        new RecentChange(
                                file,
                                readable ? Files.readString(root.resolve(file)) : "",
                                entry.getValue()));
            }
        }
        return changes;
    }

    /// Returns git's output; none if git is missing or refuses, since the slow tests must still
    /// run.
    private static List<String> git(Path root, String... arguments) {
        if (!Files.exists(root.resolve(".git"))) {
            return List.of();
        }
        // The first commit of a shallow clone would list every file.
        var words =
                new ArrayList<>(
                        List.of("git", "-c", "diff.renames=false", "-c", "log.showRoot=false"));
        words.addAll(List.of("-C", root.toString()));
        words.addAll(List.of(arguments));
        try {
            return Command.of(words).output().lines().toList();
        } catch (CommandFailedException | UncheckedIOException e) {
            System.out.println("The changes cannot be read: " + e.getMessage());
            return List.of();
        }
    }

    /// Returns the file's name without its folder and extension.
    String simpleName() {
        return file.replaceAll(".*/|\\.[^./]*$", "");
    }

    /// Returns the package of a Java source; empty for other files.
    String packageName() {
        return file.endsWith(".java")
                ? file.replaceAll(".*/java/|/[^/]*$", "").replace('/', '.')
                : "";
    }
}
