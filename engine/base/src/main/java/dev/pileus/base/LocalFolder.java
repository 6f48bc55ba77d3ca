package dev.pileus.base;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Creates entries in a local folder under names from a server. Never leaves the folder, replaces
/// an entry or follows a link in it. Callers tell the user if a result [#isRenamed].
///
/// Asks the file system about collisions, since it alone knows which names it takes as equal: by
/// case, by Unicode normalisation, or as the short names of Windows.
public final class LocalFolder {
    private final Path folder;
    private final Set<String> reserved;

    /// Prepares to fill an existing folder.
    ///
    /// @param names all names to come, so that no substitute takes the name of another file
    public LocalFolder(Path folder, Collection<String> names) {
        this.folder = folder;
        this.reserved = names.stream().map(LocalFolder::folded).collect(Collectors.toSet());
    }

    /// Creates an empty file.
    public Path createFile(String name) throws IOException {
        return create(name, Files::createFile);
    }

    public Path createDirectory(String name) throws IOException {
        return create(name, Files::createDirectory);
    }

    /// Moves a complete file or directory of the same file system into the folder.
    public Path moveIn(Path draft, String name) throws IOException {
        return create(
                name,
                place -> {
                    DurableFiles.retryWhileOpen(place, () -> Files.move(draft, place));
                    return place;
                });
    }

    /// Returns whether an entry got another name than the wanted one.
    public static boolean isRenamed(String name, Path created) {
        return !composed(name).equals(composed(String.valueOf(created.getFileName())));
    }

    private Path create(String name, Creation creation) throws IOException {
        var legal = FileNames.legal(folder, name);
        try {
            return createNumbered(name, legal, creation);
        } catch (FileSystemException refused) {
            // An exFAT disk or an SMB share has the rules of Windows on every platform.
            var portable = FileNames.portable(legal);
            if (portable.equals(legal)) {
                throw refused;
            }
            return createNumbered(name, portable, creation);
        }
    }

    private Path createNumbered(String name, String legal, Creation creation) throws IOException {
        for (int number = 1; ; number++) {
            var candidate = number == 1 ? legal : FileNames.fit(legal, " (" + number + ")");
            var place = folder.resolve(candidate);
            boolean isReserved = !candidate.equals(name) && reserved.contains(folded(candidate));
            // Looks first: Windows reports a directory in the way as a denied access.
            if (!isReserved && !Files.exists(place, LinkOption.NOFOLLOW_LINKS)) {
                return creation.at(place);
            }
        }
    }

    private static String folded(String name) {
        return composed(name).toUpperCase(Locale.ROOT);
    }

    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /// Creates an entry, and fails if there is one.
    private interface Creation {
        Path at(Path place) throws IOException;
    }
}
