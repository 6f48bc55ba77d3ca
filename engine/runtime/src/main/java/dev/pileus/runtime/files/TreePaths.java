package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileTree;
import java.nio.file.Path;

/// Tests paths in an instance's file tree, and creates missing directories with mode 0755.
public final class TreePaths {
    private static final int OPEN_TO_ALL = 0755;

    private TreePaths() {}

    /// Returns whether a path exists, following symbolic links.
    ///
    /// @throws FileProblem for any failure other than a missing file
    public static boolean isThere(FileTree tree, String path) {
        try {
            tree.entry(path, true);
            return true;
        } catch (FileProblem e) {
            if (e.kind() == FileProblem.Kind.ABSENT) {
                return false;
            }
            throw e;
        }
    }

    /// Creates a directory and its parents, unless they exist.
    ///
    /// @throws FileProblem if one cannot be created
    public static void makeDirectory(FileTree tree, String path) {
        makeParents(tree, path);
        makeOne(tree, path);
    }

    /// Creates the missing parent directories of a path.
    ///
    /// @throws FileProblem if one cannot be created
    public static void makeParents(FileTree tree, String path) {
        var parts = Path.of(path).normalize();
        for (var depth = 1; depth < parts.getNameCount(); depth++) {
            makeOne(tree, "/" + parts.subpath(0, depth));
        }
    }

    private static void makeOne(FileTree tree, String path) {
        if (!isThere(tree, path)) {
            tree.makeDirectory(path, OPEN_TO_ALL);
        }
    }
}
